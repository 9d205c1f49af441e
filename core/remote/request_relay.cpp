// SPDX-License-Identifier: Apache-2.0
#include "core/remote/request_relay.h"

#include "core/controller/wire/link_protocol.h"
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
  if (const auto found = pending_.extract(id); found && found.mapped().link != 0) {
    outputs_.send(found.mapped().link, controller::link::to_frame(controller::link::Relay{id, {}}));
  }
}

void RequestRelay::take_reply(std::uint64_t id, const std::string& body) {
  if (pending_.erase(id) > 0) {
    const Result<ipc::Reply> reply = ipc::decode_reply(body);
    reply ? outputs_.answer(id, *reply) : outputs_.answer(id, {.error = reply.error()});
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
      request.deadline = now + kSessionTimeout;
    }
    if (is_interrupted && !request.is_repeatable) {
      pending_.erase(id);
      outputs_.answer(id, {.error = fail(Errc::unavailable,
                                         "the connection to the cluster was lost, so the result of "
                                         "the request is unknown. Check it before you try again")});
    } else if (link == 0 && request.deadline <= now) {
      pending_.erase(id);
      outputs_.answer(id, {.error = not_connected()});
    } else if (place++ < controller::link::kWindow && std::exchange(request.link, link) != link) {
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
