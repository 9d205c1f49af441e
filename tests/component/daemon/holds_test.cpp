// SPDX-License-Identifier: Apache-2.0
// The claims of clients on a real daemon (ipc::Hold).
#include "core/node/holds.h"

#include <unistd.h>

#include <chrono>
#include <optional>
#include <utility>

#include "core/ipc/daemon_client.h"
#include "tests/component/daemon/operator.h"

namespace mainstay::test {
namespace {

class ClientHolds : public Operator {
 protected:
  static constexpr Duration kPatience{60'000};

  /// A granted hold lasts until `connections_` loses its entry.
  Result<ipc::Reply> hold(const ipc::Hold& request) {
    auto client = ipc::DaemonClient::connect(path("run/mainstayd.sock"));
    if (!client) {
      return client.error();
    }
    return connections_.emplace_back(std::move(*client)).call(request, kPatience);
  }

  /// Repeats the query until the node publishes these procedures.
  bool publishes(const std::string& wanted) const {
    const auto limit = std::chrono::steady_clock::now() + kPatience;
    while (std::chrono::steady_clock::now() < limit) {
      const auto reply = daemon_.ask(ipc::QueryStatus{});
      if (!reply || !reply->status) {
        return false;
      }
      std::string names;
      for (const auto& [node, attributes] : reply->status->private_attributes) {
        if (const auto found = attributes.find(ipc::kProceduresAttribute);
            found != attributes.end()) {
          names = found->second;
        }
      }
      if (names == wanted) {
        return true;
      }
    }
    return false;
  }

  std::vector<ipc::DaemonClient> connections_;
};

TEST_F(ClientHolds, PublishAProcedureWhileItsClientIsConnected) {
  ASSERT_TRUE(hold({ipc::Hold::Kind::procedure, "drill"}));
  ASSERT_TRUE(hold({ipc::Hold::Kind::procedure, "restart"}));
  EXPECT_TRUE(publishes("drill restart"));
  connections_.pop_back();
  EXPECT_TRUE(publishes("drill"));
  connections_.clear();
  EXPECT_TRUE(publishes(""));
}

TEST_F(ClientHolds, AreLimited) {
  for (std::size_t count = 0; count < node::Holds::kMaxOfEachKind; ++count) {
    ASSERT_TRUE(hold({ipc::Hold::Kind::procedure, "drill"}));
  }
  const auto refused = hold({ipc::Hold::Kind::procedure, "drill"});
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Errc::limit_exceeded);
}

TEST_F(ClientHolds, GrantTheNextTurnOnlyAfterTheLimitOfTheFirst) {
  if (::geteuid() != 0) {
    GTEST_SKIP() << "only root can take a turn";
  }
  const ipc::Hold turn{ipc::Hold::Kind::resource, "Web", Duration{500}};
  const auto began = std::chrono::steady_clock::now();
  ASSERT_TRUE(hold(turn));
  ASSERT_TRUE(hold(turn));
  // Only a lower bound, which load cannot break. Timers round to a tick.
  EXPECT_GE(std::chrono::steady_clock::now() - began, turn.limit / 2);
}

}  // namespace
}  // namespace mainstay::test
