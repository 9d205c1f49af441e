// SPDX-License-Identifier: Apache-2.0
#include "core/node/audit.h"

#include <string>
#include <utility>

#include "core/base/format.h"
#include "core/cib/change_text.h"
#include "core/ipc/audited_command.h"

namespace mainstay::node {
namespace {

// With these limits, an entry fits into one line of the journal.
constexpr std::size_t kMaxAuditedValues = 40;
constexpr std::size_t kMaxAuditedValue = 120;
constexpr std::size_t kMaxAuditedSummary = 2000;

struct AuditedAction {
  std::string text;    ///< empty: nothing that is worth a line
  std::string client;  ///< the program, as it calls itself
};

AuditedAction audited_action_of(const ipc::ChangeCib& requested) {
  return {cib::change_text(requested.change), requested.origin.client};
}
AuditedAction audited_action_of(const ipc::ReplaceCib& requested) {
  return {"replace the configuration", requested.origin.client};
}
AuditedAction audited_action_of(const ipc::ChangeAttribute& requested) {
  return {formatted("{} the attribute {} of {}", requested.update.value ? "set" : "delete",
                    requested.update.name, requested.node.empty() ? "this node" : requested.node),
          ""};
}
AuditedAction audited_action_of(const ipc::FenceNode& requested) {
  return {requested.action + " " + requested.node, requested.client};
}
AuditedAction audited_action_of(const ipc::ConfirmFenced& requested) {
  return {"confirm that " + requested.node + " is off", requested.client};
}
AuditedAction audited_action_of(const ipc::ForgetFencings& requested) {
  return {"clear the fencing history" + (requested.node.empty() ? "" : " of " + requested.node),
          ""};
}
AuditedAction audited_action_of(const ipc::Hold& requested) {
  return {requested.action.empty()
              ? ""
              : formatted("begin the action {} of {}", requested.action, requested.name),
          ""};
}

/// An agent's ordinary writes are no administrator's actions.
AuditedAction audited_action_of(const ipc::WriteRecord& requested) {
  return {requested.is_takeover ? "take over the record of " + requested.resource : "", ""};
}

template <class Query>
AuditedAction audited_action_of(const Query& /*changes nothing*/) {
  return {};
}

}  // namespace

void Audit::record_request(std::uint64_t id, const ipc::Request& request, const Peer& peer,
                           WallTime now) {
  // Agents, which are root's, set attributes with every monitor; changed ones are logged anyhow.
  if (std::holds_alternative<ipc::ChangeAttribute>(request) && peer.user.privileged) {
    return;
  }
  AuditedAction audited =
      std::visit([](const auto& requested) { return audited_action_of(requested); }, request);
  if (audited.text.empty()) {
    return;
  }
  AuditEntry entry{.user = peer.user.name,
                   .did = ipc::abbreviated(std::move(audited.text), kMaxAuditedSummary)};
  if (!peer.login.empty()) {
    entry.details.emplace_back("login-uid", peer.login);
  }
  entry.details.emplace_back("client", audited.client);
  entry.details.emplace_back("pid", std::to_string(peer.process));
  entry.details.emplace_back("command", peer.command);
  entry.details.emplace_back("received", std::to_string(now.time_since_epoch().count()));
  open_[id] = std::move(entry);
}

void Audit::record_values(std::uint64_t id, const std::vector<cib::ValueChange>& changes) {
  const auto open = open_.find(id);
  if (open == open_.end()) {
    return;
  }
  const auto add = [&](const char* name, const std::optional<std::string>& value) {
    if (value) {
      open->second.details.emplace_back(name, ipc::abbreviated(*value, kMaxAuditedValue));
    }
  };
  for (std::size_t i = 0; i < changes.size() && i < kMaxAuditedValues; ++i) {
    add("object", changes[i].object);
    add("name", changes[i].name);
    add("old", changes[i].before);
    add("new", changes[i].after);
  }
  if (changes.size() > kMaxAuditedValues) {
    add("omitted", std::to_string(changes.size() - kMaxAuditedValues));
  }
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
  finish(id, "unknown: the client disconnected before the result");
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

}  // namespace mainstay::node
