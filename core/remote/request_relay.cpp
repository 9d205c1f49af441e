// SPDX-License-Identifier: Apache-2.0
#include "core/remote/request_relay.h"

#include <algorithm>

#include "core/ipc/audited_command.h"

namespace mainstay::remote {
namespace {

/// Whether it does no harm if the cluster receives the request twice.
bool may_repeat(const ipc::Request& request) {
  if (const auto* set = std::get_if<ipc::ChangeAttribute>(&request)) {
    return !set->update.value.value_or("").starts_with("value+");
  }
  if (const auto* change = std::get_if<ipc::ChangeCib>(&request)) {
    return !change->once.empty();
  }
  return !std::holds_alternative<ipc::ReplaceCib>(request) &&
         !std::holds_alternative<ipc::FenceNode>(request) &&
         !std::holds_alternative<ipc::ConfirmFenced>(request);
}

}  // namespace

void RequestRelay::add(std::uint64_t id, const ipc::Request& request, const std::string& command,
                       TimePoint now) {
  std::string frame =
      controller::link::to_frame(controller::link::Relay{id, ipc::encode(request, command)});
  if (frame.size() > controller::link::kMaxFromRemote) {
    outputs_.answer(id, {.error = fail(Errc::limit_exceeded,
                                       "the request exceeds the limit of 1 MiB for remote nodes. "
                                       "Run the command on a cluster node")});
    return;
  }
  pending_[id] = {std::move(frame), may_repeat(request), now + kSessionTimeout};
}

void RequestRelay::withdraw(std::uint64_t id) {
  const auto found = pending_.find(id);
  if (found == pending_.end() || found->second.is_queued) {
    return;
  }
  const std::uint64_t link = found->second.link;
  pending_.erase(found);
  if (link != 0) {
    outputs_.send(link, controller::link::to_frame(controller::link::Relay{id, {}}));
  }
}

bool RequestRelay::take_back(std::uint64_t id) {
  if (const Pending& request = pending_.at(id); request.link != 0 && !request.is_repeatable) {
    return false;
  }
  withdraw(id);
  return true;
}

bool RequestRelay::queue(std::uint64_t id, TimePoint now) {
  Pending& request = pending_.at(id);
  // Clients that wait without a limit could otherwise keep it out of the window forever.
  if (!request.is_repeatable || queued_ >= kMaxQueued || pending_.size() - queued_ > kWindow) {
    return false;
  }
  request.is_queued = true;
  ++queued_;
  request.deadline = now + kOutageTimeout;
  return true;
}

void RequestRelay::take_reply(std::uint64_t id, const std::string& body) {
  if (pending_.contains(id)) {
    const Result<ipc::Reply> reply = ipc::decode_reply(body);
    reply ? finish(id, *reply) : finish(id, {.error = reply.error()});
  }
}

void RequestRelay::finish(std::uint64_t id, const ipc::Reply& reply) {
  if (!pending_.extract(id).mapped().is_queued) {
    outputs_.answer(id, reply);
    return;
  }
  --queued_;
  if (reply.error) {
    outputs_.lose(*reply.error);
  }
}

void RequestRelay::advance(std::uint64_t link, TimePoint now) {
  std::size_t place = 0;
  for (auto next = pending_.begin(); next != pending_.end();) {
    const std::uint64_t id = next->first;
    Pending& request = (next++)->second;
    const bool is_interrupted = request.link != 0 && request.link != link;
    if (is_interrupted) {
      request.link = 0;
      request.deadline = std::max(request.deadline, now + kSessionTimeout);
    }
    if (is_interrupted && !request.is_repeatable) {
      finish(id, {.error = fail(Errc::unavailable,
                                "the connection to the cluster was lost, so the result of "
                                "the request is unknown. Check it before you try again")});
    } else if (link == 0 && request.deadline <= now) {
      finish(id, {.error = not_connected()});
    } else if (place++ < kWindow && std::exchange(request.link, link) != link) {
      outputs_.send(link, request.frame);
    }
  }
}

Error RequestRelay::not_connected() {
  return fail(
      Errc::unavailable,
      "no cluster is connected to this remote node. Run 'mainstay status' on a cluster node");
}

}  // namespace mainstay::remote
