// SPDX-License-Identifier: Apache-2.0
#include "core/ctl/cib_access.h"

#include <pwd.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/write_file.h"
#include "core/cib/patch.h"
#include "core/command/cib_index.h"
#include "core/command/edit/attributes.h"
#include "core/ctl/cib_file.h"
#include "core/ctl/daemon_client.h"
#include "core/ctl/invocation.h"

namespace mainstay::ctl {
namespace {

cib::Origin origin() {
  return {CibAccess::kClient, user_name(), host_name()};
}

}  // namespace

/// An edit made from what this host knew before it joined could undo or miss what others did.
Result<Snapshot> CibAccess::load() const {
  Result<Snapshot> snapshot = load_now();
  if (snapshot && snapshot->cluster && snapshot->cluster->connected && !snapshot->cluster->synced) {
    // A change of nothing is answered when the node has joined.
    if (const Status joined = tell(control::ChangeCib{{}, origin()}); !joined) {
      return joined.error();
    }
    return load_now();
  }
  return snapshot;
}

Result<Snapshot> CibAccess::load_now() const {
  if (is_file()) {
    auto read = read_cib_file(file_);
    if (!read) {
      return read.error();
    }
    return Snapshot{std::move(*read), std::nullopt, host_name(), local_now()};
  }
  auto reply = ask(control::QueryStatus{});
  if (!reply) {
    return reply.error();
  }
  auto parsed = cib::Document::parse(reply->cib, "the cluster's CIB");
  if (!parsed) {
    return parsed.error();
  }
  return Snapshot{std::move(*parsed), reply->status, host_name(), local_now()};
}

Status CibAccess::change_file(const cib::Change& change) const {
  auto snapshot = load();
  if (!snapshot) {
    return snapshot.error();
  }
  auto applied = snapshot->cib.apply(change, origin(), wall_now());
  if (!applied) {
    return applied;
  }
  return write(snapshot->cib.text());
}

Status CibAccess::write(const std::string& xml) const {
  if (file_.ends_with(".bz2")) {
    return fail(Errc::unsupported, file_ + " is compressed: decompress it to change it");
  }
  return writing_ == Writing::anew ? write_file(file_, xml) : overwrite_file(file_, xml);
}

/// Of the cluster alone: a file has no such thing.
Result<control::Reply> CibAccess::ask(const control::Request& request,
                                      std::optional<Duration> patience, int interrupt) const {
  if (is_file()) {
    return fail(Errc::unsupported, "Specified option '-f' is not supported in this command");
  }
  auto client = DaemonClient::connect(socket_);
  return client ? client->call(request, patience, interrupt) : client.error();
}

Status CibAccess::tell(const control::Request& request) const {
  const auto reply = ask(request);
  if (!reply) {
    return reply.error();
  }
  // "0.7.1; this partition has no quorum: ...": the new version, and what it is worth.
  if (const auto caveat = reply->detail.find("; "); caveat != std::string::npos) {
    ctl::tell("Warning: " + reply->detail.substr(caveat + 2));
  }
  return Done{};
}

Status CibAccess::apply(const cib::Change& change, const std::string& once) const {
  if (change.empty() && (once.empty() || is_file())) {
    return Done{};
  }
  return is_file() ? change_file(change) : tell(control::ChangeCib{change, origin(), once});
}

Result<bool> CibAccess::has_done(const std::string& once) const {
  const auto joined = load();
  const auto reply = joined ? ask(control::QueryDone{once}) : joined.error();
  return reply ? Result<bool>(!reply->detail.empty()) : reply.error();
}

Status CibAccess::replace(const std::string& xml) const {
  return is_file() ? write(xml) : tell(control::ReplaceCib{xml, origin()});
}

/// Attributes that last as long as their node's membership are no part of the configuration.
Status CibAccess::set_transient_attributes(const cib::Document& before,
                                           const cib::Document& after) const {
  for (const std::string& node : command::node_names(after)) {
    const command::AttributePlace place{command::AttributePlace::Section::status, node, ""};
    const auto old = command::attributes_at(before, place, "");
    const auto wanted = command::attributes_at(after, place, "");
    std::vector<model::AttributeUpdate> updates;
    for (const auto& [name, value] : old) {
      if (command::attributes_at(after, place, name).empty()) {
        updates.push_back({.name = name, .value = std::nullopt});
      }
    }
    for (const command::NameAndValue& each : wanted) {
      if (std::find(old.begin(), old.end(), each) == old.end()) {
        updates.push_back({.name = each.first, .value = each.second});
      }
    }
    for (const model::AttributeUpdate& update : updates) {
      if (Status done = set_attribute(node, update); !done) {
        return done;
      }
    }
  }
  return Done{};
}

/// What somebody else changes in between is kept: the patch is made to fit once more.
Status CibAccess::patch(const std::string& diff) const {
  constexpr int kMostAttempts = 10;
  for (int attempt = 1;; ++attempt) {
    auto snapshot = load();
    const auto result = snapshot ? cib::patched(snapshot->cib, diff) : snapshot.error();
    if (!result) {
      return result.error();
    }
    if (is_file()) {
      const Status replaced = snapshot->cib.replace_configuration(*result, origin(), wall_now());
      return replaced ? write(snapshot->cib.text()) : replaced;
    }
    const std::string wanted = result->configuration_text();
    Status done = wanted == snapshot->cib.configuration_text() ? Status(Done{}) : replace(wanted);
    if (done) {
      return set_transient_attributes(snapshot->cib, *result);
    }
    if (done.error().code != make_error_code(Errc::conflict) || attempt == kMostAttempts) {
      return done;
    }
  }
}

Status CibAccess::set_attribute(const std::string& node,
                                const model::AttributeUpdate& update) const {
  return tell(control::ChangeAttribute{node, update});
}

Status CibAccess::fence(const std::string& node, const std::string& action,
                        const char* client) const {
  return tell(control::FenceNode{node, action, client});
}

Status CibAccess::confirm_fenced(const std::string& node, const char* client) const {
  return tell(control::ConfirmFenced{node, client});
}

Status CibAccess::forget_fencings(const std::string& node) const {
  return tell(control::ForgetFencings{node});
}

Result<std::vector<model::MonitorTimes>> CibAccess::monitor_times() const {
  auto reply = ask(control::QueryTimes{});
  if (!reply) {
    return reply.error();
  }
  return std::move(reply->times);
}

Result<std::string> CibAccess::await_idle(std::optional<Duration> patience, int interrupt) const {
  auto reply = ask(control::AwaitIdle{}, patience, interrupt);
  if (!reply) {
    return reply.error();
  }
  return std::move(reply->detail);
}

std::string user_name() {
  const uid_t uid = ::geteuid();
  if (uid == 0) {
    return "root";
  }
  std::array<char, 4096> buffer{};
  passwd entry{};
  passwd* found = nullptr;
  ::getpwuid_r(uid, &entry, buffer.data(), buffer.size(), &found);
  return found != nullptr ? entry.pw_name : std::to_string(uid);
}

std::string host_name() {
  utsname names{};
  return ::uname(&names) == 0 ? names.nodename : "localhost";
}

}  // namespace mainstay::ctl
