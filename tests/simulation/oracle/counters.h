// SPDX-License-Identifier: Apache-2.0
// Counts events for the expectations of written scenarios. README.md lists the events.
#pragma once

#include <map>
#include <string>

#include "core/base/time.h"
#include "core/controller/context/effect.h"
#include "tests/simulation/world/event_loop.h"

namespace mainstay::simulation {

/// Whether the shell pattern matches the event, or its first fields. Colons separate the fields.
bool matches_fields(const std::string& pattern, const std::string& event);

class Counters {
 public:
  /// Generated scenarios have no expectations, and save the time.
  Counters(const EventLoop& loop, bool is_enabled) : loop_(loop), is_enabled_(is_enabled) {}

  void add(const std::string& event);
  void on_effect(const std::string& node, const controller::Effect& effect);
  void clear() { counts_.clear(); }
  const std::map<std::string, std::size_t>& all() const { return counts_; }
  std::size_t count(const std::string& pattern) const;

  /// Call it for a fault or a command, whose first message may follow later.
  void on_activity() { last_activity_ = loop_.now(); }
  /// The time since the last fault, command, or message other than a heartbeat.
  Duration quiet_time() const { return loop_.now() - last_activity_; }

 private:
  const EventLoop& loop_;
  bool is_enabled_;
  std::map<std::string, std::size_t> counts_;
  TimePoint last_activity_;
};

}  // namespace mainstay::simulation
