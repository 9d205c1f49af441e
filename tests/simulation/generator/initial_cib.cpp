// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generator/initial_cib.h"

#include <utility>

#include "core/base/format.h"
#include "tests/support/cib_builder.h"

namespace mainstay::simulation {
namespace {

/// Leaves out the empty values.
test::NvPairs non_empty(const Options& values) {
  test::NvPairs pairs;
  for (const auto& [name, value] : values) {
    if (!value.empty()) {
      pairs.push_back({name, value});
    }
  }
  return pairs;
}

test::Element with_monitor(const test::Element& resource, const std::string& id,
                           std::chrono::seconds interval, test::XmlAttributes options) {
  options.emplace_back("id", formatted("{}-{}", id, interval.count()));
  return resource.op("monitor", formatted("{}s", interval.count()), options);
}

/// Each service has its own agent, so that a fault can remove it.
test::Element service(const std::string& id, const Options& meta = {},
                      const test::XmlAttributes& monitor_options = {}) {
  return with_monitor(test::primitive(id, "ocf:test:" + id).meta(non_empty(meta)), id,
                      kMonitorInterval, monitor_options);
}

test::Element fence_device(const Scenario& scenario, const std::string& id,
                           const std::string& agent) {
  const bool is_fabric = agent == "fence_scsi";
  const bool is_requested = scenario.has("dynamic-list") && !is_fabric;
  std::string targets = "node1 node2 node3 node4 node5 node6";
  for (NodeId number = 0;
       number < scenario.number("remotes", 0) && !scenario.has("unfenceable-remotes"); ++number) {
    targets += " " + node_name(kFirstRemoteNode + number);
  }
  return test::primitive(id, "stonith:" + agent)
      .params(non_empty({{"pcmk_host_list", is_requested ? "" : targets},
                         {"pcmk_delay_base", scenario.setting("fence-delay")},
                         {"pcmk_delay_max", scenario.setting("random-fence-delay")}}))
      .meta(non_empty({{"provides", is_fabric ? "unfencing" : ""}}));
}

void add_fence_devices(const Scenario& scenario, test::Elements& resources) {
  const std::string fencing = scenario.setting("fencing", "power");
  if (fencing.starts_with("power")) {
    resources.push_back(fence_device(scenario, "ipmi", "fence_ipmilan"));
  }
  if (fencing == "power-levels") {
    resources.push_back(fence_device(scenario, "pdu-a", "fence_apc"));
    resources.push_back(fence_device(scenario, "pdu-b", "fence_apc"));
  }
  if (fencing == "watchdog-device") {
    resources.push_back(fence_device(scenario, "watchdog", "fence_watchdog"));
  }
  for (const std::string& id : fabric_devices(scenario)) {
    resources.push_back(fence_device(scenario, id, "fence_scsi"));
  }
}

void add_topology(const Scenario& scenario, test::Elements& sections) {
  const std::string fencing = scenario.setting("fencing");
  const Args devices = fencing == "power-levels"     ? Args{"ipmi", "pdu-a,pdu-b"}
                       : fencing == "power-watchdog" ? Args{"ipmi", "watchdog"}
                       : fencing == "fabric-pair"    ? Args{"san-a,san-b"}
                                                     : Args{};
  test::Elements levels;
  for (const std::string& each : devices) {
    const int index = static_cast<int>(levels.size()) + 1;
    levels.push_back(test::fencing_level(formatted("level{}", index), index, "", each)
                         .with({{"target-pattern", "node.*"}}));
  }
  if (!levels.empty()) {
    sections.push_back(test::fencing_topology(levels));
  }
}

void add_services(const Scenario& scenario, test::Elements& resources) {
  resources.push_back(service("A",
                              {{"monitor-tolerance", scenario.setting("monitor-tolerance")},
                               {"priority", scenario.has("priority-fencing-delay") ? "10" : ""},
                               {"allow-migrate", scenario.setting("allow-migrate")}},
                              {{"on-fail", scenario.setting("on-fail")},
                               {"start-delay", scenario.setting("start-delay")}}));
  if (scenario.has("deletable")) {
    resources.push_back(service("D"));
  }
  for (std::uint32_t number = 0; number < scenario.number("services", 0); ++number) {
    resources.push_back(service(formatted("R{}", number)));
  }
  if (scenario.has("group")) {
    resources.push_back(test::group("G", {service("B"), service("C")}));
  }
  const bool notifies = scenario.has("clone-notify") || scenario.setting("promotable") == "notify";
  if (scenario.has("clone")) {
    const test::Element instance = scenario.setting("clone") == "group"
                                       ? test::group("WX", {service("W"), service("X")})
                                       : service("W");
    resources.push_back(
        test::clone("W-clone", instance).meta(non_empty({{"notify", notifies ? "true" : ""}})));
  }
  if (scenario.has("promotable")) {
    const test::Element instance =
        with_monitor(service(kPromotable), kPromotable, kMonitorInterval - std::chrono::seconds(1),
                     {{"role", "Promoted"}});
    resources.push_back(
        test::clone("DB-clone", instance)
            .meta(non_empty({{"promotable", "true"}, {"notify", notifies ? "true" : ""}})));
  }
  if (scenario.has("rule")) {
    resources.push_back(test::clone("ping-clone", service(kPing)));
  }
}

/// With "pairs", each remote node has three services that may also run on its neighbour.
void add_remotes(const Scenario& scenario, test::Cib& cib) {
  const NodeId count = scenario.number("remotes", 0);
  for (NodeId number = 0; number < count; ++number) {
    const std::string name = node_name(kFirstRemoteNode + number);
    cib.resources.push_back(
        test::primitive(name, "ocf:pacemaker:remote")
            .params(non_empty({{"reconnect_interval", scenario.setting("reconnect")}}))
            .op("monitor", "60s", {{"timeout", scenario.setting("timeout", "10s")}}));
    for (int index = 0; index < 3 && scenario.has("pairs"); ++index) {
      const std::string id = formatted("S{}-{}", kFirstRemoteNode + number, index);
      cib.resources.push_back(service(id));
      for (const NodeId other : {0U, 1U}) {
        cib.constraints.push_back(test::location(formatted("{}-on{}", id, other), id,
                                                 node_name(kFirstRemoteNode + (number ^ other)),
                                                 other == 0 ? "50" : "10")
                                      .with({{"resource-discovery", "exclusive"}}));
      }
    }
  }
}

void add_guests(const Scenario& scenario, test::Cib& cib) {
  if (scenario.has("guest")) {
    const char* migrates = scenario.setting("guest") == "migrating" ? "true" : "";
    cib.resources.push_back(
        service(container_of(kGuestNode), {{"remote-node", node_name(kGuestNode)},
                                           {"allow-migrate", migrates},
                                           {"remote-allow-migrate", migrates}}));
  }
  if (scenario.has("bundle")) {
    cib.resources.emplace_back(
        "bundle", test::XmlAttributes{{"id", "box"}},
        test::Elements{test::Element("podman", {{"image", "test"}}),
                       test::Element("network", {{"control-port", "3122"}}), service("I")});
    cib.constraints.push_back(test::location("box-host", "box", scenario.setting("bundle"), "50"));
    cib.constraints.push_back(
        test::location("box-not-nested", "box", node_name(kGuestNode), "-INFINITY")
            .with({{"resource-discovery", "never"}}));
  }
}

test::Elements constraints(const Scenario& scenario) {
  test::Elements all;
  if (scenario.has("prefer")) {
    all.push_back(test::location("prefer", "A", scenario.setting("prefer"), "50"));
  }
  // Without these, an opt-in cluster would run nothing, and could not fence.
  if (scenario.sets("symmetric-cluster=false")) {
    std::vector<NodeId> ids = remote_ids(scenario);
    std::erase(ids, kReplicaNode);
    for (NodeId id = 1; id <= node_count(scenario); ++id) {
      ids.push_back(id);
    }
    for (const NodeId id : ids) {
      all.push_back(test::location(formatted("allow{}", id), "", node_name(id), "0")
                        .with({{"rsc", ""}, {"rsc-pattern", ".*"}}));
    }
  }
  if (scenario.has("rule")) {
    const test::Element no_ping = test::expression("connected-expression", "pingd", "not_defined");
    all.push_back(
        test::location("connected", "A", test::rule("connected-rule", "-INFINITY", no_ping)));
  }
  if (scenario.has("promotable") && scenario.has("colocation")) {
    all.push_back(
        test::colocation("with-primary", "A", "DB-clone").with({{"with-rsc-role", "Promoted"}}));
    all.push_back(test::order("after-primary", "DB-clone", "A", "promote", "start"));
  }
  return all;
}

test::NvPairs properties(const Scenario& scenario) {
  return non_empty({{"stonith-enabled", has_fencing(scenario) ? "" : "false"},
                    {"stonith-watchdog-timeout",
                     has_watchdog(scenario) ? formatted("{}s", 2 * kWatchdogTimeout.count()) : ""},
                    {"self-healing", scenario.setting("self-healing")},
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

std::vector<NodeId> remote_ids(const Scenario& scenario) {
  std::vector<NodeId> ids;
  for (NodeId id = kGuestNode; id < kFirstRemoteNode + scenario.number("remotes", 0); ++id) {
    if (id >= kFirstRemoteNode || scenario.has(id == kGuestNode ? "guest" : "bundle")) {
      ids.push_back(id);
    }
  }
  return ids;
}

std::string container_of(NodeId id) {
  if (id == kGuestNode) {
    return "VM";
  }
  return id == kReplicaNode ? "box-podman-0" : "";
}

std::string provider_of(NodeId id) {
  return id == kReplicaNode ? "I" : id == kGuestNode ? container_of(id) : node_name(id);
}

bool has_fencing(const Scenario& scenario) {
  return scenario.setting("fencing") != "none";
}

bool heals_itself(const Scenario& scenario) {
  return scenario.has("self-healing") && !scenario.sets("self-healing=false") &&
         !scenario.sets("failure-timeout=");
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

Args configured_services(const Scenario& scenario) {
  Args ids = scenario.has("group") ? Args{"A", "B", "C"} : Args{"A"};
  const Options by_setting = {{"deletable", "D"},
                              {"promotable", kPromotable},
                              {"clone", "W"},
                              {"guest", container_of(kGuestNode)},
                              {"bundle", "I"}};
  for (const auto& [setting, id] : by_setting) {
    if (scenario.has(setting)) {
      ids.push_back(id);
    }
  }
  return ids;
}

std::string outermost_resource(const std::string& primitive) {
  if (primitive == "B" || primitive == "C") {
    return "G";
  }
  return primitive == kPromotable || primitive == "W" ? primitive + "-clone" : primitive;
}

std::string initial_cib(const Scenario& scenario) {
  test::Cib cib{.epoch = 5,
                .properties = properties(scenario),
                .nodes = test::nodes(static_cast<int>(node_count(scenario))),
                .constraints = constraints(scenario)};
  add_fence_devices(scenario, cib.resources);
  add_services(scenario, cib.resources);
  add_remotes(scenario, cib);
  add_guests(scenario, cib);
  add_topology(scenario, cib.sections);
  cib.sections.push_back(test::rsc_defaults(non_empty(
      {{"resource-stickiness", scenario.setting("stickiness")},
       {"failure-timeout",
        scenario.has("failure-timeout") ? std::to_string(kFailureTimeout.count()) : ""}})));
  cib.sections.push_back(test::Element("tags", {}, {test::tag("T", {"A"})}));
  return cib.xml();
}

}  // namespace mainstay::simulation
