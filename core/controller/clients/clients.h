// SPDX-License-Identifier: Apache-2.0
// Requests of local clients that wait for something: for this node to have joined, to come back in
// the order, to be on disk here and elsewhere, or for the cluster to be idle. Each is answered
// once.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/controller/context/event.h"
#include "core/controller/storage/configuration_storage.h"

namespace mainstay::controller {

class Clients {
 public:
  static constexpr std::size_t kMax = 256;

  explicit Clients(Context& node) : node_(node) {}

  /// Whether the request may proceed now. Otherwise it is refused, or held until release_held():
  /// what is acknowledged must last, so requests wait while it is open whose state is the
  /// cluster's.
  template <class Request>
  bool accept(const Request& event) {
    if (!has_room(event.request)) {
      return false;
    }
    if (!node_.synced()) {
      waiting_[event.request] = {.stage = Stage::held};
      held_.emplace_back(event.request, event);
    }
    return node_.synced();
  }
  /// Refuses an accepted request unless `allowed` is a success. Returns that.
  bool permit(std::uint64_t request, const Status& allowed);
  /// In the order in which they came; none until this node is synced.
  std::vector<Event> release_held();

  bool is_waiting(std::uint64_t request) const { return waiting_.contains(request); }
  bool is_held(std::uint64_t request) const {
    return is_waiting(request) && waiting_.at(request).stage == Stage::held;
  }

  /// Sent through the order.
  void sent(std::uint64_t request) { waiting_[request] = {.stage = Stage::ordered}; }
  /// Came back and was applied; nothing has to be stored for it.
  void done(std::uint64_t request, std::string detail = {});
  void refused(std::uint64_t request, const Error& error);
  /// Came back and is part of the current configuration: answer_stored() answers it.
  void await_storage(std::uint64_t request);
  /// Waits for a report of idleness at the current position or later.
  void await_idle(std::uint64_t request);
  void forget(std::uint64_t request);

  /// Answers the changes that `storage` has decided, and with a warning those past their deadline.
  void answer_stored(const ConfigurationStorage& storage);
  void answer_idle();
  /// The order is lost: what was sent may or may not have happened.
  void lost(const std::string& why);
  void refuse_held(const std::string& why);
  /// Both of these.
  void refuse_all(const std::string& why);

  void check(Invariants& invariants) const;

 private:
  enum class Stage { held, ordered, applied, idle };
  struct Waiting {
    Stage stage = Stage::ordered;
    std::uint64_t position = 0;
    cib::Version version{};
    TimePoint deadline{};
  };

  bool has_room(std::uint64_t request);

  Context& node_;
  std::map<std::uint64_t, Waiting> waiting_;
  std::vector<std::pair<std::uint64_t, Event>> held_;
  std::optional<TimePoint> armed_;  ///< Timer::answer_deadline
};

}  // namespace mainstay::controller
