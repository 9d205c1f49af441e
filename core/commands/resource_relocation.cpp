// SPDX-License-Identifier: Apache-2.0
// `resource move`, `restart` and `delete`: changes that wait for the cluster in between.
#include <algorithm>
#include <optional>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/bans.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/clones.h"
#include "core/cib_edit/operations.h"
#include "core/cib_edit/procedure_marks.h"
#include "core/cib_edit/resources.h"
#include "core/client/held_signals.h"
#include "core/client/holds.h"
#include "core/client/invocation.h"
#include "core/client/planned.h"
#include "core/commands/groups.h"
#include "core/forecast/moves.h"
#include "core/forecast/places.h"
#include "core/forecast/side_effects.h"
#include "core/procedures/observation.h"
#include "core/procedures/replica_check.h"
#include "core/report/plan/what_if.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

using forecast::Move;

constexpr Duration kRelocationTimeout = std::chrono::minutes(5);
/// An idle cluster may still promote an instance after its next monitor.
constexpr Duration kPromotionGrace = std::chrono::seconds(30);

Result<Strings> active_nodes(const CibAccess& access, const std::string& resource,
                             bool promoted = false) {
  const auto snapshot = access.load();
  return snapshot ? forecast::active_nodes(snapshot->cib, snapshot->now, resource, promoted)
                  : snapshot.error();
}

/// Waits until nothing is left to do; then it is where it was to go. `failure` begins the error.
Result<Strings> await_arrival(const CibAccess& access, const Move& move, Duration limit,
                              int interrupt, const std::string& failure) {
  print_notice("Waiting for the cluster to apply configuration changes...");
  const auto settled = access.await_idle(limit, interrupt);
  auto active = settled ? active_nodes(access, move.resource, move.promoted) : settled.error();
  if (!active) {
    return within(failure, active.error());
  }
  return move.has_arrived(*active)
             ? active
             : fail(Errc::conflict, formatted("{}: it {}{}{}", failure,
                                              forecast::whereabouts_text(*active, move.promoted),
                                              settled->empty() ? "" : "; ", *settled));
}

/// Waits until the resource has as many working instances as in `before`, also in its promoted
/// role.
Status await_instances(const Invocation& invocation, const Snapshot& before, const std::string& id,
                       Duration limit) {
  const pugi::xml_node outer = cib_edit::outermost(cib_edit::find_resource(before.cib, id));
  if (cib::is_one_of(outer.name(), {"primitive", "group"})) {
    return Done{};
  }
  const auto state = scheduler::read_cluster_state(before.cib.root(), before.now);
  if (!state) {
    return state.error();
  }
  auto expected = forecast::count_instances(*state);
  std::erase_if(expected, [&](const auto& entry) {
    return cib_edit::outermost(cib_edit::find_resource(before.cib, entry.first.resource)) != outer;
  });
  return ClusterWatch(invocation, limit)
      .until_complete(
          [&](const Observation& now) -> std::string {
            const auto working = forecast::count_instances(now.state);
            for (const auto& [service, count] : expected) {
              if (working.contains(service) && working.at(service) < count) {
                return formatted("only {} of {} instances of {} are {}", working.at(service), count,
                                 service.resource,
                                 service.is_promoted_role ? "promoted" : "running");
              }
            }
            return "";
          },
          kPromotionGrace);
}

Result<Move> wanted_move(const Invocation& invocation, const Snapshot& at, bool is_foreseen) {
  const Strings& args = invocation.args;
  if (args.empty() || args.size() > 2) {
    return fail(Errc::invalid_input, "must specify a resource to move, and optionally a node");
  }
  auto move = forecast::plan_move(
      at.cib, at.now, {args[0], args.size() == 2 ? args[1] : "", invocation.has("promoted")});
  // The forecast ignores the records, so that a broken replica is named as the cause of a refusal.
  const cib::Change acceptance =
      forecast::acceptance_of_loss(at.cib, forecast::broken_replicas(at));
  std::optional<cib::Document> assumed;
  if (!acceptance.empty() && !assumed.emplace(at.cib).apply(acceptance, {}, at.now.utc)) {
    assumed.reset();
  }
  const Status foreseen =
      move && is_foreseen
          ? forecast::foresee(assumed ? *assumed : at.cib, at.now, *move, invocation.has("strict"))
          : Done{};
  return foreseen ? move : foreseen.error();
}

/// Errors: without --force, the move would promote a broken replica.
Result<CibChange> safe_constraint(const Invocation& invocation, const Snapshot& at,
                                  const Move& move) {
  auto change = forecast::constraint_for(at.cib, move);
  if (!change) {
    return change;
  }
  cib::Change with_loss = forecast::acceptance_of_loss(at.cib, forecast::broken_replicas(at));
  with_loss.append_range(change->edits);
  change->warnings.append_range(forecast::switchover_losses(change->edits, at));
  const Status accepted = forecast::accept_if_forced(
      *change, at.cib, forecast::promoted_by(with_loss, at), invocation.force);
  return accepted ? change
                  : within(formatted("Unable to move resource '{}' (nothing was changed)",
                                     move.resource),
                           accepted.error());
}

/// The state from which a move is planned.
Result<Snapshot> load_with_checked_replicas(const Invocation& invocation, Duration limit) {
  ClusterWatch watch(invocation, limit);
  const Status checked =
      is_only_planned(invocation) || invocation.force ? Done{} : check_replicas(invocation, watch);
  return checked ? invocation.cib().load() : checked.error();
}

/// `is_foreseen`: the move is refused if the resource would not arrive or would not stay.
int run_move(const Invocation& invocation, bool is_foreseen) {
  const CibAccess access = invocation.cib();
  if (access.is_file()) {
    return print_error(
        fail(Errc::unsupported, "Specified option '-f' is not supported in this command"));
  }
  const Duration limit = wait_timeout(invocation).value_or(kRelocationTimeout);
  auto snapshot = access.load();
  if (snapshot && has_details(*snapshot)) {
    snapshot = load_with_checked_replicas(invocation, limit);
  }
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  const HeldSignals signals;
  const RunningProcedure running(invocation, cib_edit::procedure::kMove);
  Result<Move> move = Error{};
  const AgreedChange constrained = apply_as_agreed(invocation, *snapshot, [&](const Snapshot& at) {
    move = wanted_move(invocation, at, is_foreseen);
    return move ? safe_constraint(invocation, at, *move) : move.error();
  });
  if (constrained.exit_code) {
    return *constrained.exit_code;
  }
  std::ranges::for_each(constrained.change.warnings, print_warning);
  const std::string name = "resource '" + move->resource + "'";
  print_notice("Location constraint to move " + name + " has been created");
  const auto arrived = await_arrival(access, *move, limit, signals.fd(), "Unable to move " + name);
  // Whatever happened: everything else is worth less.
  const auto removed = access.change(
      [&](const Snapshot& at) { return forecast::without_constraint(at.cib, *move); });
  if (!removed) {
    return print_error(Error{removed.error().code,
                             formatted("cannot remove the temporary constraint that moves resource "
                                       "'{0}': {1}. Remove it with: mainstay resource clear {0}",
                                       move->resource, removed.error().context)});
  }
  print_notice("Location constraint created to move " + name + " has been removed");
  const auto stayed =
      arrived ? await_arrival(access, *move, limit, signals.fd(),
                              name + " was moved but did not stay after the constraint was removed")
              : arrived;
  if (!stayed) {
    return print_error(stayed.error());
  }
  print_notice(name + " " + forecast::whereabouts_text(*stayed, move->promoted));
  const Status complete =
      move->promoted ? await_instances(invocation, *snapshot, move->resource, limit) : Done{};
  return complete ? kDone : print_error(complete.error());
}

int move_resource(const Invocation& invocation) {
  return run_move(invocation, !invocation.force);
}

/// The targets of `relocate`, for all resources or the named ones.
Result<std::map<std::string, std::string>> places_to_go(const Invocation& invocation) {
  const auto snapshot = invocation.cib().load();
  const auto state = snapshot ? scheduler::read_cluster_state(snapshot->cib.root(), local_now())
                              : Result<model::ClusterState>(snapshot.error());
  if (!state) {
    return state.error();
  }
  Strings wanted;
  for (const std::string& id : invocation.args) {
    const pugi::xml_node resource = cib_edit::find_resource(snapshot->cib, id);
    if (!resource) {
      return cib_edit::no_such_resource(id);
    }
    wanted.push_back(cib_edit::id_of(cib_edit::outermost(resource)));
  }
  auto places = forecast::better_places(snapshot->cib, *state);
  std::erase_if(places, [&](const auto& place) {
    return !wanted.empty() && !std::ranges::contains(wanted, place.first);
  });
  return places;
}

int show_relocation(const Invocation& invocation) {
  const auto places = places_to_go(invocation);
  if (!places) {
    return print_error(places.error());
  }
  for (const auto& [resource, node] : *places) {
    print(formatted("{} would move to {}\n", resource, node));
  }
  return kDone;
}

int relocate(const Invocation& invocation) {
  const auto places = places_to_go(invocation);
  if (!places) {
    return print_error(places.error());
  }
  int result = kDone;
  for (const auto& [resource, node] : *places) {
    Invocation move = invocation;
    move.args = {resource, node};
    move.options.erase("once");
    result = std::max(result, run_move(move, false));  // Some stay only after the others.
  }
  if (result == kDone) {
    record_once(invocation);
  }
  return result;
}

/// The changes that stop a resource temporarily and allow it again.
struct Pause {
  std::string id;
  std::string node;  ///< empty: everywhere
  cib_edit::PauseStates before;

  Result<CibChange> begin(const cib::Document& cib, const char* mark) const {
    return node.empty() ? cib_edit::pause_resources(cib, {id}, mark)
                        : cib_edit::pause_on(cib, id, node);
  }
  Result<CibChange> end(const cib::Document& cib) const {
    return node.empty() ? cib_edit::resume_resources(cib, before)
                        : cib_edit::resume_on(cib, id, node);
  }
  std::string way_back() const {
    return node.empty() ? "mainstay resource enable " + id
                        : formatted("mainstay resource clear {} {}", id, node);
  }
  bool is_among(const Strings& active) const {
    return node.empty() ? !active.empty() : std::ranges::contains(active, node);
  }
};

/// "ID [NODE]". What is in a clone can only be stopped with it, but on one node alone.
Result<Pause> pause_for(const Snapshot& snapshot, const Strings& args) {
  const pugi::xml_node named = cib_edit::find_resource(snapshot.cib, args[0]);
  if (!named) {
    return cib_edit::no_such_resource(args[0]);
  }
  const pugi::xml_node outer = cib_edit::outermost(named);
  const bool is_single = cib::is_one_of(outer.name(), {"primitive", "group"});
  const pugi::xml_node paused = is_single ? named : outer;
  Pause pause{cib_edit::id_of(paused), args.size() == 2 ? args[1] : "",
              cib_edit::pause_states_of(snapshot.cib, paused)};
  const auto active = forecast::active_nodes(snapshot.cib, snapshot.now, pause.id);
  if (!active) {
    return active.error();
  }
  if (!pause.is_among(*active)) {
    return fail(Errc::conflict,
                formatted("{} is not running {} and so cannot be restarted", pause.id,
                          pause.node.empty() ? "anywhere" : "on " + pause.node));
  }
  pause.node = is_single ? "" : pause.node;  // a ban would move it
  return pause;
}

/// Waits until nothing is left to do; then it runs, or does not.
Status await_change(const CibAccess& access, const Pause& pause, bool runs, Duration limit,
                    int interrupt) {
  const auto settled = access.await_idle(limit, interrupt);
  const auto active = settled ? active_nodes(access, pause.id) : Result<Strings>(settled.error());
  if (!active) {
    return active.error();
  }
  return pause.is_among(*active) == runs
             ? Status(Done{})
             : fail(Errc::conflict, formatted("'{}' {}. Check 'mainstay status' for the cause",
                                              pause.id, forecast::whereabouts_text(*active)));
}

/// The agents choose a new primary after a restart, which no simulation can predict.
void warn_of_broken_replicas(CibChange& change, const Snapshot& at, const std::string& id) {
  auto broken = forecast::broken_replicas(at);
  std::erase_if(broken, [&id](const auto& replica) {
    return replica.clone != id || replica.is_barred() || replica.allows_data_loss;
  });
  if (!broken.empty()) {
    change.warnings.push_back("the restart may promote " + forecast::replicas_text(broken) +
                              ", which can lose acknowledged writes");
  }
}

int restart_resource(const Invocation& invocation) {
  const CibAccess access = invocation.cib();
  if (invocation.args.empty() || invocation.args.size() > 2 || access.is_file()) {
    return access.is_file()
               ? print_error(fail(Errc::unsupported,
                                  "Specified option '-f' is not supported in this command"))
               : print_usage_error(
                     "'resource restart' requires a resource ID and accepts an optional node");
  }
  const auto snapshot = access.load();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  const HeldSignals signals;
  const Duration limit = wait_timeout(invocation).value_or(kRelocationTimeout);
  const RunningProcedure running(invocation, cib_edit::procedure::kRestart);
  Result<Pause> pause = Error{};
  const AgreedChange paused = apply_as_agreed(invocation, *snapshot, [&](const Snapshot& at) {
    pause = pause_for(at, invocation.args);
    auto change = pause ? pause->begin(at.cib, running.mark_in(at.cib)) : pause.error();
    if (change && pause->node.empty()) {
      warn_of_broken_replicas(*change, at, pause->id);
    } else if (change) {
      const Strings losses = forecast::switchover_losses(change->edits, at);
      change->warnings.append_range(losses);
      if (!losses.empty() && !invocation.force && !is_only_planned(invocation)) {
        change = fail(Errc::conflict,
                      formatted("nothing was restarted: {}. Restart the resource without naming a "
                                "node, or use --force",
                                losses.front()));
      }
    }
    if (change && is_only_planned(invocation)) {
      change->warnings.push_back("the plan shows the first half of the restart. Resource '" +
                                 pause->id +
                                 "' and the resources that stop with it then start again");
    }
    return change;
  });
  if (paused.exit_code) {
    return *paused.exit_code;
  }
  std::ranges::for_each(paused.change.warnings, print_warning);
  const Status stopped = await_change(access, *pause, false, limit, signals.fd());
  const auto freed = access.change([&](const Snapshot& at) { return pause->end(at.cib); });
  if (!freed) {
    return print_error(Error{
        freed.error().code,
        formatted(
            "cannot re-enable resource '{}' after stopping it: {}. To allow it to start, run: {}",
            pause->id, freed.error().context, pause->way_back())});
  }
  Status started = stopped ? await_change(access, *pause, true, limit, signals.fd()) : stopped;
  started = started ? await_instances(invocation, *snapshot, pause->id, limit) : started;
  if (!started) {
    return print_error(within("cannot restart resource '" + pause->id + "'", started.error()));
  }
  print_notice(pause->id + " successfully restarted");
  return kDone;
}

/// Those of the resources that are active on any node.
Result<Strings> active_among(const Snapshot& at, const Strings& ids) {
  const auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
  if (!state) {
    return state.error();
  }
  Strings active = ids;
  std::erase_if(active, [&](const std::string& id) {
    return forecast::active_nodes(at.cib, *state, id, false).empty();
  });
  return active;
}

/// Disables the resources and waits until they have stopped. Returns the exit code. The conditions
/// of the command line are about the deletion, and the disabling is the change that they guard.
int stop_first(const Invocation& invocation, const Snapshot& read, const Strings& active,
               const RunningProcedure& running) {
  const CibAccess access = invocation.cib();
  std::optional<int> end;
  const auto disabled = access.change(read, [&](const Snapshot& at) -> Result<CibChange> {
    const auto deletion = cib_edit::delete_resources(at.cib, invocation.args);
    end = deletion ? look_before(invocation, at, *deletion) : print_error(deletion.error());
    return end ? fail(Errc::conflict, "the resource was not deleted")
               : cib_edit::pause_resources(at.cib, active, running.mark_in(at.cib));
  });
  if (!disabled) {
    return end ? *end : print_error(disabled.error());
  }
  std::ranges::for_each(disabled->warnings, print_warning);
  print_notice("Attempting to stop: " + join(active, ", ") + "...");
  const auto settled = access.await_idle(wait_timeout(invocation).value_or(kRelocationTimeout));
  const auto snapshot = access.load();
  const Strings left = snapshot ? active_among(*snapshot, active).value_or(active) : active;
  return settled && left.empty()
             ? kDone
             : print_error(fail(Errc::conflict,
                                "Unable to stop: " + join(left.empty() ? active : left, ", ") +
                                    " before deleting (re-run with --force to force deletion)"));
}

int delete_resource(const Invocation& invocation) {
  if (invocation.args.empty()) {
    return print_usage_error("must specify a resource to delete");
  }
  const CibAccess access = invocation.cib();
  auto snapshot = access.load();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  const bool skips_stop = access.is_file() || is_only_planned(invocation) ||
                          invocation.has("no-stop") ||
                          (invocation.force && !invocation.has("future"));
  const auto active = skips_stop ? Strings() : active_among(*snapshot, invocation.args);
  if (!active) {
    return print_error(active.error());
  }
  Invocation deletion = invocation;
  std::optional<RunningProcedure> running;
  if (!active->empty()) {
    running.emplace(invocation, cib_edit::procedure::kDelete);
    if (const int code = stop_first(invocation, *snapshot, *active, *running); code != kDone) {
      return code;
    }
    deletion = without_conditions(invocation);  // This command makes the following changes itself.
    snapshot = access.load();
  }
  const auto build = [&](const Snapshot& at) {
    return cib_edit::delete_resources(at.cib, invocation.args);
  };
  return snapshot ? execute(deletion, *snapshot, build) : print_error(snapshot.error());
}

constexpr std::array kMoveOptions = {
    kPromotedOnly,
    OptionSpec{
        "--strict",
        "Refuse the move if removing the temporary constraint would cause any further action",
        OptionSpec::Kind::flag},
    OptionSpec{"--autodelete", "Accepted for compatibility with pcs; has no effect",
               OptionSpec::Kind::flag}};

Result<CommandResult> clear_relocations(const Snapshot& at, const CommandArgs& /*asked*/) {
  CibChange change;
  for (const pugi::xml_node each :
       cib_edit::section(at.cib, "constraints").children("rsc_location")) {
    if (cib_edit::id_of(each).starts_with("pcs-relocate-")) {
      cib_edit::remove_element(change.edits, each);
      change.messages.push_back("Removing constraint " + cib_edit::id_of(each));
    }
  }
  return CommandResult(change);
}

Result<CommandResult> accept_loss(const Snapshot& at, const CommandArgs& request) {
  if (request.args.size() != 2) {
    return fail(Errc::invalid_input, "'resource accept-loss' requires a resource ID and a node");
  }
  auto change = forecast::accept_loss(at, request.args[0], request.args[1]);
  return change ? Result<CommandResult>(std::move(*change)) : change.error();
}

constexpr auto kRelocateCommands = command_table({
    {.names = "show,dry-run",
     .text = "Show which resources would move, and to which nodes",
     .args = "[ID]…",
     .example = "mainstay resource relocate show",
     .run = remote(show_relocation)},
    {.names = "run",
     .text = "Move resources to their preferred nodes, one at a time\n"
             "Without ID, all resources are considered.",
     .args = "[ID]…",
     .example = "mainstay resource relocate run\n"
                "mainstay resource relocate run Web",
     .run = remote(relocate),
     .can_wait = true},
    {.names = "clear",
     .text = "Remove the constraints that 'pcs resource relocate run' left behind",
     .example = "mainstay resource relocate clear",
     .run = clear_relocations},
});

constexpr auto kResourceRelocationCommands = command_table({
    with_heading(
        "Create, update and delete",
        {.names = "delete,remove",
         .text = "Stop and delete resources\n"
                 "References to the resources, such as constraints and tags, are also removed. "
                 "With --force, "
                 "the command does not wait for the resources to stop before it deletes them.",
         .args = "ID [ID]…",
         .example = "mainstay resource delete Web",
         .run = remote_with_dry_run(delete_resource),
         .options = kDeleteOptions,
         .can_wait = true}),
    with_heading("Restart and move",
                 {.names = "restart",
                  .text = "Stop a resource and start it again\n"
                          "For a clone, NODE restarts only the instance on that node. Resources "
                          "that are ordered after this one also restart.",
                  .args = "ID [NODE]",
                  .example = "mainstay resource restart Web\n"
                             "mainstay resource restart db-clone node2",
                  .run = remote_with_dry_run(restart_resource),
                  .can_wait = true}),
    {.names = "move",
     .text = "Move a resource to another node without leaving a constraint\n"
             "The command creates a temporary location constraint, waits for the move and removes "
             "the constraint. Without NODE, the cluster chooses the node. The move is refused if a "
             "simulation shows that the resource would not move or would move back, or that it "
             "would promote a broken replica; --force skips "
             "these checks.",
     .args = "ID [NODE]",
     .example = "mainstay resource move Web node2\n"
                "mainstay resource move db-clone node2 --promoted",
     .run = remote_with_dry_run(move_resource),
     .options = kMoveOptions,
     .can_wait = true},
    {.names = "accept-loss",
     .text =
         "Allow the promotion of a replica that lacks acknowledged data\n"
         "The cluster promotes only a replica that was fit while the primary last worked. If "
         "that primary is lost for good, this command lets NODE replace it. The writes that NODE "
         "has missed are lost.",
     .args = "ID NODE",
     .example = "mainstay resource accept-loss db-clone node2",
     .run = accept_loss,
     .can_wait = true},
    {.names = "relocate",
     .text = "Move resources to their preferred nodes, ignoring stickiness",
     .commands = kRelocateCommands},
});

}  // namespace

CommandList resource_relocation_commands() {
  return kResourceRelocationCommands;
}

}  // namespace mainstay::cli
