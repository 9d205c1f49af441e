// SPDX-License-Identifier: Apache-2.0
// The clients of a resource's record, and the check that no durable write is lost.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "core/ipc/protocol.h"
#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

class Node;
struct World;

class RecordWriter {
 public:
  explicit RecordWriter(World& world) : world_(world) {}

  /// The command is `record ID VALUE [--takeover] [--version=TEXT] [--user=NAME]`.
  void run(Node& node, const Args& words, const Options& options,
           const std::function<void(const ipc::Reply&)>& on_reply);

  /// With the setting `records`, all nodes write rising numbers until stop().
  void start();
  void stop() { is_stopped_ = true; }
  /// Requires that the repaired cluster accepts one more write.
  void check_last_write();

 private:
  void repeat();
  void write_number(Node& node);
  void on_durable(std::uint64_t replaced, std::uint64_t written);
  bool may_erase() const;

  World& world_;
  bool is_stopped_ = false;
  std::uint64_t last_number_ = 0;
  std::map<std::uint64_t, std::uint64_t> durable_;  ///< each number, with the one that it replaced
};

}  // namespace mainstay::simulation
