// SPDX-License-Identifier: Apache-2.0
// The texts that the PostgreSQL agent stores, sends and writes into the configuration.
#include <gtest/gtest.h>

#include <fstream>

#include "plugins/postgresql/configuration_text.h"
#include "plugins/postgresql/facts.h"

namespace mainstay::postgresql {
namespace {

// Later releases must read these three lines.
TEST(StoredFacts, Record) {
  const std::string text =
      "postgresql-record-1 system=7600000000000000001 major=15 primary=a members=a,b%2C%20c "
      "candidates=d "
      "synchronous=1 epoch=e adopted=1 promotions=p1,p2";
  const Database database{7600000000000000001,        15, "e", true, {"p1", "p2"},
                          {"a", {"a", "b, c"}, {"d"}}};
  EXPECT_EQ(encode(database), text);
  EXPECT_EQ(decode_database(text + " later=1"), database);
  EXPECT_EQ(decode_database("postgresql-record-1 primary=a"), std::nullopt);
  EXPECT_EQ(decode_database("postgresql-record-2" + text.substr(19)), std::nullopt);
}

TEST(StoredFacts, NoteThatAReleaseHasWritten) {
  std::string text;
  ASSERT_TRUE(std::getline(std::ifstream(MAINSTAY_STORED_DATA "/0.5.0/postgresql-note"), text));
  const auto note = decode_note(text);
  ASSERT_TRUE(note);
  EXPECT_EQ(encode(*note), text);
}

TEST(StoredFacts, Report) {
  const std::string text =
      "postgresql-report-1 phase=primary address=::1 port=5432 verifier=S$4096:a== promotion=p "
      "access=ff "
      "contents=used system=7 timeline=2 position=9 was_primary=1";
  const Report report{
      Phase::primary, "::1", 5432, "S$4096:a==", "p", "ff", Contents::used, 7, 2, 9, true};
  EXPECT_EQ(encode(report), text);
  EXPECT_EQ(decode_report(text), report);
}

TEST(StoredFacts, Note) {
  const std::string text =
      "postgresql-note-1 epoch=e promotion=p2 previous=p1 timeline_before=2 writable=1 "
      "was_primary=1 stranger=1 "
      "accepts_label=1 checkpoint=5 position=6 behind=1 keeps=1 discards=1 aside=kept "
      "wal_directory=/w%20al "
      "tablespaces=/a,/b repair=moving";
  const Note note{"e", "p2", "p1",           2,    true, true,   true,    true,        5,
                  6,   true, Repair::moving, true, true, "kept", "/w al", {"/a", "/b"}};
  EXPECT_EQ(encode(note), text);
  EXPECT_EQ(decode_note(text + "\n"), note);
  for (std::size_t size = 0; size < text.size(); ++size) {
    EXPECT_EQ(decode_note(text.substr(0, size)), std::nullopt) << size;
  }
}

TEST(ConfigurationText, NamesAreDistinctIdentifiers) {
  EXPECT_EQ(name_for("node1"), "mainstay_ha_node1");
  Nodes names;
  for (const std::string& node :
       Nodes{"a-b", "a.b", "a_b", "A_b", "a'; --", std::string(200, 'x'), std::string(201, 'x')}) {
    const std::string name = name_for(node);
    EXPECT_EQ(name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_"), std::string::npos);
    EXPECT_LE(name.size(), 63U);
    EXPECT_TRUE(names.insert(name).second) << node;
  }
}

TEST(ConfigurationText, ANewNameComesFirst) {
  const std::string longer = standby_names({{"a", "z"}}, standby_names({{"a"}}, ""));
  EXPECT_EQ(longer, "FIRST 2 (mainstay_ha_z,mainstay_ha_a)");
  EXPECT_EQ(standby_names({{"a", "z"}}, longer), longer);
  EXPECT_EQ(standby_names({{}, true}, longer), kNoStandby);
  EXPECT_TRUE(names_in("FIRST 1 (mainstay_ha_z,mainstay_ha_a)").empty());
  EXPECT_TRUE(names_in("ANY 1 (mainstay_ha_a)").empty());
}

TEST(ConfigurationText, SettingsReplaceEverySpelling) {
  EXPECT_EQ(with_settings("a = 1\n  Primary_Conninfo='x'\r\nprimary_conninfo 'y'\nb = 2",
                          {{"primary_conninfo", "it's\n\\"}}),
            "a = 1\nb = 2\nprimary_conninfo = 'it\\'s \\\\'\n");
}

TEST(ConfigurationText, AccessRulesOfTheUserStay) {
  const std::string own = "# mine\r\nlocal all all peer\n";
  const AccessFile file{{{"mainstay_ha_a", "10.0.0.1"}, {"mainstay_ha_b", "fd00::1"}}, own};
  const std::string text = access_text(file);
  EXPECT_NE(text.find("mainstay_ha_b fd00::1/128 scram-sha-256"), std::string::npos);
  EXPECT_EQ(parse_access(text).admitted, file.admitted);
  EXPECT_EQ(parse_access(text).rest, own);
  EXPECT_EQ(digest_of_rules(own), digest_of_rules("local  all\tall peer # other\r\n\n"));
  EXPECT_NE(digest_of_rules(own), digest_of_rules("local all all trust"));
}

TEST(ConfigurationText, ArchiveCommand) {
  EXPECT_EQ(archive_command("cp %p /a/%f.%%f %x %", "W"), "cp pg_wal/W /a/W.%f %x %");
}

}  // namespace
}  // namespace mainstay::postgresql
