// SPDX-License-Identifier: Apache-2.0
#include "core/node/relayed_requests.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/format.h"
#include "core/ipc/audited_command.h"
#include "tests/support/manual_system.h"

namespace mainstay::node {
namespace {

using ::testing::ElementsAre;

/// Plays the role and the links.
class Relaying : public ::testing::Test, protected test::ManualSystem, Role, Links {
 protected:
  Relaying() { relayed_.add_link(1); }

  void relay(const std::string& body) {
    relayed_.receive({1, "far1", 7, body});
    loop.advance(Duration{0});
  }
  void set_attribute_of(const std::string& node) {
    relay(ipc::encode(ipc::ChangeAttribute{node, {"name", "value"}}, "command"));
  }

  std::vector<std::string> calls_;
  std::uint64_t last_id_ = 0;
  RelayedRequests relayed_{loop, *this, *this};

 private:
  void on_request(std::uint64_t id, ipc::Request&& request, const Peer& peer) override {
    last_id_ = id;
    calls_.push_back(formatted("{} sets {}", peer.user.privileged ? "root" : peer.user.name,
                               std::get<ipc::ChangeAttribute>(std::move(request)).node));
  }
  void on_client_gone(std::uint64_t /*id*/) override { calls_.emplace_back("gone"); }
  void send(std::uint64_t /*link*/, std::string_view /*frame*/) override {
    calls_.emplace_back("reply");
  }

  Status start() override { return Done{}; }
  bool owes_results() const override { return false; }
  std::vector<controller::Effect> decide(const controller::Event&, Now) override { return {}; }
  void perform(controller::Effect&) override {}
  void after_event() override {}
  bool is_in_contact() const override { return true; }
  bool may_restart() const override { return true; }
  bool needs_watchdog() const override { return true; }
  void check(Invariants&) override {}
  void on_shutdown() override {}
  void close(std::uint64_t) override {}
  void beat() override {}
};

TEST_F(Relaying, ARemoteNodeIsPrivilegedOnlyForItsOwnAttributes) {
  for (const char* node : {"", "far1", "node1"}) {
    set_attribute_of(node);
    relayed_.answer(last_id_, {});
  }
  EXPECT_THAT(calls_, ElementsAre("root sets far1", "reply", "root sets far1", "reply",
                                  "far1 sets node1", "reply"));
}

TEST_F(Relaying, AnInvalidRequestIsAnsweredWithoutTheRole) {
  relay("{");
  EXPECT_THAT(calls_, ElementsAre("reply"));
}

TEST_F(Relaying, TheEndOfALinkWithdrawsItsRequests) {
  set_attribute_of("");
  relayed_.remove_link(1);
  relayed_.answer(last_id_, {});
  set_attribute_of("");
  EXPECT_THAT(calls_, ElementsAre("root sets far1", "gone"));
}

}  // namespace
}  // namespace mainstay::node
