// SPDX-License-Identifier: Apache-2.0
// `mainstay stonith update-scsi-devices`: changes the disks of a fabric fence device.
//
// When the parameters of such a device change, the scheduler unfences all nodes again and restarts
// the resources that require unfencing. This command unfences the nodes itself, and records the new
// parameters wherever the scheduler compares them, so that nothing restarts.
#include <optional>
#include <set>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/history.h"
#include "core/cib/node_state.h"
#include "core/cib/query.h"
#include "core/cib/settings.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/assignments.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/resources.h"
#include "core/client/held_signals.h"
#include "core/client/invocation.h"
#include "core/client/planned.h"
#include "core/commands/groups.h"
#include "core/fencing/fencing_config.h"
#include "core/forecast/places.h"

namespace mainstay::cli {
namespace {

constexpr Duration kProbeTimeout{120'000};
constexpr const char* kParameters = "instance_attributes";
constexpr const char* kUnfencedWith = "#digests-all";
/// This spelling of is-managed=false shows that the command is in progress.
constexpr const char* kInProgress = "n";

std::string is_managed_of(const cib::Document& cib, const std::string& device) {
  return cib::value_in(
      cib::Settings(cib).values_of(cib_edit::find_resource(cib, device), "meta_attributes"),
      "is-managed");
}

std::string disks_of(const cib::Document& cib, const std::string& device) {
  return cib_edit::parameter_of(cib, cib_edit::find_resource(cib, device), "devices");
}

/// `args`: "ID set PATH…", or "ID [add PATH…] [remove PATH…]".
Result<std::string> requested_disks(const cib::Document& cib, const Strings& args) {
  const auto is_verb = [](const std::string& word) {
    return cib::is_one_of(word, {"set", "add", "delete", "remove"});
  };
  if (args.size() < 3 || !cib_edit::is_device(cib_edit::find_resource(cib, args[0])) ||
      !is_verb(args[1])) {
    return usage_error(
        "'stonith update-scsi-devices' requires the ID of a fence device, followed by 'set', 'add' "
        "or 'remove' and at least one path");
  }
  std::set<std::string> disks;
  const std::string present = args[1] == "set" ? "" : disks_of(cib, args[0]);
  for (std::string_view rest = present; !rest.empty();) {
    disks.emplace(take_until(rest, ','));
  }
  bool adds = true;
  for (auto word = args.begin() + 1; word != args.end(); ++word) {
    if (is_verb(*word)) {
      adds = *word == "set" || *word == "add";
    } else if (adds) {
      disks.insert(*word);
    } else if (disks.erase(*word) == 0) {
      return fail(Errc::not_found,
                  formatted("fence device '{}' does not have the disk '{}'", args[0], *word));
    }
  }
  if (disks.empty()) {
    return fail(Errc::invalid_input,
                formatted("cannot remove all disks of fence device '{}'", args[0]));
  }
  return join(Strings(disks.begin(), disks.end()), ",");
}

CibChange set_disks(const cib::Document& cib, const std::string& device, const std::string& disks) {
  CibChange change;
  cib_edit::FreshIds ids(cib);
  cib_edit::assign_values(change, ids, cib_edit::find_resource(cib, device), kParameters,
                          device + "-" + kParameters, {{"devices", disks}});
  return change;
}

/// The nodes that have access to the disks. The others are unfenced when they join.
Strings unfenced_nodes(const cib::Document& cib) {
  Strings nodes;
  for (const pugi::xml_node state : cib.root().child("status").children("node_state")) {
    const std::string name = state.attribute("uname").value();
    if (!cib::is_offline(state) && cib::transient_attribute(cib, name, kUnfencedWith)) {
      nodes.push_back(name);
    }
  }
  return nodes;
}

/// Each node then counts as unfenced with both the present and the new parameters.
Status announce(const CibAccess& access, const Snapshot& at, const CibChange& change) {
  cib::Document after = at.cib;
  if (Status applied = after.apply(change.edits, {}, wall_now()); !applied) {
    return applied;
  }
  for (const std::string& node : unfenced_nodes(at.cib)) {
    auto config = fencing::read_fencing_config(after, node, at.now);
    if (!config) {
      return config.error();
    }
    const std::string both = cib::transient_attribute(at.cib, node, kUnfencedWith).value_or("") +
                             config->unfenced_attributes[kUnfencedWith];
    if (Status done = access.set_attribute(node, {.name = kUnfencedWith, .value = both}); !done) {
      return done;
    }
  }
  return Done{};
}

/// Excludes other commands until release(). An unmanaged device can still fence.
Result<CibChange> claim(const cib::Document& cib, const std::string& device) {
  return cib_edit::set_meta(cib, {device}, {{"is-managed", kInProgress}});
}

/// Sets the disks, and has the device probed. The probe of an unmanaged resource adopts the
/// configured parameters. The device must be claimed already, because the announcements of two
/// commands would overwrite each other.
Result<CibChange> adopt_disks(const CibAccess& access, const Snapshot& at,
                              const std::string& device, const std::string& disks) {
  CibChange change = set_disks(at.cib, device, disks);
  const auto active = forecast::active_nodes(at.cib, at.now, device);
  const auto unmanage = claim(at.cib, device);  // An administrator may have changed is-managed.
  if (!active || !unmanage) {
    return active ? unmanage.error() : active.error();
  }
  if (const Status announced = announce(access, at, change); !announced) {
    return announced.error();
  }
  change.edits.insert(change.edits.end(), unmanage->edits.begin(), unmanage->edits.end());
  for (const std::string& node : *active) {
    change.edits.push_back(cib::history_removal(node, device));
  }
  return change;
}

/// Continues after a failure, because each node requires the disks in order to fence the others.
Status unfence_nodes(const CibAccess& access) {
  const auto at = access.load();
  if (!at) {
    return at.error();
  }
  Status result = Done{};
  for (const std::string& node : unfenced_nodes(at->cib)) {
    if (const Status done = access.fence({node, "on", CibAccess::kClient}); !done) {
      result = within("cannot unfence " + node, done.error());
    }
  }
  return result;
}

/// If a node cannot use the new disks, the device gets its former ones back.
Status replace_disks(const CibAccess& access, const std::string& device, const std::string& former,
                     const std::string& disks) {
  const auto adopted =
      access.change([&](const Snapshot& at) { return adopt_disks(access, at, device, disks); });
  if (!adopted) {
    return adopted.error();
  }
  const Status unfenced = unfence_nodes(access);
  if (unfenced) {
    return Done{};
  }
  static_cast<void>(access.await_idle(kProbeTimeout));  // A later probe must see the former disks.
  const auto restored =
      access.change([&](const Snapshot& at) { return adopt_disks(access, at, device, former); });
  const Status usable = restored ? unfence_nodes(access) : restored.error();
  return Error{unfenced.error().code,
               unfenced.error().context + (usable ? ". The device keeps its former disks"
                                                  : ". Restoring the former disks also failed: " +
                                                        usable.error().context)};
}

/// Restores is-managed, unless an administrator has set it meanwhile.
Status release(const CibAccess& access, const std::string& device, const std::string& is_managed,
               int interrupt) {
  const auto probed = access.await_idle(kProbeTimeout, interrupt);
  if (!probed) {
    return probed.error();
  }
  const auto released = access.change([&](const Snapshot& at) {
    return is_managed_of(at.cib, device) == kInProgress
               ? cib_edit::set_meta(at.cib, {device}, {{"is-managed", is_managed}})
               : CibChange{};
  });
  return released ? Status(Done{}) : released.error();
}

int update_disks(const Invocation& invocation) {
  const CibAccess access = invocation.cib();
  const HeldSignals signals;
  std::string former_disks;
  std::string new_disks;
  std::string was_managed;
  std::optional<int> end;
  const auto changed = access.change([&](const Snapshot& at) -> Result<CibChange> {
    const auto disks = requested_disks(at.cib, invocation.args);
    if (!disks) {
      return disks.error();
    }
    const std::string& device = invocation.args[0];
    former_disks = disks_of(at.cib, device);
    new_disks = *disks;
    was_managed = is_managed_of(at.cib, device);
    if (was_managed == kInProgress) {
      return fail(Errc::conflict,
                  formatted("another command is changing the disks of '{0}'. If that command was "
                            "interrupted, run 'mainstay resource manage {0}' and try again",
                            device));
    }
    const CibChange change = set_disks(at.cib, device, *disks);
    if (end = look_before(invocation, at, change); end) {
      return fail(Errc::conflict, "the change was not applied");
    }
    return access.is_file() ? change : claim(at.cib, device);
  });
  if (!changed) {
    return end ? *end : print_error(changed.error());
  }
  if (access.is_file()) {
    return kDone;
  }
  const std::string& device = invocation.args[0];
  const Status replaced = replace_disks(access, device, former_disks, new_disks);
  const Status released = release(access, device, was_managed, signals.fd());
  if (!released) {
    print_error(fail(Errc::unavailable,
                     formatted("fence device '{0}' is still unmanaged: {1}. When the cluster is "
                               "idle, run 'mainstay resource manage {0}'",
                               device, released.error().context)));
  }
  if (!replaced || !released) {
    return replaced ? kFailed : print_error(replaced.error());
  }
  record_once(invocation);
  return kDone;
}

constexpr auto kCommands = command_table({with_heading(
    "SCSI fencing",
    {"update-scsi-devices",
     "Change the disks of fence_scsi or fence_mpath without restarting resources\n"
     "The command unfences the online nodes with the new disks. If that fails on a node, the "
     "device keeps its former disks. An offline node is unfenced when it joins.",
     "ID set PATH…\n"
     "ID [add PATH…] [remove PATH…]",
     "mainstay stonith update-scsi-devices scsi-fence add /dev/disk/by-id/scsi-data2",
     remote(update_disks), kOfReached})});

}  // namespace

CommandList stonith_disk_commands() {
  return kCommands;
}

}  // namespace mainstay::cli
