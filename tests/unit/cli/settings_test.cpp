// SPDX-License-Identifier: Apache-2.0
// Every user of a setting finds the same value, for every option, spelling and arrangement of sets.
#include "core/cib/settings.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <string>
#include <vector>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/access.h"
#include "core/cib/options.h"
#include "core/cib/query.h"
#include "core/cib_edit/cib_index.h"
#include "core/report/config/properties.h"
#include "core/report/config/section_text.h"
#include "core/report/ui/parts.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

/// 2023-11-14 22:13:20 UTC.
const LocalTime kNovember{from_unix_seconds(1'700'000'000)};

struct Sections {
  std::string properties{};
  std::string node{};
  std::string resources{};
  std::string defaults{};
  std::string transient{};
  std::string schema = "pacemaker-3.9";

  cib::Document document(LocalTime now = kNovember) const {
    auto parsed = cib::Document::parse(
        formatted(
            R"(<cib validate-with="{}" have-quorum="1"><configuration><crm_config>{}</crm_config>
          <nodes><node id="1" uname="node1">{}</node></nodes><resources>{}</resources><constraints/>
          <rsc_defaults>{}</rsc_defaults></configuration><status>
          <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
          <transient_attributes id="1">{}</transient_attributes></node_state></status></cib>)",
            schema, properties, node, resources, defaults, transient),
        "test");
    EXPECT_TRUE(parsed) << parsed.error().context;
    parsed->set_time(now);
    return std::move(*parsed);
  }
};

std::string set_of(const std::string& tag, const std::string& id, std::string_view name,
                   const std::string& value, const std::string& attributes = "",
                   const std::string& rule = "") {
  return formatted(R"(<{0} id="{1}" {4}>{5}<nvpair id="{1}-pair" name="{2}" value="{3}"/></{0}>)",
                   tag, id, name, value, attributes, rule);
}

std::string since(const char* date) {
  return formatted(
      R"(<rule id="since-{0}"><date_expression id="date-{0}" operation="gt" start="{0}"/></rule>)",
      date);
}

struct Arrangement {
  std::string name;
  std::string sets;
  std::string elsewhere{};  ///< resources that have the referenced elements
};

/// In each of them, `winner` is the effective value.
std::vector<Arrangement> arrangements(const std::string& tag, std::string_view name,
                                      const std::string& winner, const std::string& loser) {
  const auto wins = [&](const std::string& attributes = "", const std::string& rule = "") {
    return set_of(tag, "wins", name, winner, attributes, rule);
  };
  const auto loses = [&](const std::string& attributes = "", const std::string& rule = "") {
    return set_of(tag, "loses", name, loser, attributes, rule);
  };
  const auto lent = [](const std::string& content) {
    return R"(<template id="lender" class="ocf" provider="heartbeat" type="Dummy">)" + content +
           "</template>";
  };
  const auto set_with = [&](const std::string& content) {
    return formatted(R"(<{0} id="borrows">{1}</{0}>)", tag, content);
  };
  return {
      {"one set", wins()},
      {"the second set", set_of(tag, "other", "unrelated", "1") + wins()},
      {"the last of equal scores", loses() + wins()},
      {"a higher score first", wins(R"(score="10")") + loses(R"(score="2")")},
      {"a higher score last", loses(R"(score="-INFINITY")") + wins(R"(score="-5")")},
      {"a rule that holds", loses() + wins(R"(score="1")", since("2020-01-01"))},
      {"a rule that does not hold", loses(R"(score="1")", since("2030-01-01")) + wins()},
      {"a referenced set", loses() + formatted(R"(<{} id-ref="wins"/>)", tag), lent(wins())},
      {"a referenced pair", loses() + set_with(R"(<nvpair id-ref="wins-pair"/>)"), lent(wins())},
      {"a referenced rule", loses(R"(score="1")", R"(<rule id-ref="since-2030-01-01"/>)") + wins(),
       lent(set_of(tag, "other", "unrelated", "1", "", since("2030-01-01")))},
      {"a reference in a referenced set", loses() + formatted(R"(<{} id-ref="borrows"/>)", tag),
       lent(set_with(R"(<nvpair id-ref="wins-pair"/>)") + wins())},
  };
}

/// Each list has the spellings of one value.
std::vector<Strings> meanings_of(const cib::Option& option) {
  switch (option.kind) {
    case cib::ValueKind::boolean:
      return {{"true", "TRUE", "yes", "On", "y", "1"}, {"false", "False", "no", "Off", "N", "0"}};
    case cib::ValueKind::time:
      return {{"120s", "2min", "120", "120000ms", "PT2M"}, {"7s"}};
    case cib::ValueKind::integer:
    case cib::ValueKind::score:
      return {{"3", "+3"}, {"7"}};
    case cib::ValueKind::percentage:
      return {{"30%"}, {"70%"}};
    case cib::ValueKind::quorum_policy:
      return {
          {"ignore", "Ignore"}, {"freeze", "FREEZE"}, {"fence", "Suicide"}, {"demote"}, {"stop"}};
    case cib::ValueKind::fencing_action:
      return {{"off", "poweroff"}, {"reboot"}};
    default:
      break;
  }
  std::vector<Strings> meanings;
  for (const std::string_view word : cib::words_of(option.kind)) {
    meanings.push_back({std::string(word)});
  }
  return meanings.empty() ? std::vector<Strings>{{"one"}, {"other"}} : meanings;
}

constexpr const char* kPropertySet = "cluster_property_set";

model::ClusterSettings with_only(std::string_view name, const std::string& value) {
  const cib::Document cib =
      Sections{.properties = set_of(kPropertySet, "only", name, value)}.document();
  return cib::Settings(cib).cluster();
}

void expect_all_users_find(const model::ClusterSettings& expected, const Sections& sections,
                           const std::string& name, const std::string& text) {
  const cib::Document cib = sections.document();
  const auto state = scheduler::read_cluster_state(cib.root(), kNovember);
  EXPECT_TRUE(static_cast<const model::ClusterSettings&>(state->options) == expected)
      << "scheduler";
  EXPECT_TRUE(cib::Settings(cib).cluster() == expected) << "commands";
  cib::Document idle = sections.document();
  idle.rest();
  EXPECT_TRUE(cib::Settings(idle).cluster() == expected) << "idle daemon";
  EXPECT_EQ(cib::is_restricted(idle, {.name = "alice", .privileged = false}), expected.enable_acl);
  EXPECT_EQ(cib::Settings(idle).is_in_maintenance("node1"), expected.maintenance_mode);
  EXPECT_TRUE(idle.is_at_rest());
  EXPECT_EQ(cib::may_hide_resources(cib), !expected.startup_probes);
  EXPECT_EQ(report::acl_text(cib).starts_with("ACLs are enabled"), expected.enable_acl);
  EXPECT_EQ(report::property_text(cib, {name}, report::DefaultValues::no),
            formatted("Cluster Properties:\n {}: {}\n", name, text));
  const Json page =
      report::settings_of(cib::Settings(cib), cib_edit::section(cib, "crm_config"), kPropertySet);
  EXPECT_EQ(page["values"].value(name, text), text) << "web UI";
}

TEST(SettingsReaders, AgreeOnEveryClusterProperty) {
  for (const cib::Option& option : cib::options_of(cib::OptionOwner::cluster)) {
    const std::vector<Strings> meanings = meanings_of(option);
    const std::string name(option.name);
    for (std::size_t index = 0; index < meanings.size(); ++index) {
      const std::string& winner = meanings[index].back();
      const std::string& loser = meanings[(index + 1) % meanings.size()].front();
      const model::ClusterSettings expected = with_only(name, meanings[index].front());
      EXPECT_EQ(with_only(name, loser) == expected, option.reader == cib::ReadBy::nobody) << name;
      auto all = arrangements(kPropertySet, name, winner, loser);
      all.push_back({"cib-bootstrap-options",
                     set_of(kPropertySet, "other", name, loser, R"(score="INFINITY")") +
                         set_of(kPropertySet, "cib-bootstrap-options", name, winner)});
      for (const std::string& spelling : meanings[index]) {
        all.push_back({spelling, set_of(kPropertySet, "only", name, spelling)});
      }
      for (const Arrangement& each : all) {
        SCOPED_TRACE(formatted("{}={} in {}", name, winner, each.name));
        expect_all_users_find(
            expected, {.properties = each.sets, .resources = each.elsewhere}, name,
            std::ranges::contains(meanings[index], each.name) ? each.name : winner);
      }
    }
  }
}

TEST(SettingsReaders, PreferThePresentNameToTheOlderOne) {
  for (const cib::Option& option : cib::options_of(cib::OptionOwner::cluster)) {
    if (option.older.empty()) {
      continue;
    }
    SCOPED_TRACE(option.name);
    const std::string winner = meanings_of(option)[0][0];
    const std::string loser = meanings_of(option)[1][0];
    const std::string name(option.name);
    expect_all_users_find(with_only(name, loser),
                          {.properties = set_of(kPropertySet, "old", option.older, loser)}, name,
                          loser);
    const Sections both{.properties =
                            set_of(kPropertySet, "cib-bootstrap-options", option.older, loser) +
                            set_of(kPropertySet, "new", name, winner)};
    expect_all_users_find(with_only(name, winner), both, name, winner);
    expect_all_users_find(with_only(name, winner), both, std::string(option.older), winner);
  }
}

TEST(SettingsReaders, TakeTheDefaultForAnInvalidValue) {
  const cib::Document empty = Sections().document();
  for (const cib::Option& option : cib::options_of(cib::OptionOwner::cluster)) {
    if (option.kind != cib::ValueKind::text && option.kind != cib::ValueKind::health_strategy) {
      SCOPED_TRACE(option.name);
      expect_all_users_find(cib::Settings(empty).cluster(),
                            {.properties = set_of(kPropertySet, "only", option.name, "nonsense")},
                            std::string(option.name), "nonsense");
    }
  }
}

TEST(SettingsReaders, TranslateTheNamesOfOldSchemas) {
  const Sections old{.properties = set_of(kPropertySet, "a", "stonith_enabled", "false") +
                                   set_of(kPropertySet, "b", "is-managed-default", "false"),
                     .resources = R"(<primitive id="A" class="lsb" type="a"/>)",
                     .schema = "pacemaker-1.2"};
  expect_all_users_find(with_only("fencing-enabled", "false"), old, "stonith-enabled", "false");
  const cib::Document cib = old.document();
  EXPECT_FALSE(cib::Settings(cib).is_managed("node1", "A"));
}

TEST(SettingsReaders, FollowTheTimeAndTheConfiguration) {
  cib::Document cib =
      Sections{
          .properties = set_of(
              kPropertySet, "window", "maintenance-mode", "true", "",
              R"(<rule id="r"><date_expression id="d" operation="date_spec"><date_spec id="s" hours="23"/></date_expression></rule>)")}
          .document();
  cib.rest();
  const auto is_in_window = [&](std::chrono::minutes later, std::chrono::hours zone = {}) {
    return cib::Settings(cib, {kNovember.utc + later, zone}).cluster().maintenance_mode;
  };
  using namespace std::chrono_literals;
  const model::ClusterSettings* const first = &cib::Settings(cib).cluster();
  EXPECT_EQ(first, &cib::Settings(cib, {kNovember.utc + 46min}).cluster())
      << "It is computed once.";
  EXPECT_TRUE(is_in_window(47min));
  EXPECT_FALSE(is_in_window(46min));
  EXPECT_TRUE(is_in_window(46min, 1h));
  EXPECT_FALSE(is_in_window(107min));
  EXPECT_TRUE(cib.is_at_rest());
  EXPECT_TRUE(is_in_window(47min));
  ASSERT_TRUE(cib.apply({{.kind = cib::Edit::Kind::remove,
                          .path = "/cib/configuration/crm_config/cluster_property_set"}},
                        {}, {}));
  EXPECT_FALSE(is_in_window(47min));
}

std::string dummy(const std::string& sets, const std::string& attributes =
                                               R"(class="ocf" provider="heartbeat" type="Dummy")") {
  return formatted(R"(<primitive id="A" {}>{}</primitive>)", attributes, sets);
}

void expect_meta(const Sections& sections, const std::string& name, const std::string& value) {
  const cib::Document cib = sections.document();
  const cib::Settings settings(cib);
  const auto state = scheduler::read_cluster_state(cib.root(), kNovember);
  const auto scheduled = std::ranges::find(state->resources, "A", &model::Resource::base);
  ASSERT_NE(scheduled, state->resources.end());
  EXPECT_EQ(cib::value_in(scheduled->meta, name), value);
  EXPECT_EQ(cib::value_in(settings.meta(cib_edit::find_resource(cib, "A")), name), value);
  EXPECT_EQ(settings.is_managed("node1", "A"), scheduled->managed);
}

TEST(SettingsReaders, AgreeOnEveryMetaAttribute) {
  const std::string tag = "meta_attributes";
  const auto in_group = [](const std::string& content) {
    return R"(<group id="G">)" + content + "</group>";
  };
  for (const cib::Option& option : cib::options_of(cib::OptionOwner::resource)) {
    const std::string name(option.name);
    const std::string winner = meanings_of(option)[name == "is-managed" ? 1 : 0].back();
    const std::string loser = meanings_of(option)[name == "is-managed" ? 0 : 1].front();
    const std::string wins = set_of(tag, "wins", name, winner);
    const std::string loses = set_of(tag, "loses", name, loser);
    const auto on_template = [](const std::string& sets) {
      return R"(<template id="T" class="ocf" provider="heartbeat" type="Dummy">)" + sets +
             "</template>";
    };
    SCOPED_TRACE(name);
    for (const Arrangement& each : arrangements(tag, name, winner, loser)) {
      SCOPED_TRACE(each.name);
      expect_meta({.resources = each.elsewhere + dummy(each.sets)}, name, winner);
      expect_meta({.resources = each.elsewhere + in_group(each.sets + dummy(""))}, name, winner);
      expect_meta({.resources = each.elsewhere + dummy(""), .defaults = each.sets}, name, winner);
    }
    expect_meta({.resources = in_group(loses + dummy(wins))}, name, winner);
    expect_meta({.resources = in_group(wins + dummy("")), .defaults = loses}, name, winner);
    expect_meta({.resources = on_template(loses) + dummy(wins, R"(template="T")")}, name, winner);
    expect_meta({.resources = on_template(wins) + in_group(loses + dummy("", R"(template="T")"))},
                name, winner);
    expect_meta(
        {.resources = in_group(dummy("")),
         .defaults =
             loses + set_of(tag, "wins", name, winner, "",
                            R"(<rule id="r"><rsc_expression id="e" type="Dummy"/></rule>)")},
        name, winner);
  }
}

TEST(SettingsReaders, AgreeOnEveryNodeAttribute) {
  const std::string tag = "instance_attributes";
  for (const cib::Option& option : cib::options_of(cib::OptionOwner::node)) {
    const std::string name(option.name);
    for (const std::size_t index : {0UZ, 1UZ}) {
      const std::string winner = meanings_of(option)[index].back();
      const std::string loser = meanings_of(option)[1 - index].front();
      for (const Arrangement& each : arrangements(tag, name, winner, loser)) {
        SCOPED_TRACE(formatted("{}={} in {}", name, winner, each.name));
        cib::Document cib = Sections{.node = each.sets, .resources = each.elsewhere}.document();
        const model::NodeState scheduled =
            scheduler::read_cluster_state(cib.root(), kNovember)->nodes.at(0);
        cib.rest();
        EXPECT_EQ(scheduled.attributes.at(name), winner);
        EXPECT_TRUE(cib::Settings(cib).attributes("node1") == scheduled.attributes);
        EXPECT_EQ(cib::Settings(cib).is_in_maintenance("node1"), scheduled.maintenance);
        EXPECT_TRUE(cib.is_at_rest());
      }
      const cib::Document cib = Sections{.node = set_of(tag, "loses", name, loser),
                                         .transient = set_of(tag, "wins", name, winner)}
                                    .document();
      EXPECT_EQ(cib::Settings(cib).attributes("node1").at(name), winner);
      EXPECT_TRUE(cib::Settings(cib).attributes("node1") ==
                  scheduler::read_cluster_state(cib.root(), kNovember)->nodes.at(0).attributes);
      EXPECT_FALSE(cib::Settings(cib).is_in_maintenance("node1"));
    }
  }
}

}  // namespace
}  // namespace mainstay::cli
