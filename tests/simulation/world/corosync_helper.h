// SPDX-License-Identifier: Apache-2.0
// mainstay-corosync: the product's relay, on a link to the simulated corosync.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "core/membership/relay.h"
#include "tests/simulation/world/cpg_client.h"
#include "tests/simulation/world/helper.h"

namespace mainstay::simulation {

class CorosyncHelper final : public Helper {
 public:
  CorosyncHelper(Place place, Listener listener);
  CorosyncHelper(const CorosyncHelper&) = delete;
  CorosyncHelper& operator=(const CorosyncHelper&) = delete;
  ~CorosyncHelper() override;

 private:
  void receive(const std::string& bytes) override;
  void on_death() override;

  void connect();
  void turn_soon();
  void turn();
  void follow(const Status& status);
  void send_frame(const membership::Frame& frame);

  std::unique_ptr<CpgClient> link_;
  std::optional<membership::Relay> relay_;
  std::string unread_;  ///< from the daemon
  bool is_turn_due_ = false;
  std::optional<TimePoint> wakes_at_;
};

}  // namespace mainstay::simulation
