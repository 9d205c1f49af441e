// SPDX-License-Identifier: Apache-2.0
#include "plugins/drbd/kernel.h"

#include <linux/genetlink.h>
#include <linux/netlink.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <map>

#include "core/base/unique_fd.h"
#include "plugins/shared/partial/socket.h"

namespace mainstay::drbd {
namespace {

constexpr std::uint32_t kVersionOfDrbd84 = 1;

/// Only a process with CAP_NET_ADMIN can send to this socket in place of the kernel.
class GenericSocket {
 public:
  int descriptor() const { return socket_.get(); }

  bool send(const std::string& request) const {
    return ::send(descriptor(), request.data(), request.size(), 0) == std::ssize(request);
  }

  /// The messages of one datagram, valid until the next call. Nothing after an error in errno.
  std::optional<std::vector<Message>> receive() {
    const ssize_t size = ::recv(descriptor(), buffer_.data(), buffer_.size(), 0);
    if (size < 0) {
      return std::nullopt;
    }
    return split_datagram({buffer_.data(), static_cast<std::size_t>(size)});
  }

  /// Empty after an error or a timeout.
  std::vector<Message> await(const agent::ActionContext& context) {
    return partial::await(context, descriptor(), POLLIN)
               ? receive().value_or(std::vector<Message>())
               : std::vector<Message>();
  }

  std::optional<Family> find_family(const agent::ActionContext& context) {
    // The request would load the module, without the parameters that the script passes.
    if (::access("/proc/drbd", F_OK) != 0 || !send(family_request())) {
      return std::nullopt;
    }
    const std::vector<Message> reply = await(context);
    return !reply.empty() && reply.front().type == GENL_ID_CTRL
               ? parse_family(reply.front().payload)
               : std::nullopt;
  }

 private:
  UniqueFd socket_{::socket(AF_NETLINK, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, NETLINK_GENERIC)};
  std::array<char, 8192> buffer_{};  // The kernel's limit for events, and for dumps to this buffer.
};

class ResourceWatch final : public agent::Watch {
 public:
  ResourceWatch(std::string resource, const agent::Watcher& watcher)
      : resource_(std::move(resource)), watcher_(watcher) {}

  bool subscribe(const agent::ActionContext& context) {
    const auto family = socket_.find_family(context);
    if (!family || ::setsockopt(socket_.descriptor(), SOL_NETLINK, NETLINK_ADD_MEMBERSHIP,
                                &family->event_group, sizeof family->event_group) != 0) {
      return false;
    }
    listening_ = watcher_.listen(socket_.descriptor(), [this] { receive(); });
    return static_cast<bool>(*listening_);
  }

 private:
  /// The host calls this again if more events are queued.
  void receive() {
    const auto messages = socket_.receive();
    if (!messages) {
      if (errno == ENOBUFS) {  // The kernel has dropped events.
        states_.clear();
        watcher_.changed();
      }
      return;
    }
    for (const Message& message : *messages) {
      const auto event = parse_state(message.payload);
      if (event && event->resource == resource_ && record(*event)) {
        watcher_.changed();
      }
    }
  }

  /// Returns false if the event repeats the last state of its object.
  bool record(const ObjectState& event) {
    if (event.state.empty()) {
      states_.erase(event.object);
      return true;
    }
    return std::exchange(states_[event.object], event.state) != event.state;
  }

  std::string resource_;
  agent::Watcher watcher_;
  GenericSocket socket_;
  std::map<std::string, std::string> states_;
  std::unique_ptr<agent::Listening> listening_;  // Destroyed first: it uses the other members.
};

}  // namespace

std::vector<ObjectState> read_objects(const agent::ActionContext& context,
                                      const std::string& resource) {
  GenericSocket socket;
  const auto family = socket.find_family(context);
  if (!family || family->version != kVersionOfDrbd84 || !socket.send(state_request(*family))) {
    return {};
  }
  std::vector<ObjectState> objects;
  for (auto reply = socket.await(context); !reply.empty(); reply = socket.await(context)) {
    for (const Message& message : reply) {
      if (message.type != family->id) {
        return is_successful_end(message) ? objects : std::vector<ObjectState>();
      }
      if (auto object = parse_state(message.payload); object && object->resource == resource) {
        objects.push_back(std::move(*object));
      }
    }
  }
  return {};
}

agent::WatchStart watch_resource(const agent::ActionContext& context, const std::string& resource,
                                 const agent::Watcher& watcher) {
  auto watch = std::make_unique<ResourceWatch>(resource, watcher);
  if (!watch->subscribe(context)) {
    return {.failure = "cannot subscribe to the events of DRBD"};
  }
  return {.watch = std::move(watch)};
}

}  // namespace mainstay::drbd
