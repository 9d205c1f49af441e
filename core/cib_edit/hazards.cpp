// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/hazards.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <ranges>
#include <string_view>
#include <vector>

#include <pugixml.hpp>

#include "core/base/distributions.h"
#include "core/base/format.h"
#include "core/base/text.h"
#include "core/cib/duration.h"
#include "core/cib/managed_units.h"
#include "core/cib/settings.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/create_resource.h"
#include "core/cib_edit/instance_limits.h"
#include "core/cib_edit/promotion_hazards.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/cib_edit/shared_addresses.h"

namespace mainstay::cib_edit {
namespace {

/// A primitive with its template, which may be null.
struct Definition {
  pugi::xml_node element;
  pugi::xml_node base;
  model::AgentName agent;
  const cib::Settings& settings;
  model::Values parameters = settings.parameters(element);

  std::string parameter(const std::string& name) const { return cib::value_in(parameters, name); }
  bool is_disabled() const { return settings.is_disabled(element); }
  bool is_script(std::string_view type) const {
    return agent.standard == "ocf" && agent.type == type;
  }
};

/// Leaves out the primitives of bundles, which have the units and files of their containers.
std::vector<Definition> definitions_of(const cib::Settings& settings) {
  const pugi::xml_node resources = section(settings.document(), "resources");
  std::map<std::string, pugi::xml_node> templates;
  for (const pugi::xml_node each : resources.children("template")) {
    templates[id_of(each)] = each;
  }
  std::vector<Definition> definitions;
  for (const pugi::xml_node element : primitives_of(resources)) {
    if (element.parent().name() != std::string_view("bundle")) {
      const pugi::xml_node base = templates[element.attribute("template").value()];
      definitions.push_back({element, base, agent_of(base ? base : element), settings});
    }
  }
  return definitions;
}

std::string address_of(const Definition& resource) {
  const char* const name = address_parameter(resource.agent);
  return name == nullptr ? "" : canonical_address(resource.parameter(name));
}

/// Without ".service". Empty if the resource is no unit.
std::string unit_of(const Definition& resource) {
  constexpr std::string_view kSuffix = ".service";
  const std::string& type = resource.agent.type;
  return !cib::is_one_of(resource.agent.standard, {"systemd", "service", "lsb"}) ? ""
         : type.ends_with(kSuffix) ? type.substr(0, type.size() - kSuffix.size())
                                   : type;
}

std::string normal_path(const std::string& path) {
  std::string normal = std::filesystem::path(path).lexically_normal();
  if (normal.size() > 1 && normal.ends_with('/')) {
    normal.pop_back();
  }
  return normal;
}

/// Empty unless the resource activates LVM volumes that only one node may use.
std::string exclusive_volume(const Definition& resource) {
  const std::string volume = resource.parameter("lvname");
  return resource.is_script("LVM-activate") &&
                 cib::is_one_of(resource.parameter("vg_access_mode"), {"system_id", "tagging"})
             ? formatted("volume group {}{}", resource.parameter("vgname"),
                         volume.empty() ? "" : " (" + volume + ")")
             : "";
}

/// The PostgreSQL agents' directory, or that of a unit of Debian, such as postgresql@15-main.
std::string postgresql_directory(const Definition& resource) {
  constexpr std::string_view kPrefix = "postgresql@";
  if (std::string unit = unit_of(resource); unit.starts_with(kPrefix) && unit.contains('-')) {
    unit[unit.find('-')] = '/';
    return formatted("{}/{}", distributions::kPostgresqlData, unit.substr(kPrefix.size()));
  }
  return resource.agent.standard == "ocf" &&
                 cib::is_one_of(resource.agent.type, {"pgsql", "pgsqlms", "postgresql"})
             ? normal_path(resource.parameter("pgdata"))
             : "";
}

/// The distribution's units that would start the same service as the script.
Strings units_of_script(const Definition& resource) {
  return resource.agent.standard != "ocf"
             ? Strings()
             : cib::units_of(resource.settings, resource.element,
                             resource.base ? resource.base : resource.element);
}

/// The thing by which the agent recognizes its service, such as "unit apache2". Empty if unknown.
std::string managed_object(const Definition& resource) {
  static constexpr auto kIdentities =
      std::to_array<std::pair<const char*, const char*>>({{"Filesystem", "directory"},
                                                          {"VirtualDomain", "config"},
                                                          {"apache", "configfile"},
                                                          {"drbd", "drbd_resource"},
                                                          {"mariadb", "pid"},
                                                          {"mysql", "pid"},
                                                          {"nginx", "configfile"},
                                                          {"pgsql", "pgdata"},
                                                          {"pgsqlms", "pgdata"},
                                                          {"postgresql", "pgdata"},
                                                          {"redis", "config"},
                                                          {"symlink", "link"}});
  if (const std::string directory = postgresql_directory(resource); !directory.empty()) {
    return "data directory " + directory;
  }
  if (const std::string unit = unit_of(resource); !unit.empty()) {
    return "unit " + unit;
  }
  if (const std::string address = address_of(resource); !address.empty()) {
    return "address " + address;
  }
  if (const std::string volume = exclusive_volume(resource); !volume.empty()) {
    return volume;
  }
  for (const auto& [type, name] : kIdentities) {
    if (resource.is_script(type)) {
      const std::string value = normal_path(resource.parameter(name));
      const auto has_default = [&](const distributions::UnitOfAgent& known) {
        return known.agent == type && std::ranges::contains(known.values, value);
      };
      const bool is_default =
          value.empty() || std::ranges::any_of(distributions::kUnitsOfAgents, has_default);
      return is_default ? formatted("{} (default {})", type, name)
                        : formatted("{} ({} {})", type, name, value);
    }
  }
  return {};
}

struct SharedObject {
  Strings managers;
  bool is_enabled_address = true;  ///< shared_addresses() reports such an object.
};

std::map<std::string, SharedObject> shared_objects(const std::vector<Definition>& resources) {
  std::map<std::string, SharedObject> objects;
  for (const Definition& resource : resources) {
    if (const std::string name = managed_object(resource); !name.empty()) {
      SharedObject& object = objects[name];
      object.managers.push_back(id_of(resource.element));
      object.is_enabled_address = object.is_enabled_address &&
                                  address_parameter(resource.agent) != nullptr &&
                                  !resource.is_disabled();
    }
  }
  for (const Definition& script : resources) {
    for (const std::string& unit : units_of_script(script)) {
      if (const auto found = objects.find("unit " + unit); found != objects.end()) {
        found->second.managers.push_back(id_of(script.element));
      }
    }
  }
  std::erase_if(objects, [](const auto& each) { return each.second.managers.size() < 2; });
  return objects;
}

/// The probe of each finds the other's service, so the cluster stops it where it must not run.
std::string shared_object_text(const std::string& name, const SharedObject& object) {
  return formatted(
      "resources {} manage the same {}. The cluster stops the service of one for the other, "
      "even if that is disabled. Keep only one of them",
      quoted_list(object.managers), name);
}

/// The node cannot stay in the cluster without these.
bool is_vital(const Definition& resource) {
  return cib::is_one_of(unit_of(resource),
                        {"corosync", "corosync-qdevice", "mainstayd", "pacemaker", "sbd", "dbus",
                         "network", "networking", "NetworkManager", "systemd-networkd"}) ||
         (resource.is_script("Filesystem") &&
          cib::is_one_of(
              normal_path(resource.parameter("directory")),
              {"/", "/dev", "/etc", "/proc", "/run", "/sys", "/usr", "/var", "/var/lib"}));
}

/// The script sets the role and the durability of a replicated server once, after its own start.
bool has_supervisor(const Definition& resource) {
  const std::string binary = resource.parameter("binary");
  return resource.settings.is_in_promotable_clone(resource.element) &&
         (binary.empty() || binary.ends_with("safe") || binary.ends_with("safe_mysqld"));
}

void find_resource_hazards(Strings& found, const Definition& resource) {
  if (is_vital(resource)) {
    found.push_back(
        formatted("resource '{}' manages the {}, which the cluster itself requires. A node on "
                  "which the resource stops can be fenced. Leave it to the operating system",
                  id_of(resource.element), managed_object(resource)));
  }
  const auto is_clone = [](pugi::xml_node each) {
    return each.name() == std::string_view("clone");
  };
  if (const pugi::xml_node parent = resource.element.parent();
      !exclusive_volume(resource).empty() && (is_clone(parent) || is_clone(parent.parent()))) {
    found.push_back(
        formatted("resource '{}' is cloned, but only one node may activate its {}. Remove the "
                  "clone, or use vg_access_mode=lvmlockd",
                  id_of(resource.element), exclusive_volume(resource)));
  }
  if ((resource.is_script("mariadb") || resource.is_script("mysql")) && has_supervisor(resource)) {
    found.push_back(
        formatted("resource '{0}' starts its server with mysqld_safe, which restarts a crashed "
                  "server without the agent's replication settings. A failover can then lose "
                  "committed transactions. Give the path of the server itself, as in: mainstay "
                  "resource update {0} binary=/usr/sbin/mariadbd",
                  id_of(resource.element)));
  }
}

void check_timeout(Strings& found, const std::string& owner, std::string_view name,
                   const std::string& value) {
  const Duration timeout = cib::parse_duration(value).value_or(Duration{0});
  if (timeout > Duration{0} && timeout < std::chrono::seconds(1)) {
    found.push_back(
        formatted("{} has {}={}, which is less than a second, so a healthy action can time out. "
                  "Give the timeout in seconds, such as 30s",
                  owner, name, value));
  }
}

void find_short_timeouts(Strings& found, const cib::Document& cib,
                         const std::vector<Definition>& resources) {
  for (const Definition& resource : resources) {
    for (const pugi::xml_node holder : {resource.element, resource.base}) {
      for (const pugi::xml_node operation : holder.child("operations").children("op")) {
        check_timeout(found, formatted("operation '{}'", id_of(operation)), "timeout",
                      operation.attribute("timeout").value());
      }
    }
    if (resource.agent.standard == "stonith") {
      for (const char* name : {"pcmk_reboot_timeout", "pcmk_off_timeout", "pcmk_on_timeout"}) {
        check_timeout(found, formatted("fence device '{}'", id_of(resource.element)), name,
                      resource.parameter(name));
      }
    }
  }
  for (const pugi::xml_node set : section(cib, "op_defaults").children("meta_attributes")) {
    check_timeout(found, "op_defaults", "timeout",
                  set.find_child_by_attribute("name", "timeout").attribute("value").value());
  }
  check_timeout(found, "crm_config", "stonith-timeout",
                formatted("{}ms", cib::Settings(cib).cluster().fencing_timeout.count()));
}

/// A node that has lost quorum keeps its resources, and fences the others.
void check_quorum_policy(Strings& found, const cib::Document& cib,
                         const std::vector<Definition>& resources) {
  const cib::Settings settings(cib);
  if (!settings.cluster().ignores_quorum()) {
    return;
  }
  const auto unfences = [](const Definition& resource) {
    return cib::value_in(resource.settings.meta(resource.element), "provides") == "unfencing" ||
           resource.parameter("provides") == "unfencing";
  };
  const bool powers_off =
      settings.cluster().fencing_enabled && settings.cluster().fencing_action == "off";
  if (std::ranges::any_of(resources, unfences) ||
      (cluster_node_names(cib).size() > 2 && !powers_off)) {
    found.emplace_back(
        "no-quorum-policy=ignore can make a resource active on two nodes (split brain) in a "
        "cluster with fabric fencing or with more than two nodes. Remove it with: mainstay "
        "property unset no-quorum-policy");
  }
}

void find_fence_addresses(Strings& found, const std::vector<Definition>& resources) {
  std::map<std::string, std::string> devices;
  for (const Definition& resource : resources) {
    if (resource.agent.standard == "stonith") {
      for (const char* name : {"ip", "ipaddr"}) {
        devices[canonical_address(resource.parameter(name))] = id_of(resource.element);
      }
    }
  }
  devices.erase("");
  for (const Definition& resource : resources) {
    if (const auto device = devices.find(address_of(resource)); device != devices.end()) {
      found.push_back(formatted(
          "resource '{}' has {}, the address of fence device '{}', so fencing can fail. Give the "
          "resource an unused address",
          id_of(resource.element), device->first, device->second));
    }
  }
}

/// The cluster takes the success of these actions for a fencing.
void find_false_fencing(Strings& found, const Definition& resource) {
  for (const char* name : {"pcmk_reboot_action", "pcmk_off_action"}) {
    if (const std::string action = resource.parameter(name);
        resource.agent.standard == "stonith" &&
        cib::is_one_of(action, {"list", "list-status", "metadata", "monitor", "on", "status",
                                "validate-all"})) {
      found.push_back(
          formatted("fence device '{}' has {}={}, so it reports a fencing although the "
                    "node keeps running. Remove that parameter",
                    id_of(resource.element), name, action));
    }
  }
}

/// The cycle of fence_sbd waits for the node's watchdog, and that of a heuristic fences nothing.
void find_unverified_fencing(Strings& found, const Definition& device) {
  if (device.agent.standard == "stonith" &&
      equal_ignoring_case(device.parameter("method"), "cycle") &&
      !cib::is_one_of(device.agent.type, {"fence_heuristics_ping", "fence_sbd"})) {
    found.push_back(
        formatted("fence device '{}' has method=cycle, so it can report a fencing before the node "
                  "is off. Use method=onoff",
                  id_of(device.element)));
  }
}

/// The machine that a BMC controls. Empty for other devices, which select it by the target.
std::string machine_of(const Definition& device) {
  const std::string& type = device.agent.type;
  const std::string address = device.parameter(device.parameter("ip").empty() ? "ipaddr" : "ip");
  const bool is_bmc = cib::is_one_of(type, {"fence_idrac", "fence_imm", "fence_ipmilan",
                                            "fence_ipmilanplus", "fence_redfish"}) ||
                      type.starts_with("fence_ilo");
  return !is_bmc || address.empty() || device.is_disabled()
             ? ""
             : formatted("{} {} {} {}", address, device.parameter("ipport"),
                         device.parameter("target"), device.parameter("systems_uri"));
}

void find_shared_machines(Strings& found, const std::vector<Definition>& resources) {
  std::map<std::string, const Definition*> first_of_machine;
  for (const Definition& device : resources) {
    const std::string machine = machine_of(device);
    const std::string targets = device.parameter("pcmk_host_list");
    if (machine.empty() || targets.empty()) {
      continue;
    }
    const Definition& first = *first_of_machine.try_emplace(machine, &device).first->second;
    if (first.parameter("pcmk_host_list") != targets) {
      found.push_back(
          formatted("fence devices '{}' and '{}' control the same machine for different nodes, "
                    "so one of them powers off the wrong node. Correct its address",
                    id_of(first.element), id_of(device.element)));
    }
  }
}

/// One of the names of a block device. Empty for other sources of a mount.
std::string block_device(const std::string& source) {
  static constexpr auto kAliases =
      std::to_array<std::pair<std::string_view, const char*>>({{"/dev/disk/by-label/", "LABEL="},
                                                               {"/dev/disk/by-uuid/", "UUID="},
                                                               {"--label", "LABEL="},
                                                               {"--uuid", "UUID="},
                                                               {"-L", "LABEL="},
                                                               {"-U", "UUID="},
                                                               {"LABEL=", "LABEL="},
                                                               {"UUID=", "UUID="}});
  const std::string name = normal_path(source);
  for (const auto& [prefix, tag] : kAliases) {
    if (name.starts_with(prefix)) {
      return tag + std::string(trimmed(std::string_view(name).substr(prefix.size())));
    }
  }
  const std::filesystem::path path(name);
  const std::string group = path.parent_path().filename();
  if (path.parent_path().parent_path() == "/dev" && group != "mapper" && group != "md") {
    const auto escaped = [](const std::string& part) {
      return part | std::views::split('-') | std::views::join_with(std::string_view("--")) |
             std::ranges::to<std::string>();
    };
    return formatted("/dev/mapper/{}-{}", escaped(group), escaped(path.filename()));
  }
  return name.starts_with("/dev/") ? name : "";
}

/// Nothing keeps two resources on the same node. The subvolumes of Btrfs share a device on purpose.
void find_shared_devices(Strings& found, const std::vector<Definition>& resources) {
  std::map<std::string, const Definition*> first_of_device;
  for (const Definition& mount : resources) {
    const std::string device =
        mount.is_script("Filesystem") ? block_device(mount.parameter("device")) : "";
    if (device.empty() || cib::is_one_of(mount.parameter("fstype"),
                                         {"btrfs", "cvfs", "gfs2", "iso9660", "none", "ocfs2"})) {
      continue;
    }
    const Definition& first = *first_of_device.try_emplace(device, &mount).first->second;
    if (managed_object(first) != managed_object(mount)) {
      found.push_back(
          formatted("resources '{}' and '{}' mount the same device {}, which two nodes would "
                    "corrupt. Correct the device, or use a bind mount",
                    id_of(first.element), id_of(mount.element), device));
    }
  }
}

/// In a pair, the node that uses the device for the wrong target powers itself off.
void find_machines_with_two_nodes(Strings& found, const cib::Document& cib,
                                  const std::vector<Definition>& resources) {
  const Strings nodes = cluster_node_names(cib);
  for (const Definition& device : resources) {
    std::string targets = machine_of(device).empty() ? "" : device.parameter("pcmk_host_list");
    std::ranges::replace_if(
        targets, [](char each) { return each == ',' || each == ';'; }, ' ');
    const auto is_node = [&](const auto& word) {
      return std::ranges::contains(nodes, std::string_view(word));
    };
    if (nodes.size() > 2 && std::ranges::count_if(targets | std::views::split(' '), is_node) > 1) {
      found.push_back(
          formatted("fence device '{}' controls one machine but lists several nodes, so it reports "
                    "a fencing although its target keeps running. Create a device for each node",
                    id_of(device.element)));
    }
  }
}

struct Findings {
  std::map<std::string, SharedObject> shared;
  Strings dangers = {};
  Strings others = {};
};

Findings findings_in(const cib::Document& cib) {
  const cib::Settings settings(cib);
  const std::vector<Definition> resources = definitions_of(settings);
  Findings found{shared_objects(resources)};
  for (const Definition& resource : resources) {
    find_resource_hazards(found.dangers, resource);
    find_false_fencing(found.dangers, resource);
    find_unverified_fencing(found.dangers, resource);
  }
  find_shared_machines(found.dangers, resources);
  find_shared_devices(found.dangers, resources);
  find_machines_with_two_nodes(found.dangers, cib, resources);
  find_fence_addresses(found.dangers, resources);
  find_short_timeouts(found.dangers, cib, resources);
  check_quorum_policy(found.dangers, cib, resources);
  found.others = promotion_hazards(cib);
  for (const std::string& count : excessive_counts(cib)) {
    found.others.push_back(formatted(
        "a count is too high, so commands refuse to set or push it: {}. Use a smaller value",
        count));
  }
  return found;
}

Strings without_known(Strings found, const Strings& known) {
  const std::set<std::string> old(known.begin(), known.end());
  std::erase_if(found, [&old](const std::string& each) { return old.contains(each); });
  return found;
}

}  // namespace

Strings hazards(const cib::Document& cib) {
  const Findings found = findings_in(cib);
  Strings all;
  for (const auto& [name, object] : found.shared) {
    if (!object.is_enabled_address) {
      all.push_back(shared_object_text(name, object));
    }
  }
  all.append_range(found.dangers);
  all.append_range(found.others);
  return all;
}

/// The removal of one of three managers is no new danger.
NewHazards new_hazards(const cib::Document& before, const cib::Document& after) {
  const Findings found = findings_in(after);
  if (found.shared.empty() && found.dangers.empty() && found.others.empty()) {
    return {};
  }
  Findings old = findings_in(before);
  NewHazards added{without_known(found.dangers, old.dangers),
                   without_known(found.others, old.others)};
  for (const auto& [name, object] : found.shared) {
    if (object.managers.size() > old.shared[name].managers.size()) {
      added.dangers.push_back(shared_object_text(name, object));
    }
  }
  return added;
}

std::set<NodeDependency> virtual_addresses(const cib::Document& cib) {
  std::set<NodeDependency> addresses;
  const cib::Settings settings(cib);
  for (const Definition& resource : definitions_of(settings)) {
    if (const std::string address = address_of(resource); !address.empty()) {
      addresses.insert({id_of(resource.element), address, resource.is_disabled()});
    }
  }
  return addresses;
}

std::set<NodeDependency> alert_agents(const cib::Document& cib) {
  std::set<NodeDependency> paths;
  for (const pugi::xml_node alert : section(cib, "alerts").children("alert")) {
    paths.insert({id_of(alert), alert.attribute("path").value()});
  }
  return paths;
}

}  // namespace mainstay::cib_edit
