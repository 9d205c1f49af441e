// SPDX-License-Identifier: Apache-2.0
#include "core/node/holds.h"

#include <set>

#include "core/base/format.h"
#include "core/base/words.h"
#include "core/model/node_activity.h"

namespace mainstay::node {

Status Holds::add(std::uint64_t id, const ipc::Hold& hold, const Peer& peer) {
  const bool is_turn = hold.kind == ipc::Hold::Kind::resource;
  if (is_turn && peer.user.name != "root") {
    return fail(Errc::permission_denied,
                "permission denied: only root can run an agent's action. Run the command as root");
  }
  if ((is_turn ? turns_.size() : procedures_.size()) >= kMaxOfEachKind) {
    return fail(Errc::limit_exceeded,
                "too many commands are running on this node. Try again later");
  }
  if (is_turn) {
    turns_.try_emplace(id, loop_);
    publish_turns();
    executor_.take_turn(id, hold.name, [this, id, limit = hold.limit] {
      if (const auto turn = turns_.find(id); turn != turns_.end()) {
        // A suspended client must not block the recovery of the resource.
        turn->second.after(limit,
                           [this, id] { loop_.post(while_alive_([this, id] { remove(id); })); });
        clients_.answer(id, {});
      }
    });
  } else {
    procedures_[id] = hold.name;
    publish_procedures();
    clients_.answer(id, {});
  }
  return Done{};
}

void Holds::remove(std::uint64_t id) {
  if (turns_.erase(id) > 0) {
    executor_.end_turn(id);
    publish_turns();
  } else if (procedures_.erase(id) > 0) {
    publish_procedures();
  }
}

void Holds::publish() const {
  publish_procedures();
  publish_turns();
}

void Holds::publish_turns() const {
  publish_({.name = model::kTurnAttribute,
            .value = turns_.empty() ? std::nullopt : std::optional<std::string>("true"),
            .is_private = true});
}

void Holds::publish_procedures() const {
  std::set<std::string> names;
  for (const auto& [id, name] : procedures_) {
    names.insert(name);
  }
  publish_({.name = ipc::kProceduresAttribute,
            .value = names.empty() ? std::nullopt
                                   : std::optional(join({names.begin(), names.end()}, " ")),
            .is_private = true});
}

}  // namespace mainstay::node
