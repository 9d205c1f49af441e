// SPDX-License-Identifier: Apache-2.0
#include "core/controller/clients/fencing_requests.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/cib/query.h"
#include "core/fencing/choice.h"
#include "core/fencing/fencing_config.h"

namespace mainstay::controller {
namespace {

constexpr std::size_t kMaxOperations = 1'000;
constexpr std::size_t kMaxHostName = 255;

/// The name goes into a line of the agent's input.
bool is_host_name(const std::string& name) {
  return !name.empty() && name.size() <= kMaxHostName &&
         std::ranges::all_of(name, [](char c) { return c > ' ' && c < '\x7f'; });
}

}  // namespace

void FencingRequests::answer(const std::string& target, const std::optional<Error>& error) {
  const auto waiting = waiting_.find(target);
  if (waiting == waiting_.end()) {
    return;
  }
  for (const std::uint64_t request : std::exchange(waiting->second, {})) {
    if (error) {
      clients_.refused(request, *error);
    } else {
      clients_.done(request);
    }
  }
  waiting_.erase(waiting);
}

Status FencingRequests::can_fence(const std::string& target) const {
  if (!cib::lists_node(node_.cib(), target) && !node_.remotes().is_remote(target)) {
    return fail(Errc::not_found, "the cluster has no node named " + target);
  }
  return Done{};
}

Status FencingRequests::can_accept(const RequestFencing& event) const {
  const bool is_other_host = event.allows_any_host && is_host_name(event.target);
  if (Status known = is_other_host ? Done{} : can_fence(event.target); !known) {
    return known;
  }
  const auto running = node_.fencings().running().find(event.target);
  if (running != node_.fencings().running().end() && event.action == "on" &&
      running->second.action != "on") {
    return fail(
        Errc::conflict,
        event.target + " is being fenced. Try again when the fencing operation has completed");
  }
  if (node_.fencings().running().size() >= kMaxOperations) {
    return fail(Errc::limit_exceeded,
                "too many fencing operations are in progress. Check 'mainstay stonith history' and "
                "try again when some have completed");
  }
  return Done{};
}

void FencingRequests::on(RequestFencing event) {
  if (!clients_.accept(event)) {
    return;
  }
  event.target = fencing::listed_name(node_.cib(), event.target);
  for (const auto& [name, definition] : node_.remotes().definitions()) {
    if (fencing::is_same_node(name, event.target) && !can_fence(event.target)) {
      event.target = name;
    }
  }
  if (!clients_.permit(event.request, cib::may_fence(node_.cib(), event.target, event.user)) ||
      !clients_.permit(event.request, can_accept(event))) {
    return;
  }
  await(event.request, event.target);
  node_.send(FenceRequested{.id = formatted("{}/fence/{}", node_.session(), ++requests_),
                            .target = event.target,
                            .action = event.action,
                            .client = event.client,
                            .origin = node_.self().name,
                            .timing = event.timing});
}

void FencingRequests::on(const ConfirmFencing& event) {
  if (!clients_.accept(event) ||
      !clients_.permit(event.request, cib::may_fence(node_.cib(), event.target, event.user)) ||
      !clients_.permit(event.request, can_fence(event.target))) {
    return;
  }
  const auto is_target = [&](const model::Node& host) {
    return node_.name_of(host.id) == event.target;
  };
  if (std::ranges::any_of(node_.view().hosts, is_target)) {
    clients_.permit(
        event.request,
        fail(Errc::conflict, event.target + " is still a corosync member, so it cannot be "
                                            "confirmed as fenced. Power off the node first"));
    return;
  }
  await(event.request, event.target);
  node_.send(FenceEnded{.id = {},
                        .result = {.target = event.target,
                                   .action = "off",
                                   .client = event.client,
                                   .origin = node_.self().name,
                                   .delegate = fencing::kHuman,
                                   .succeeded = true,
                                   .reason = {},
                                   .ended = {}}});
}

void FencingRequests::on(const ForgetFencings& event) {
  if (!clients_.accept(event)) {
    return;
  }
  std::set<std::string> targets{event.target};
  if (event.target.empty()) {
    targets.clear();
    for (const fencing::PastFencing& past : node_.fencings().past()) {
      targets.insert(past.target);
    }
  }
  for (const std::string& target : targets) {
    if (!clients_.permit(event.request, cib::may_fence(node_.cib(), target, event.user))) {
      return;
    }
  }
  clients_.sent(event.request);
  node_.send(ForgetPast{event.request, event.target});
}

void FencingRequests::await(std::uint64_t request, const std::string& target) {
  clients_.sent(request);
  waiting_[target].insert(request);
}

}  // namespace mainstay::controller
