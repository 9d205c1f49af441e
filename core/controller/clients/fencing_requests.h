// SPDX-License-Identifier: Apache-2.0
// The requests of clients to fence a node, to confirm a fencing or to clear the fencing history.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "core/controller/clients/clients.h"

namespace mainstay::controller {

class FencingRequests {
 public:
  FencingRequests(Context& node, Clients& clients) : node_(node), clients_(clients) {}

  void on(RequestFencing event);
  void on(const ConfirmFencing& event);
  void on(const ForgetFencings& event);
  /// Answers the requests that wait for the fencing of that node.
  void answer(const std::string& target, const std::optional<Error>& error);

 private:
  Status can_fence(const std::string& target) const;
  Status can_accept(const RequestFencing& event) const;
  void await(std::uint64_t request, const std::string& target);

  Context& node_;
  Clients& clients_;
  std::map<std::string, std::set<std::uint64_t>> waiting_;  ///< by target
  std::uint64_t requests_ = 0;
};

}  // namespace mainstay::controller
