// SPDX-License-Identifier: Apache-2.0
// See context.h.
#include "core/controller/context.h"

#include <algorithm>
#include <iterator>

#include "core/cib/node_names.h"

namespace mainstay::controller {

/// Timestamps in the CIB come from `sent`, and the DC compares them with its own clock to expire
/// failures. They are therefore given in the DC's time. An Echo shows the sender's own clock.
void Context::send(Message message, bool lasting) {
  WallTime sent = now_.wall;
  if (!replica_.standing().empty() && !std::holds_alternative<Echo>(message)) {
    sent += clocks_.offset(replica_.standing().front());
  }
  transport_.send(encode({.session = session_, .sent = sent, .message = std::move(message)}),
                  lasting);
}

void Context::emit(std::vector<Effect> effects) {
  std::move(effects.begin(), effects.end(), std::back_inserter(out_));
}

void Context::note(LogLevel level, const char* event, std::string message, LogFields fields) {
  emit(Note{level, event, std::move(message), std::move(fields)});
}

/// A member's own word counts; others go by the cluster engine's, else by the configuration's.
std::string Context::known_name(std::uint32_t id) const {
  for (const auto* members : {&replica_.members(), &replica_.lost()}) {
    if (const auto member = members->find(id); member != members->end()) {
      return member->second.name;
    }
  }
  if (id == self_.id) {
    return self_.name;
  }
  for (const auto* nodes : {&view_.configured, &replica_.facts().configured}) {
    for (const model::Node& node : *nodes) {
      if (node.id == id && !node.name.empty()) {
        return node.name;
      }
    }
  }
  return cib::name_of_node(cib(), id);
}

std::string Context::name_of(std::uint32_t id) const {
  const std::string known = known_name(id);
  return known.empty() ? "node" + std::to_string(id) : known;
}

}  // namespace mainstay::controller
