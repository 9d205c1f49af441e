// SPDX-License-Identifier: Apache-2.0
// Requests of local clients that wait for something: for this node to have joined, to come back in
// the order, to be on disk here and elsewhere, or for the cluster to be idle. Each is
// answered once. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/error.h"
#include "core/cib/document.h"
#include "core/controller/durability.h"
#include "core/controller/effect.h"
#include "core/controller/event.h"

namespace mainstay::controller {

class Clients {
 public:
  static constexpr std::size_t kMax = 256;

  bool full() const { return waiting_.size() >= kMax; }
  std::size_t size() const { return waiting_.size(); }

  /// Came before this node had joined: kept until release() gives it back.
  void hold(std::uint64_t request, Event event) {
    waiting_[request] = {.stage = Stage::held};
    held_.emplace_back(request, std::move(event));
  }
  /// In the order in which they came.
  std::vector<Event> release();
  std::vector<Effect> refuse_held(const std::string& why);

  /// Sent through the order.
  void sent(std::uint64_t request) { waiting_[request] = {.stage = Stage::ordered}; }
  /// Waits for a report of idleness at `position` or later.
  void await_idle(std::uint64_t request, std::uint64_t position) {
    waiting_[request] = {.stage = Stage::idle, .position = position};
  }
  void forget(std::uint64_t request);

  /// Came back and was applied; nothing has to be stored for it.
  std::vector<Effect> done(std::uint64_t request, std::string detail = {});
  /// Came back and is part of the configuration `version`: answer_stored() answers it.
  void await_storage(std::uint64_t request, const cib::Version& version, TimePoint deadline);
  /// Answers the changes that `assess` has decided, and with a warning those past their deadline.
  std::vector<Effect> answer_stored(const std::function<Durability(const cib::Version&)>& assess,
                                    TimePoint now);
  /// The earliest deadline of the changes that wait for storage.
  std::optional<TimePoint> next_deadline() const;
  std::vector<Effect> refused(std::uint64_t request, const Error& error);
  std::vector<Effect> idle(std::uint64_t position, const std::string& detail);
  /// The order is lost: what was sent may or may not have happened.
  std::vector<Effect> lost(const std::string& why);

 private:
  enum class Stage { held, ordered, applied, idle };
  struct Waiting {
    Stage stage = Stage::ordered;
    std::uint64_t position = 0;
    cib::Version version{};
    TimePoint deadline{};
  };

  std::map<std::uint64_t, Waiting> waiting_;
  std::vector<std::pair<std::uint64_t, Event>> held_;
};

}  // namespace mainstay::controller
