// SPDX-License-Identifier: Apache-2.0
// Booth's files, tickets, and the sites of `dr`.
#include <gmock/gmock.h>

#include "core/cib_edit/tickets.h"
#include "core/hosts/booth.h"
#include "core/hosts/recovery_sites.h"
#include "core/hosts/verbs.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cli {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

std::string or_error(const Result<std::string>& text) {
  return text ? *text : text.error().context;
}

TEST(Booth, HasPeersThatCanVote) {
  const auto made = [](const std::string& line) {
    return or_error(new_booth_conf("/k", cib_edit::args(line)));
  };
  EXPECT_EQ(made("sites a b arbitrators c"), "authfile = /k\nsite = a\nsite = b\narbitrator = c\n");
  EXPECT_THAT(made("sites a b"), HasSubstr("odd number"));
  EXPECT_THAT(made("sites a arbitrators b c"), HasSubstr("lack of sites"));
  EXPECT_THAT(made("sites a b a"), HasSubstr("duplicate address"));
  EXPECT_THAT(made("a b c"), HasSubstr("'a' is not a valid address or does not follow 'sites'"));
}

TEST(Booth, WarnsIfTheKeyOptionDoesNotSuitTheInstalledBooth) {
  const std::string plain = "authfile = /k\n# enable-authfile = yes\n";
  const std::string enabled = plain + "enable-authfile = yes\n";
  EXPECT_EQ(booth_key_warning(plain, false), "");
  EXPECT_EQ(booth_key_warning(enabled, true), "");
  EXPECT_EQ(booth_key_warning("site = a\n", true), "");
  EXPECT_THAT(booth_key_warning(plain, true), HasSubstr("ignores its key"));
  EXPECT_THAT(booth_key_warning(enabled, false), HasSubstr("does not support"));
}

TEST(Booth, TicketsComeAndGoAndAllElseStays) {
  const std::string conf =
      "# ours\r\nauthfile=\"/etc/booth/k\" # new\r\n\r\nticket=\"a\"\r\n expire = 9\r\nport = 1";
  EXPECT_EQ(booth_key_path(conf), "/etc/booth/k");
  const std::string more = or_error(with_booth_ticket(conf, cib_edit::args("b expire=60"), false));
  EXPECT_EQ(more, conf + "\nticket = \"b\"\n  expire = 60\n");
  EXPECT_THAT(booth_tickets(more), ElementsAre("a", "b"));
  EXPECT_EQ(or_error(without_booth_ticket(more, "b")), conf + "\n");
  EXPECT_THAT(or_error(without_booth_ticket(conf, "a")),
              testing::EndsWith("# new\r\n\r\nport = 1\n"));
  EXPECT_THAT(or_error(without_booth_ticket(conf, "b")), HasSubstr("does not exist"));
}

TEST(Booth, RefusesWhatItWouldReadOtherwise) {
  for (const Strings& typed :
       {Strings{"a\"b"}, Strings{"t", "port=1"}, Strings{"t", "expire=1\nsite = x"},
        Strings{"t", "mode=some"}, Strings{}}) {
    EXPECT_FALSE(with_booth_ticket("", typed, true)) << join(typed, " ");
  }
  EXPECT_FALSE(with_booth_ticket("", {"t", "new=1"}, false));
  EXPECT_TRUE(with_booth_ticket("", {"t", "new=1"}, true));
}

TEST(Booth, OtherHostsReachItsFolderAlone) {
  EXPECT_EQ(cluster_file("booth/b.key", "")->mode, 0600U);
  for (const std::string name : {"../passwd", "..", "", "a b", "a;b"}) {
    EXPECT_FALSE(cluster_file("booth/" + name, "")) << name;
    EXPECT_FALSE(command_for({"show-booth-file", {name}})) << name;
  }
}

TEST(Tickets, AreStatusAndChangeAtOnce) {
  cib::Document cib = cib_edit::two_nodes();
  cib_edit::must_apply(cib, cib_edit::change_ticket("db", {{"granted", "true"}, {"owner", "1"}}));
  cib_edit::must_apply(cib, cib_edit::change_ticket("db", {{"owner", ""}, {"term", "2"}}));
  EXPECT_TRUE(cib_edit::is_granted(cib, "db"));
  EXPECT_EQ(cib_edit::part(cib, "tickets"),
            R"(<tickets><ticket_state id="db" granted="true" term="2"/></tickets>)");
  EXPECT_EQ(cib.version().epoch, 1U);
  cib_edit::must_apply(cib, cib_edit::forget_ticket("db"));
  EXPECT_FALSE(cib_edit::is_granted(cib, "db"));
}

TEST(RecoverySites, KnowEachOther) {
  const auto steps = introduce_sites({"a1", "a2"}, {"b1"});
  ASSERT_TRUE(steps);
  EXPECT_THAT(steps->front().hosts, ElementsAre("b1"));
  const auto there = parse_sites(std::get<HostFile>(steps->front().action).content);
  ASSERT_TRUE(there);
  EXPECT_EQ(
      sites_text(*there),
      "Local site:\n  Role: Recovery\nRemote site:\n  Role: Primary\n  Nodes:\n    a1\n    a2\n");
  EXPECT_FALSE(introduce_sites({"a1", "a2"}, {"a2"}));
  EXPECT_FALSE(parse_sites("Primary a1\n"));
}

}  // namespace
}  // namespace mainstay::cli
