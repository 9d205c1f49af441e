// SPDX-License-Identifier: Apache-2.0
// Commands as they are typed, from the words to the answer.
#include "core/commands/commands.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <set>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/options.h"
#include "core/cib_edit/settings.h"
#include "core/commands/completion.h"
#include "core/crm_tools/daemon_metadata.h"
#include "core/report/config/properties.h"
#include "core/scheduler/read/reader.h"
#include "tests/unit/cib_edit/small_cluster.h"
#include "tests/unit/cli/typed.h"

namespace mainstay::cli {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class Typed : public testing::Test {
 protected:
  void SetUp() override {
    cib_edit::must_apply(at_.cib,
                         cib_edit::create(at_.cib, "VIP ocf:heartbeat:IPaddr2 ip=10.0.0.1"));
  }

  Result<CommandResult> answer_to(const std::string& line) const {
    return cli::answer_to(at_, cib_edit::args(line));
  }

  CibChange change(const std::string& line) {
    const auto answer = answer_to(line);
    EXPECT_TRUE(answer) << line << ": " << answer.error().context;
    CibChange change = std::get<CibChange>(*answer);
    EXPECT_TRUE(at_.cib.apply(change.edits, {}, WallTime{})) << line;
    return change;
  }

  std::string text(const std::string& line) const {
    const auto answer = answer_to(line);
    EXPECT_TRUE(answer) << line << ": " << answer.error().context;
    return std::get<std::string>(*answer);
  }

  Snapshot at_{.cib = cib_edit::two_nodes(), .host = "node1"};
};

TEST_F(Typed, MeansThisNodeWhereNoneIsNamed) {
  change("node standby");
  EXPECT_EQ(text("node attribute"), "Node Attributes:\n node1: standby=on\n");
  change("node standby --all");
  EXPECT_EQ(text("node attribute node2"), "Node Attributes:\n node2: standby=on\n");
  EXPECT_EQ(answer_to("node standby --all node1").error().context,
            "Cannot specify both --all and a list of nodes");
}

TEST_F(Typed, ShowsOrSetsByWhatFollows) {
  EXPECT_EQ(text("resource defaults"), "No defaults set\n");
  change("resource defaults update resource-stickiness=100");
  EXPECT_THAT(text("resource defaults config"), HasSubstr("resource-stickiness=100"));
}

TEST_F(Typed, TellsWordsWithoutSenseFromWhatCannotBeDone) {
  const auto senseless = answer_to("resource meta VIP");
  ASSERT_FALSE(senseless);
  EXPECT_TRUE(is_usage_error(senseless.error()));
  const auto impossible = answer_to("resource meta Nowhere target-role=Stopped");
  ASSERT_FALSE(impossible);
  EXPECT_FALSE(is_usage_error(impossible.error()));
}

TEST_F(Typed, IsToldOfOptionsThatDoNothing) {
  EXPECT_THAT(change("property set stonith-enabled=false").warnings, IsEmpty());
  EXPECT_THAT(change("property set stop-removed-resources=false").warnings, IsEmpty());
  EXPECT_THAT(
      change("property set election-timeout=1min").warnings,
      testing::ElementsAre(HasSubstr(
          "'election-timeout' is accepted for compatibility with Pacemaker but has no effect")));
  EXPECT_THAT(change("resource meta VIP resource-stickyness=1").warnings,
              testing::ElementsAre(HasSubstr("Did you mean 'resource-stickiness'?")));
  EXPECT_THAT(answer_to("property set cluster-recheck-interval=1d").error().context,
              HasSubstr("'1d' is not a valid cluster-recheck-interval value"));
}

TEST_F(Typed, DescribesProperties) {
  EXPECT_EQ(text("property describe fencing-action"),
            "fencing-action\n"
            "  Description: Action that the fence device performs on a node that must be fenced: "
            "reboot it or power it off\n"
            "  Allowed values: 'off', 'poweroff', 'reboot'\n"
            "  Default: reboot\n"
            "  Older name: stonith-action\n");
  EXPECT_EQ(text("property defaults stonith-action"), "fencing-action=reboot\n");
  change("property set stonith-action=off");
  const std::string all = report::property_text(at_.cib, {}, report::DefaultValues::too);
  EXPECT_THAT(all, HasSubstr(" stonith-action: off\n"));
  EXPECT_THAT(all, HasSubstr(" no-quorum-policy: stop\n"));
  EXPECT_THAT(all, Not(HasSubstr(" fencing-action:")));
  EXPECT_EQ(answer_to("property describe colour").error().context,
            "No description for property: 'colour'");
}

/// What the scheduler makes of these properties.
std::string scheduled_with(const Options& properties) {
  cib::Document cib = cib_edit::two_nodes();
  if (!properties.empty()) {
    cib_edit::must_apply(cib, cib_edit::set_properties(cib, properties, false));
  }
  const auto state = scheduler::read_cluster_state(cib.root(), LocalTime{});
  EXPECT_TRUE(state);
  const model::ClusterOptions& is = state->options;
  return formatted("{} {} {} {} {} {} {} {} {} {} {} {} {} {} {} {} {} {} {} {} {} {}",
                   is.fencing_enabled, is.symmetric, is.maintenance_mode, is.start_failure_is_fatal,
                   is.startup_fencing, is.fence_remote_without_quorum, is.stop_all_resources,
                   is.stop_removed_resources, is.cancel_removed_actions, is.concurrent_fencing,
                   is.startup_probes, is.shutdown_lock, static_cast<int>(is.quorum_policy),
                   is.fencing_timeout.count(), is.fencing_action, is.placement_strategy,
                   is.health_red, is.health_yellow, is.health_green,
                   is.node_pending_timeout.count(), is.shutdown_lock_limit.count(),
                   is.priority_fencing_delay.count());
}

TEST(Properties, HaveTheDefaultsOfTheScheduler) {
  Options defaults;
  for (const cib::Option& option : cib::options_of(cib::OptionOwner::cluster)) {
    defaults[std::string(option.name)] = option.fallback;
  }
  EXPECT_EQ(scheduled_with(defaults), scheduled_with({}));
}

TEST_F(Typed, IsCompleted) {
  const AgentLookup agents{
      .names =
          [] {
            return Strings{"ocf:heartbeat:IPaddr2", "stonith:fence_ipmilan"};
          },
      .describe = [](const std::string& name) -> Result<agent::AgentInfo> {
        agent::AgentInfo info;
        info.parameters = {
            {.name = name.starts_with("stonith:") ? "lanplus" : "lvs_support", .type = "boolean"},
            {.name = "login", .deprecated = true}};
        return info;
      }};
  const auto completed = [&](const std::string& line) {
    return completions(at_, agents, "mainstay " + line);
  };
  using testing::ElementsAre;
  EXPECT_THAT(completed(""), testing::Contains("status"));
  EXPECT_THAT(completed("res"), ElementsAre("resource"));
  EXPECT_THAT(completed("resource group "), ElementsAre("add", "delete", "list", "remove"));
  EXPECT_THAT(completed("host "), ElementsAre("auth", "deauth", "invite", "rekey"));
  EXPECT_THAT(completed("constraint colocation s"), ElementsAre("set", "show"));
  EXPECT_THAT(completed("resource group add g --a"), ElementsAre("--after"));
  EXPECT_THAT(completed("resource disable "), ElementsAre("VIP"));
  EXPECT_THAT(completed("node standby node"), ElementsAre("node1", "node2"));
  EXPECT_THAT(completed("resource meta VIP mig"), ElementsAre("migration-threshold="));
  EXPECT_THAT(completed("property set no-quorum-policy=f"),
              ElementsAre("no-quorum-policy=fence", "no-quorum-policy=freeze"));
  EXPECT_THAT(completed("property set stonith-enabled="),
              ElementsAre("stonith-enabled=false", "stonith-enabled=true"));
  EXPECT_THAT(completed("help resource group l"), ElementsAre("list"));
  EXPECT_THAT(completed("-f cib.xml resource group l"), ElementsAre("list"));
  EXPECT_THAT(completed("nonsense "), IsEmpty());
  EXPECT_THAT(completed("--plan resource create X "), ElementsAre("ocf:heartbeat:IPaddr2"));
  EXPECT_THAT(completed("resource describe IPad"), ElementsAre("IPaddr2"));
  EXPECT_THAT(completed("resource create X IPaddr2 ip=1 l"), ElementsAre("lvs_support="));
  EXPECT_THAT(completed("resource create X IPaddr2 op l"), IsEmpty());
  EXPECT_THAT(completed("resource update VIP lvs_support=t"), ElementsAre("lvs_support=true"));
  EXPECT_THAT(completed("stonith create X fence_ipm"), ElementsAre("fence_ipmilan"));
  EXPECT_THAT(completed("stonith create X fence_ipmilan l"), ElementsAre("lanplus="));
}

TEST(DaemonMetadata, HasEachPropertyByEachOfItsNamesOnce) {
  std::string all;
  for (const char* daemon : {"pacemaker-based", "pacemaker-controld", "pacemaker-schedulerd"}) {
    pugi::xml_document xml;
    ASSERT_TRUE(xml.load_string(crm::daemon_metadata(daemon).c_str())) << daemon;
    for (const pugi::xml_node parameter :
         xml.child("resource-agent").child("parameters").children("parameter")) {
      all += std::string(" ") + parameter.attribute("name").value() + " ";
    }
  }
  for (const cib::Option& option : cib::options_of(cib::OptionOwner::cluster)) {
    for (const std::string_view name : {option.name, option.older}) {
      const std::string word = formatted(" {} ", name);
      const std::size_t found = all.find(word);
      EXPECT_TRUE(name.empty() || found != std::string::npos) << name;
      EXPECT_TRUE(name.empty() || all.find(word, found + 1) == std::string::npos) << name;
    }
  }
}

void check_names(std::span<const Command> level) {
  std::set<std::string> names;
  for (const Command& command : level) {
    for (const std::string& name : names_of(command)) {
      EXPECT_TRUE(names.insert(name).second) << name;
    }
    check_names(command.commands);
  }
}

void add_effectful(CommandList level, const std::string& above, bool Handler::*flag,
                   Strings& paths) {
  for (const Command& command : level) {
    const std::string path = above + names_of(command).front();
    if (command.run.effectful != nullptr && command.run.*flag) {
      paths.push_back(path);
    }
    add_effectful(command.commands, path + " ", flag, paths);
    add_effectful(command.verbs, path + " ", flag, paths);
  }
}

// A command that is added to this list can be run by every user of the REST API.
TEST(Commands, AllowOnlyTheseEffectsRemotely) {
  Strings paths;
  add_effectful(commands(), "", &Handler::allowed_remotely, paths);
  std::ranges::sort(paths);
  EXPECT_EQ(paths, (Strings{"agents",
                            "apply",
                            "audit",
                            "availability",
                            "booth ticket cleanup",
                            "check",
                            "cluster config",
                            "cluster config show",
                            "cluster corosync",
                            "cluster node add-guest",
                            "cluster node remove-guest",
                            "cluster node remove-remote",
                            "cluster rolling-reboot",
                            "cluster status",
                            "config export",
                            "drill",
                            "events",
                            "property",
                            "property config",
                            "quorum",
                            "quorum config",
                            "quorum status",
                            "resource",
                            "resource action",
                            "resource agents",
                            "resource clone",
                            "resource create",
                            "resource delete",
                            "resource describe",
                            "resource latency",
                            "resource list",
                            "resource master",
                            "resource move",
                            "resource promotable",
                            "resource providers",
                            "resource relocate run",
                            "resource relocate show",
                            "resource restart",
                            "resource standards",
                            "resource status",
                            "resource update",
                            "status",
                            "status cluster",
                            "status corosync",
                            "status nodes",
                            "status query",
                            "status quorum",
                            "status resources",
                            "status wait",
                            "stonith confirm",
                            "stonith create",
                            "stonith delete",
                            "stonith describe",
                            "stonith fence",
                            "stonith history cleanup",
                            "stonith list",
                            "stonith update",
                            "stonith update-scsi-devices",
                            "view"}));
}

TEST(Commands, SupportADryRunForTheseEffects) {
  Strings paths;
  add_effectful(commands(), "", &Handler::supports_dry_run, paths);
  std::ranges::sort(paths);
  EXPECT_EQ(paths, (Strings{"apply",
                            "booth ticket cleanup",
                            "cluster node add-guest",
                            "cluster node add-remote",
                            "cluster node remove-guest",
                            "cluster node remove-remote",
                            "cluster rolling-reboot",
                            "cluster stop",
                            "drill",
                            "resource clone",
                            "resource create",
                            "resource delete",
                            "resource master",
                            "resource move",
                            "resource promotable",
                            "resource restart",
                            "resource update",
                            "stonith create",
                            "stonith delete",
                            "stonith fence",
                            "stonith update"}));
}

TEST(Commands, HaveNamesOfTheirOwn) {
  check_names(commands());
}

}  // namespace
}  // namespace mainstay::cli
