// SPDX-License-Identifier: Apache-2.0
// A daemon whose membership does what the simulated corosync never does.
#include "core/node/cluster_role.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/format.h"
#include "tests/support/manual_system.h"

namespace mainstay::node {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using namespace std::chrono_literals;

/// Everything around the daemon. No message is delivered.
struct Surroundings : membership::Membership,
                      OutgoingLinks,
                      Clients,
                      os::ServiceManager,
                      os::WatchdogDevice {
  Status join(membership::Listener& joined) override {
    listener = &joined;
    return Done{};
  }
  Status broadcast(std::string /*payload*/) override {
    return is_queue_full ? Status(fail(Errc::limit_exceeded, "full")) : Done{};
  }
  model::Node self() const override { return {1, "node1"}; }
  void answer(std::uint64_t id, ipc::Reply reply) override {
    replies.push_back(formatted("{}: {}", id, reply.error ? reply.error->context : "done"));
  }

  bool congested() const override { return false; }
  void leave() override {}
  void open(const controller::OpenLink&) override {}
  void send(std::uint64_t, std::string_view) override {}
  void close(std::uint64_t) override {}
  void beat() override {}
  void close() override {}
  void notify(const std::string&) override {}
  bool is_systemd() const override { return false; }
  std::optional<std::chrono::microseconds> timeout() const override { return std::nullopt; }
  Result<Opened> open(const std::string&, std::chrono::seconds) override { return Opened{}; }
  bool set_timeout(std::chrono::seconds) override { return true; }
  Status feed() override { return Done{}; }
  bool disarm() override { return true; }
  Error reset_machine() override { return fail(Errc::unsupported, "no machine"); }

  membership::Listener* listener = nullptr;
  bool is_queue_full = false;
  std::vector<std::string> replies;
};

class StartingDaemon : public ::testing::Test, protected test::ManualSystem {
 protected:
  StartingDaemon() { EXPECT_TRUE(node_.start(role_)); }

  Settings settings() const {
    Settings settings;
    settings.state_dir = settings.run_dir = directory;
    return settings;
  }
  void await_idle(std::uint64_t id) { role_.on_request(id, ipc::AwaitIdle{}, {}); }

  Surroundings around_;
  std::optional<int> exit_status_;
  Settings settings_ = settings();
  Node node_{{system(), around_, around_, around_, [this](int status) { exit_status_ = status; }},
             settings_,
             ClusterRole::kService};
  ClusterRole role_{node_, {.membership = around_, .links = around_, .process_id = "1"}, {}};
};

TEST_F(StartingDaemon, RefusesTheRequestsOfWaitingClientsIfThereIsNoMembershipInTime) {
  await_idle(1);
  await_idle(2);
  role_.on_client_gone(1);
  loop.advance(2s);
  EXPECT_THAT(around_.replies, IsEmpty());
  loop.advance(1s);
  await_idle(3);
  EXPECT_THAT(around_.replies, ElementsAre(HasSubstr("2: mainstayd on this node is waiting"),
                                           HasSubstr("3: mainstayd")));
}

TEST_F(StartingDaemon, HoldsALimitedNumberOfRequests) {
  for (std::uint64_t id = 1; id <= 257; ++id) {
    await_idle(id);
  }
  EXPECT_THAT(around_.replies, ElementsAre(HasSubstr("257: ")));
}

TEST_F(StartingDaemon, ExitsIfAMessageCannotBeSent) {
  around_.is_queue_full = true;
  const model::Node self = around_.self();
  around_.listener->on_view({.ring_seq = 1,
                             .quorate = true,
                             .hosts = {self},
                             .members = {{self, 1}},
                             .configured = {self}});
  loop.advance(0s);
  EXPECT_EQ(exit_status_, 1);
}

}  // namespace
}  // namespace mainstay::node
