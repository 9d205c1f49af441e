// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generated/initial_cib.h"

#include <utility>

#include "core/base/format.h"

namespace mainstay::generated {
namespace {

/// Leaves out the empty values, and the whole set if all are empty.
std::string nvset(const char* tag, const std::string& owner, const Options& values) {
  std::string pairs;
  for (const auto& [name, value] : values) {
    if (!value.empty()) {
      pairs += formatted("<nvpair id='{0}-{1}' name='{1}' value='{2}'/>", owner, name, value);
    }
  }
  return pairs.empty() ? "" : formatted("<{0} id='{1}-{0}'>{2}</{0}>", tag, owner, pairs);
}

std::string monitor(const std::string& id, std::chrono::seconds interval, const char* more = "") {
  return formatted("<op id='{0}-{1}' name='monitor' interval='{1}s' {2}/>", id, interval.count(),
                   more);
}

std::string primitive(const std::string& id, const std::string& operations,
                      const Options& meta = {}) {
  return formatted(
      "<primitive id='{0}' class='ocf' provider='test' type='Service'>{1}<operations>{2}"
      "</operations></primitive>",
      id, nvset("meta_attributes", id, meta), operations);
}

std::string fence_device(const Scenario& scenario, const std::string& id, const char* agent) {
  const bool is_fabric = std::string_view(agent) == "fence_scsi";
  const bool is_requested = scenario.has("dynamic-list") && !is_fabric;
  return formatted(
      "<primitive id='{}' class='stonith' type='{}'>{}{}</primitive>", id, agent,
      nvset("instance_attributes", id,
            {{"pcmk_host_list", is_requested ? "" : "node1 node2 node3 node4 node5 node6"},
             {"pcmk_delay_base", scenario.setting("fence-delay")},
             {"pcmk_delay_max", scenario.setting("random-fence-delay")}}),
      nvset("meta_attributes", id, {{"provides", is_fabric ? "unfencing" : ""}}));
}

std::string fence_devices(const Scenario& scenario) {
  const std::string fencing = scenario.setting("fencing", "power");
  std::string xml;
  if (fencing.starts_with("power")) {
    xml += fence_device(scenario, "ipmi", "fence_ipmilan");
  }
  if (fencing == "power-levels") {
    xml += fence_device(scenario, "pdu-a", "fence_apc");
    xml += fence_device(scenario, "pdu-b", "fence_apc");
  }
  if (fencing == "watchdog-device") {
    xml += fence_device(scenario, "watchdog", "fence_watchdog");
  }
  for (const std::string& id : fabric_devices(scenario)) {
    xml += fence_device(scenario, id, "fence_scsi");
  }
  return xml;
}

std::string topology(const Scenario& scenario) {
  const std::string fencing = scenario.setting("fencing");
  const Args levels = fencing == "power-levels"     ? Args{"ipmi", "pdu-a,pdu-b"}
                      : fencing == "power-watchdog" ? Args{"ipmi", "watchdog"}
                      : fencing == "fabric-pair"    ? Args{"san-a,san-b"}
                                                    : Args{};
  std::string xml;
  for (std::size_t index = 1; index <= levels.size(); ++index) {
    xml += formatted(
        "<fencing-level id='level{0}' index='{0}' target-pattern='node.*' devices='{1}'/>", index,
        levels[index - 1]);
  }
  return xml.empty() ? "" : "<fencing-topology>" + xml + "</fencing-topology>";
}

std::string services(const Scenario& scenario) {
  std::string options;
  for (const char* name : {"on-fail", "start-delay"}) {
    options += scenario.has(name) ? formatted("{}='{}' ", name, scenario.setting(name)) : "";
  }
  std::string xml = primitive("A", monitor("A", kMonitorInterval, options.c_str()),
                              {{"monitor-tolerance", scenario.setting("monitor-tolerance")},
                               {"priority", scenario.has("priority-fencing-delay") ? "10" : ""},
                               {"allow-migrate", scenario.setting("allow-migrate")}});
  if (scenario.has("deletable")) {
    xml += primitive("D", monitor("D", kMonitorInterval));
  }
  if (scenario.has("group")) {
    xml += formatted("<group id='G'>{}{}</group>", primitive("B", monitor("B", kMonitorInterval)),
                     primitive("C", monitor("C", kMonitorInterval)));
  }
  if (scenario.has("promotable")) {
    const std::string monitors =
        monitor(kPromotable, kMonitorInterval) +
        monitor(kPromotable, kMonitorInterval - std::chrono::seconds(1), "role='Promoted'");
    const bool notifies = scenario.setting("promotable") == "notify";
    xml += formatted("<clone id='DB-clone'>{}{}</clone>", primitive(kPromotable, monitors),
                     nvset("meta_attributes", "DB-clone",
                           {{"promotable", "true"}, {"notify", notifies ? "true" : ""}}));
  }
  if (scenario.has("rule")) {
    xml += formatted("<clone id='ping-clone'>{}</clone>",
                     primitive(kPing, monitor(kPing, kMonitorInterval)));
  }
  return xml;
}

std::string constraints(const Scenario& scenario) {
  std::string xml;
  if (scenario.has("prefer")) {
    xml += formatted("<rsc_location id='prefer' rsc='A' node='{}' score='50'/>",
                     scenario.setting("prefer"));
  }
  if (scenario.has("rule")) {
    xml +=
        "<rsc_location id='connected' rsc='A'><rule id='connected-rule' score='-INFINITY'>"
        "<expression id='connected-expression' attribute='pingd' operation='not_defined'/>"
        "</rule></rsc_location>";
  }
  if (scenario.has("promotable") && scenario.has("colocation")) {
    xml +=
        "<rsc_colocation id='with-primary' rsc='A' with-rsc='DB-clone' with-rsc-role='Promoted' "
        "score='INFINITY'/><rsc_order id='after-primary' first='DB-clone' first-action='promote' "
        "then='A' then-action='start'/>";
  }
  return xml;
}

std::string properties(const Scenario& scenario) {
  return nvset("cluster_property_set", "options",
               {{"stonith-enabled", has_fencing(scenario) ? "" : "false"},
                {"stonith-watchdog-timeout",
                 has_watchdog(scenario) ? formatted("{}s", 2 * kWatchdogTimeout.count()) : ""},
                {"batch-limit", scenario.setting("batch-limit")},
                {"stonith-action", scenario.setting("stonith-action")},
                {"fence-reaction", scenario.setting("fence-reaction")},
                {"priority-fencing-delay", scenario.setting("priority-fencing-delay")},
                {"no-quorum-policy", scenario.setting("no-quorum-policy")}});
}

}  // namespace

NodeId node_count(const Scenario& scenario) {
  return scenario.number("nodes", 2);
}

bool has_fencing(const Scenario& scenario) {
  return scenario.setting("fencing") != "none";
}

bool has_watchdog(const Scenario& scenario) {
  return scenario.setting("fencing").find("watchdog") != std::string::npos;
}

Args fabric_devices(const Scenario& scenario) {
  const std::string fencing = scenario.setting("fencing");
  return fencing == "fabric"        ? Args{"san-a"}
         : fencing == "fabric-pair" ? Args{"san-a", "san-b"}
                                    : Args{};
}

Args single_resources(const Scenario& scenario) {
  return scenario.has("group") ? Args{"A", "B", "C"} : Args{"A"};
}

std::string initial_cib(const Scenario& scenario) {
  std::string nodes;
  for (NodeId id = 1; id <= node_count(scenario); ++id) {
    nodes += formatted("<node id='{}' uname='{}'/>", id, node_name(id));
  }
  const std::string defaults =
      nvset("meta_attributes", "defaults",
            {{"resource-stickiness", scenario.setting("stickiness")},
             {"failure-timeout",
              scenario.has("failure-timeout") ? std::to_string(kFailureTimeout.count()) : ""}});
  return formatted(
      "<cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='5' num_updates='0'>"
      "<configuration><crm_config>{}</crm_config><nodes>{}</nodes><resources>{}{}</resources>"
      "<constraints>{}</constraints>{}<rsc_defaults>{}</rsc_defaults><tags><tag id='T'>"
      "<obj_ref id='A'/></tag></tags></configuration><status/></cib>",
      properties(scenario), nodes, fence_devices(scenario), services(scenario),
      constraints(scenario), topology(scenario), defaults);
}

}  // namespace mainstay::generated
