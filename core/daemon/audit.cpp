// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/audit.h"

#include <string>
#include <utility>

#include "core/base/format.h"
#include "core/cib/change_text.h"

namespace mainstay::daemon {
namespace {

struct Deed {
  std::string text;    ///< empty: nothing that is worth a line
  std::string client;  ///< the program, as it calls itself
};

Deed deed_of(const ipc::ChangeCib& asked) {
  return {cib::change_text(asked.change), asked.origin.client};
}
Deed deed_of(const ipc::ReplaceCib& asked) {
  return {"replace the configuration", asked.origin.client};
}
Deed deed_of(const ipc::ChangeAttribute& asked) {
  return {formatted("{} the attribute {} of {}", asked.update.value ? "set" : "delete",
                    asked.update.name, asked.node.empty() ? "this node" : asked.node),
          ""};
}
Deed deed_of(const ipc::FenceNode& asked) {
  return {asked.action + " " + asked.node, asked.client};
}
Deed deed_of(const ipc::ConfirmFenced& asked) {
  return {"confirm that " + asked.node + " is off", asked.client};
}
Deed deed_of(const ipc::ForgetFencings& asked) {
  return {"forget past fencings" + (asked.node.empty() ? "" : " of " + asked.node), ""};
}
template <class Question>
Deed deed_of(const Question& /*changes nothing*/) {
  return {};
}

}  // namespace

void Audit::asked(std::uint64_t id, const ipc::Request& request, const Peer& peer) {
  // Agents, which are root's, set attributes with every monitor; changed ones are logged anyhow.
  if (std::holds_alternative<ipc::ChangeAttribute>(request) && peer.user.privileged) {
    return;
  }
  Deed deed = std::visit([](const auto& asked) { return deed_of(asked); }, request);
  if (deed.text.empty()) {
    return;
  }
  AuditEntry entry{.user = peer.user.name, .did = std::move(deed.text)};
  if (!peer.login.empty()) {
    entry.details.emplace_back("login-uid", peer.login);
  }
  entry.details.emplace_back("client", deed.client);
  entry.details.emplace_back("pid", std::to_string(peer.process));
  open_[id] = std::move(entry);
}

void Audit::answered(std::uint64_t id, const ipc::Reply& reply) {
  if (reply.error) {
    const bool denied = reply.error->code == make_error_code(Errc::permission_denied);
    finish(id, denied ? "denied" : "refused", reply.error->context);
  } else {
    finish(id, "done", {}, reply.detail);
  }
}

void Audit::abandoned(std::uint64_t id) {
  finish(id, "its client did not wait for it");
}

void Audit::finish(std::uint64_t id, const std::string& result, const std::string& reason,
                   const std::string& cib) {
  auto open = open_.extract(id);
  if (open.empty()) {
    return;
  }
  AuditEntry& entry = open.mapped();
  entry.result = result;
  entry.reason = reason;
  if (!cib.empty()) {
    entry.details.emplace_back("cib", cib);
  }
  log_audit(entry);
}

}  // namespace mainstay::daemon
