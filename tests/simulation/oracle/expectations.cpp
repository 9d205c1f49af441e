// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/oracle/expectations.h"

#include <fnmatch.h>

#include <algorithm>
#include <map>

#include "core/cib/history.h"

namespace mainstay::simulation {
namespace {

constexpr Duration kAwaitTimeout = std::chrono::seconds(120);
constexpr Duration kSettledAfter = std::chrono::seconds(1);

struct Query {
  World& world;
  const Node& node;
  Args args;  ///< The words after the kind of the expectation.

  std::string text(std::ptrdiff_t first = 0) const {
    return join({args.begin() + first, args.end()}, " ");
  }
};

struct Finding {
  bool holds = false;
  std::string found;
};

bool matches_pattern(const std::string& pattern, const std::string& text) {
  return ::fnmatch(pattern.c_str(), text.c_str(), 0) == 0;
}

Finding equal_words(const Args& found, const std::string& expected) {
  return {join(found, " ") == expected, join(found, " ")};
}

/// `range` is "N", "N..M" or "N..".
Finding in_range(std::size_t count, const std::string& range) {
  const std::size_t dots = range.find("..");
  const bool is_below_end =
      range.ends_with("..") ||
      count <= std::stoul(dots == std::string::npos ? range : range.substr(dots + 2));
  return {count >= std::stoul(range) && is_below_end, std::to_string(count)};
}

Finding check_services(const Query& query) {
  Args found;
  for (const auto& [resource, service] : query.node.services) {
    found.push_back(resource + (service.promoted ? "*" : ""));
  }
  return equal_words(found, query.text());
}

Finding check_actions(const Query& query) {
  Args found = query.world.oracle.journal(query.node.id);
  const auto are_probes = [](const auto& one, const auto& other) {
    return one == other && one == "probe";
  };
  found.erase(std::unique(found.begin(), found.end(), are_probes), found.end());
  return equal_words(found, query.text());
}

Finding check_places(const Query& query, const std::string& role) {
  Args found;
  for (const NodeId id : query.world.nodes_with(query.args[0], role)) {
    found.push_back(node_name(id));
  }
  return {matches_pattern(query.text(1), join(found, " ")), join(found, " ")};
}

Finding check_single(const Query& query) {
  const auto count = std::ranges::count_if(
      query.world.plans.configurations().back().primitives, [&](const auto& entry) {
        return entry.second.is_service && query.world.nodes_with(entry.first, "").size() == 1;
      });
  return in_range(static_cast<std::size_t>(count), query.args[0]);
}

Finding check_count(const Query& query) {
  return in_range(query.world.counters.count(query.args[0]), query.args[1]);
}

Finding check_reply(const Query& query) {
  const std::string& reply = query.world.administrator.last_reply();
  return {matches_pattern(formatted("{}*{}*", query.args[0], query.text(1)), reply), reply};
}

Options state_of(const Node& node) {
  const controller::Controller* controller = node.controller();
  const controller::ClusterInfo info =
      controller == nullptr ? controller::ClusterInfo{} : controller->info();
  const std::map<std::string, bool> flags = {
      {"up", node.is_up()},
      {"daemon", node.daemon != nullptr},
      {"requests", node.daemon != nullptr && node.daemon->has_open_requests()},
      {"armed", node.watchdog.is_armed()},
      {"connected", info.connected},
      {"synced", info.synced},
      {"quorate", info.view.quorate},
      {"idle", info.idle},
      {"stale", info.stale},
      {"restartable", info.may_restart},
      {"warnings", !info.notices.empty()},
      {"blocked", !info.blocked.empty()},
      {"upgraded", info.level == controller::kLevel},
      {"compacted", controller != nullptr && controller->cib().is_at_rest()}};
  Options state = {{"dc", info.dc},
                   {"level", std::to_string(info.level)},
                   {"members", std::to_string(info.view.members.size())}};
  for (const auto& [name, value] : flags) {
    state[name] = value ? "yes" : "no";
  }
  return state;
}

Finding check_state(const Query& query) {
  const Options state = state_of(query.node);
  for (std::string_view word : query.args) {
    const bool is_negated = word.starts_with('!');
    const std::string name(take_until(word, '=').substr(is_negated ? 1 : 0));
    const std::string expected(!word.empty() ? word : is_negated ? "no" : "yes");
    if (!state.contains(name)) {
      query.world.oracle.report("simulation", formatted("'{}' is not a state of a node", name));
      return {};
    }
    if (!matches_pattern(expected, state.at(name))) {
      return {false, formatted("{}={}", name, state.at(name))};
    }
  }
  return {.holds = true, .found = {}};
}

Finding check_settled(const Query& query) {
  World& world = query.world;
  const controller::ClusterInfo own = query.node.controller()->info();
  const std::size_t size =
      query.args.empty() ? world.corosync.nodelist().size() : std::stoul(query.args[0]);
  if (world.corosync.ring_of(query.node.id).empty() || own.view.members.size() != size) {
    return {false, "another membership"};
  }
  for (const model::Member& member : own.view.members) {
    const controller::Controller* other = world.node(member.id).controller();
    const controller::ClusterInfo info =
        other == nullptr ? controller::ClusterInfo{} : other->info();
    if (!info.synced || !info.idle || info.dc != own.dc ||
        other->cib().version() != query.node.controller()->cib().version()) {
      return {false, node_name(member.id) + " is busy"};
    }
  }
  return {world.counters.quiet_time() >= kSettledAfter, "recent messages"};
}

Finding check_text(const Query& query, bool is_expected) {
  const controller::Controller& controller = *query.node.controller();
  const std::string messages = join(controller.info().notices, "; ") +
                               join(controller.info().blocked, "; ") +
                               join(controller.info().waiting, "; ");
  const bool is_shown =
      (messages + controller.cib().compact_text()).find(query.text()) != std::string::npos;
  return {is_shown == is_expected, "the opposite: " + messages};
}

Finding check_history(const Query& query) {
  const controller::ClusterInfo info = query.node.controller()->info();
  Args entries;
  for (const fencing::PastFencing& past : info.past_fencings) {
    const std::string by = past.delegate == fencing::kHuman ? "confirmed" : past.delegate;
    entries.push_back(
        formatted("{}:{}:{}", past.target, past.action, past.succeeded ? "done:" + by : "failed"));
  }
  for (const fencing::Fencing& pending : info.fencings) {
    entries.push_back(formatted("{}:{}:pending", pending.target, pending.action));
  }
  const auto count = std::ranges::count_if(
      entries, [&](const std::string& entry) { return matches_fields(query.args[0], entry); });
  return {in_range(static_cast<std::size_t>(count), query.args[1]).holds, join(entries, " ")};
}

Finding check_attribute(const Query& query) {
  const controller::Controller& controller = *query.node.controller();
  const std::string& owner = query.args[0];
  const std::string& name = query.args[1];
  Args found;
  if (const auto value = cib::transient_attribute(controller.cib(), owner, name)) {
    found.push_back(*value);
  }
  controller::ClusterInfo info = controller.info();
  if (info.private_attributes[owner].contains(name)) {
    found.push_back("private:" + info.private_attributes[owner][name]);
  }
  if (info.dampened_attributes[owner].contains(name)) {
    found.push_back("dampened:" + info.dampened_attributes[owner][name]);
  }
  return {matches_pattern(query.text(2), join(found, " ")), join(found, " ")};
}

Finding check_record(const Query& query) {
  const model::RecordView view = query.node.controller()->record_view(query.args[0]);
  const std::string found =
      formatted("{} {}{}", view.value.empty() ? "-" : view.value,
                view.is_durable ? "durable" : "!durable", view.obstacle.empty() ? "" : " obstacle");
  return {found == query.text(1), found};
}

struct ExpectationKind {
  Finding (*check)(const Query&);
  std::size_t min_args = 0;
  bool reads_controller = false;
};

const std::map<std::string, ExpectationKind>& expectation_kinds() {
  static const std::map<std::string, ExpectationKind> kinds = {
      {"services", {check_services}},
      {"actions", {check_actions}},
      {"active", {[](const Query& query) { return check_places(query, ""); }, 1}},
      {"promoted", {[](const Query& query) { return check_places(query, "Promoted"); }, 1}},
      {"active-once", {check_single, 1}},
      {"count", {check_count, 2}},
      {"reply", {check_reply, 1}},
      {"state", {check_state, 1}},
      {"settled", {check_settled, 0, true}},
      {"shown", {[](const Query& query) { return check_text(query, true); }, 1, true}},
      {"hidden", {[](const Query& query) { return check_text(query, false); }, 1, true}},
      {"history", {check_history, 2, true}},
      {"record", {check_record, 3, true}},
      {"attribute", {check_attribute, 2, true}},
  };
  return kinds;
}

}  // namespace

void check_expectation(World& world, const Node& node, const Step& step) {
  const auto kind = expectation_kinds().find(step.args.size() > 1 ? step.args[1] : "");
  if (kind == expectation_kinds().end() || step.args.size() < 2 + kind->second.min_args) {
    world.oracle.report("simulation", formatted("'{}' is not a valid step", to_text(step)));
    return;
  }
  const Query query{world, node, {step.args.begin() + 2, step.args.end()}};
  const bool awaits = step.args[0] == "await";
  Finding finding;
  world.run_until(
      [&] {
        finding = kind->second.reads_controller && node.controller() == nullptr
                      ? Finding{false, "no daemon with a view"}
                      : kind->second.check(query);
        return finding.holds == awaits;
      },
      awaits && step.duration == Duration{0} ? kAwaitTimeout : step.duration);
  if (!finding.holds) {
    world.oracle.report("expectation", formatted("`{}` found '{}'", to_text(step), finding.found));
  }
  if (kind->first == "actions") {
    world.oracle.clear_journal(node.id);
  }
}

}  // namespace mainstay::simulation
