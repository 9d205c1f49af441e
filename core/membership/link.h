// SPDX-License-Identifier: Apache-2.0
// A connection to corosync as its libraries offer it: events, taken one by one, and queries.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/membership/agreement.h"
#include "core/model/view.h"

namespace mainstay::membership {

struct RingChanged {
  RingId ring;
  std::vector<std::uint32_t> hosts;
};

struct GroupChanged {
  std::vector<Process> members;
  std::vector<Process> joined;
  bool ring_follows = false;  ///< hosts came or went: a RingChanged ends this change
};

struct Message {
  std::uint32_t from = 0;
  std::string payload;
};

using CpgEvent = std::variant<RingChanged, GroupChanged, Message>;

struct QuorumChanged {
  RingId ring;
  bool quorate = false;
};

/// Errors: any but "try again" means that the link is of no more use. Blocking: every call but the
/// take_… ones is a request that corosync answers when it can, which while it forms a ring may be
/// tens of seconds later.
class Link {
 public:
  enum class Sent { sent, try_again };

  Link() = default;
  virtual ~Link() = default;
  Link(const Link&) = delete;
  Link& operator=(const Link&) = delete;

  /// This process as the group will see it.
  virtual Process self() const = 0;

  virtual Result<Sent> join() = 0;
  virtual Result<Sent> leave() = 0;
  virtual Result<Sent> send(std::string_view payload) = 0;

  /// The next event of CPG, in its order. None if there is none now.
  virtual Result<std::optional<CpgEvent>> take_cpg() = 0;
  virtual Result<std::vector<QuorumChanged>> take_quorum() = 0;
  /// True if the result of configuration() may have changed.
  virtual Result<bool> take_configuration_changed() = 0;

  struct Configuration {
    std::vector<model::Node> nodes;
    std::map<std::uint32_t, std::uint32_t> votes = {};  ///< as in model::View
    Duration timeout{0};  ///< how long corosync may need to agree on a ring and its quorum
    model::QuorumOptions quorum = {};
  };
  virtual Result<Configuration> configuration() = 0;
};

}  // namespace mainstay::membership
