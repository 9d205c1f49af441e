// SPDX-License-Identifier: Apache-2.0
#include "core/client/cib_access.h"

#include <pwd.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>
#include <optional>
#include <random>
#include <thread>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/memory.h"
#include "core/base/write_file.h"
#include "core/cib/excerpt.h"
#include "core/cib/history.h"
#include "core/cib/patch.h"
#include "core/cib_edit/attributes.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/file_lineage.h"
#include "core/cib_edit/instance_limits.h"
#include "core/cib_edit/overrides.h"
#include "core/cib_edit/replacement.h"
#include "core/cib_edit/tickets.h"
#include "core/client/acting_user.h"
#include "core/client/cib_file.h"
#include "core/client/invocation.h"
#include "core/client/node_hazards.h"
#include "core/client/output.h"
#include "core/client/progress_line.h"
#include "core/forecast/services.h"
#include "core/ipc/audited_command.h"
#include "core/ipc/daemon_client.h"

namespace mainstay::cli {
namespace {

cib::Origin origin() {
  return {CibAccess::kClient, user_name(), host_name()};
}

/// Only an action has a deadline. Other scripts detect a lost connection by a failed read of the
/// CIB, and base their changes on it.
bool may_read_last_known(const ipc::QueryStatus& query) {
  return query.scope != ipc::QueryStatus::Scope::everything ||
         std::getenv("OCF_RESOURCE_INSTANCE") != nullptr;  // NOLINT(concurrency-mt-unsafe)
}

bool grants_a_ticket(const cib::Document& cib) {
  const auto states = cib.root().child("status").child("tickets").children("ticket_state");
  return std::any_of(states.begin(), states.end(), [&cib](const pugi::xml_node& state) {
    return cib_edit::is_granted(cib, state.attribute("id").value());
  });
}

/// The pause is random so that writers that collided do not collide again.
void pause_before_retry(int attempt) {
  std::random_device random;
  std::uniform_int_distribution<Duration::rep> delay(0, max_retry_delay(attempt).count());
  std::this_thread::sleep_for(Duration(delay(random)));
}

/// "3 actions: start Web on node1, …"; empty if the daemon does not respond quickly.
std::string current_activity(const std::string& socket) {
  auto client = ipc::DaemonClient::connect(socket);
  const auto reply =
      client ? client->call(ipc::QueryStatus{ipc::QueryStatus::Scope::membership}, Duration(500))
             : client.error();
  if (!reply || !reply->status) {
    return "";
  }
  Strings actions = reply->status->in_flight;
  for (const auto& fencing : reply->status->fencings) {
    actions.insert(actions.begin(), formatted("fence {} ({})", fencing.target, fencing.action));
  }
  return (actions.size() > 1 ? formatted("{} actions: ", actions.size()) : "") +
         forecast::short_list(actions);
}

/// Only a cluster records who changed its CIB and when. Playbooks rebuild the configuration in a
/// file, and push it if crm_diff finds any difference to the original.
template <class Change>
Status with_same_author(cib::Document& file, Change change) {
  std::map<std::string, std::optional<std::string>> before;
  for (const char* name : {"cib-last-written", "update-origin", "update-client", "update-user"}) {
    const pugi::xml_attribute attribute = file.root().attribute(name);
    before[name] = attribute ? std::optional<std::string>(attribute.value()) : std::nullopt;
  }
  Status changed = change();
  for (const auto& [name, value] : before) {
    if (value) {
      file.set_attribute(name, *value);
    } else {
      file.mutable_root().remove_attribute(name.c_str());
    }
  }
  return changed;
}

std::string edited_text(const std::string& file, const cib::Document& before,
                        const cib::Document& after) {
  return after.text() + cib_edit::lineage_comment(read_cib_text(file).value_or(""), before, after);
}

/// Every change of a configuration passes through here.
Status vetted(const cib::Document& before, const cib::Document& after, bool is_file,
              bool refuses_dangers, const std::function<Status()>& make_change) {
  if (Status within_limits = cib_edit::check_instance_limits(before, after); !within_limits) {
    return within_limits;
  }
  cib_edit::NewHazards hazards = new_hazards(before, after, is_file);
  Status changed = refuses_dangers ? refuse_dangers(hazards) : Done{};
  changed = changed ? make_change() : changed;
  hazards.dangers.append_range(hazards.others);
  std::ranges::for_each(changed ? hazards.dangers : Strings(), print_warning);
  return changed;
}

}  // namespace

bool& has_undurable_change() {
  static bool has_one = false;
  return has_one;
}

/// An edit made from what this host knew before it joined could undo or miss what others did.
Result<Snapshot> CibAccess::load(const ipc::QueryStatus& query) const {
  Result<Snapshot> snapshot = load_now(query);
  if (snapshot && snapshot->cluster && snapshot->cluster->connected && !snapshot->cluster->synced) {
    // A change of nothing is answered when the node has joined.
    if (const Status joined = send_request(ipc::ChangeCib{{}, origin()}); !joined) {
      return joined.error();
    }
    return load_now(query);
  }
  return snapshot;
}

Result<Snapshot> CibAccess::load_now(const ipc::QueryStatus& query) const {
  Result<Snapshot> snapshot = load_whole(on_behalf_of.empty() ? query : ipc::QueryStatus{});
  if (!snapshot || on_behalf_of.empty()) {
    return snapshot;
  }
  const cib::User user = acting_user(on_behalf_of);
  snapshot->is_partial =
      snapshot->is_partial || (!user.privileged && !may_read_everything(snapshot->cib, user));
  auto readable = readable_part(std::move(snapshot->cib), user);
  if (!readable) {
    return readable.error();
  }
  snapshot->cib = std::move(*readable);
  snapshot->cib.set_time(snapshot->now);
  return snapshot;
}

/// A change must keep what the user cannot read.
Result<Snapshot> CibAccess::whole_of(const Snapshot& readable) const {
  return on_behalf_of.empty() ? Result<Snapshot>(readable) : load_whole();
}

Status CibAccess::check_acls(
    const std::function<Status(const cib::Document&, const cib::User&)>& is_allowed) const {
  const cib::User user = acting_user(on_behalf_of);
  if (user.privileged) {
    return Done{};
  }
  const auto whole = load_whole();
  return whole ? is_allowed(whole->cib, user) : whole.error();
}

Result<Snapshot> CibAccess::load_whole(ipc::QueryStatus query) const {
  if (is_file()) {
    std::string stamp = stamp_of_file(file_);
    auto read = may_begin_file && is_blank_file(file_) ? cib::Document() : read_cib_file(file_);
    if (!read) {
      return read.error();
    }
    const LocalTime now = local_now();
    read->set_time(now);
    return Snapshot{std::move(*read), std::nullopt, host_name(), now, false, std::move(stamp)};
  }
  query.accepts_last_known = accepts_last_known && may_read_last_known(query);
  auto reply = ask(query);
  if (!reply) {
    return reply.error();
  }
  constexpr std::size_t kTreeAndState = 5;  // times the text
  expect_memory(kTreeAndState * reply->cib.size());
  auto parsed = cib::parse_compact_text(std::move(reply->cib));
  if (!parsed) {
    return parsed.error();
  }
  // A ticket permits an agent to act, and the cluster may have revoked it since.
  if (reply->status && reply->status->is_last_known && grants_a_ticket(*parsed)) {
    CibAccess strict = *this;
    strict.accepts_last_known = false;
    return strict.load_whole(query);
  }
  const bool is_partial = query.scope == ipc::QueryStatus::Scope::everything &&
                          reply->detail != ipc::kNothingHidden &&
                          !acting_user(user_name()).privileged;
  const LocalTime now = local_now();
  parsed->set_time(now);
  return Snapshot{std::move(*parsed), reply->status, host_name(), now, is_partial};
}

Status CibAccess::write(const std::string& xml) const {
  if (file_.ends_with(".bz2")) {
    return fail(Errc::unsupported,
                file_ + " cannot be modified because it is compressed. Decompress it first");
  }
  return writing_ == Writing::anew ? write_file(file_, xml) : overwrite_file(file_, xml);
}

/// Of the cluster alone: a file has no such thing.
Result<ipc::Reply> CibAccess::ask(const ipc::Request& request, std::optional<Duration> timeout,
                                  int interrupt) const {
  if (is_file()) {
    return fail(Errc::unsupported, "Specified option '-f' is not supported in this command");
  }
  auto client = ipc::DaemonClient::connect(socket_);
  ProgressLine progress("the cluster");
  if (client && ProgressLine::is_visible()) {
    const bool awaits_actions = std::holds_alternative<ipc::AwaitIdle>(request) ||
                                std::holds_alternative<ipc::FenceNode>(request);
    client->on_wait = [&, awaits_actions] {
      progress.show(awaits_actions ? current_activity(socket_) : "");
    };
  }
  return client ? client->call(request, timeout, interrupt) : client.error();
}

Status CibAccess::send_request(const ipc::Request& request) const {
  const auto reply = ask(request);
  if (!reply) {
    return reply.error();
  }
  // "0.7.1; this partition has no quorum: ...": the new version, and what it is worth.
  if (const auto caveat = reply->detail.find("; "); caveat != std::string::npos) {
    print_warning(reply->detail.substr(caveat + 2));
    // Without quorum, check_quorum() has decided that the change may be made.
    const auto now = ask(ipc::QueryStatus{ipc::QueryStatus::Scope::membership});
    has_undurable_change() |= !now || !now->status || now->status->view.quorate;
  }
  return Done{};
}

Status CibAccess::retry_if_overtaken(const Snapshot& read,
                                     const std::function<Status(const Snapshot&)>& attempt) const {
  // An outdated snapshot may show that nothing needs to change, and no daemon would check that.
  if (accepts_last_known) {
    CibAccess strict = *this;
    strict.accepts_last_known = false;
    if (!read.cluster || !read.cluster->is_last_known) {
      return strict.retry_if_overtaken(read, attempt);
    }
    const auto current = strict.load();
    return current ? strict.retry_if_overtaken(*current, attempt) : current.error();
  }
  std::optional<Snapshot> reread;
  for (int number = 1; number <= kMaxChangeAttempts; ++number) {
    const Snapshot& used = reread ? *reread : read;
    Status done = attempt(used);
    if (done || !may_be_overtaken(done.error()) ||
        (is_file() && used.stamp == stamp_of_file(file_))) {
      return done;
    }
    pause_before_retry(number);
    auto current = load();
    if (!current || !(is_file() || is_overtaken(used.cib, current->cib))) {
      return current ? done : current.error();
    }
    reread = std::move(*current);
  }
  return fail(Errc::conflict,
              formatted("cannot change the configuration: {} attempts conflicted with concurrent "
                        "changes, so nothing was changed. Run the command again",
                        kMaxChangeAttempts));
}

Status CibAccess::apply(const Snapshot& read, CibChange& change, const std::string& once) const {
  const cib::Change& edits = change.edits;
  if (edits.empty() && change.assigned.empty()) {
    return record_done(once);
  }
  // If the edits cannot be applied, the copy stays as it is, and sending them reports the error.
  cib::Document after = read.cib;
  if (edits.empty() || after.apply(edits, {}, WallTime{})) {
    const auto warnings = cib_edit::check_assignments(read, after, change.assigned);
    if (!warnings) {
      return warnings.error();
    }
    change.warnings.append_range(*warnings);
  }
  return edits.empty() ? record_done(once)
                       : vetted(read.cib, after, is_file(), refuses_dangers,
                                [&] { return send_edits(read, edits, once); });
}

Status CibAccess::send_edits(const Snapshot& read, const cib::Change& edits,
                             const std::string& once) const {
  if (Status allowed = check_acls([&](const cib::Document& cib, const cib::User& user) {
        return cib::may_apply(cib, edits, user);
      });
      !allowed) {
    return allowed;
  }
  if (!is_file()) {
    return send_request(ipc::ChangeCib{conditional_on(read.cib, edits), origin(), once});
  }
  auto whole = whole_of(read);
  if (!whole) {
    return whole.error();
  }
  cib::Document& changed = whole->cib;
  Status applied =
      with_same_author(changed, [&] { return changed.apply(edits, origin(), wall_now()); });
  if (!applied) {
    return applied;
  }
  const std::string text =
      edited_text(file_, read.cib, changed);  // It reads the file, so it precedes the lock.
  return write_unless_changed(file_, read.stamp, [&] { return write(text); });
}

Result<CibChange> CibAccess::change(const Snapshot& read, const ChangeBuilder& build,
                                    const std::string& once) const {
  Result<CibChange> built = CibChange{};
  const Status done = retry_if_overtaken(read, [&](const Snapshot& at) {
    built = build(at);
    return built ? apply(at, *built, once) : Done{};  // The builder's error is final.
  });
  return done ? built : done.error();
}

Result<CibChange> CibAccess::change(const ChangeBuilder& build) const {
  const auto read = load();
  return read ? change(*read, build) : read.error();
}

Status CibAccess::record_done(const std::string& once) const {
  return once.empty() || is_file() ? Done{} : send_request(ipc::ChangeCib{{}, origin(), once});
}

Result<bool> CibAccess::has_done(const std::string& once) const {
  const auto joined = load();
  const auto reply = joined ? ask(ipc::QueryDone{once}) : joined.error();
  return reply ? Result<bool>(!reply->detail.empty()) : reply.error();
}

Status CibAccess::replace(const std::string& xml) const {
  const auto replacement = cib_edit::parse_replacement(xml, "the given CIB");
  if (!replacement) {
    return replacement.error();
  }
  const auto read = load();
  if (!is_file()) {
    return read ? replace_with(*read, *replacement) : read.error();
  }
  if (Status allowed = check_replacement_acls(xml); !allowed) {
    return allowed;
  }
  // The file may be new or damaged.
  return vetted(read ? read->cib : cib::Document(), *replacement, true, false,
                [&] { return write(xml); });
}

Status CibAccess::check_replacement_acls(const std::string& xml) const {
  return check_acls([&](const cib::Document& cib, const cib::User& user) {
    return cib::may_replace(cib, xml, user);
  });
}

/// The daemon refuses a replacement that is older than its configuration.
Status CibAccess::replace_with(const Snapshot& read, const cib::Document& replacement) const {
  const std::string xml = replacement.configuration_text();
  if (Status allowed = check_replacement_acls(xml); !allowed) {
    return allowed;
  }
  return vetted(read.cib, replacement, false, false, [&] {
    return send_request(ipc::ReplaceCib{xml, origin()});
  });
}

Status CibAccess::overwrite(cib::Document replacement) const {
  if (is_file()) {
    return replace(replacement.text());
  }
  const auto read = load();
  if (!read) {
    return read.error();
  }
  return retry_if_overtaken(*read, [&](const Snapshot& at) {
    replacement.set_version(std::max(replacement.version(), at.cib.version()));
    return replace_with(at, replacement);
  });
}

/// Attributes that last as long as their node's membership are no part of the configuration.
Status CibAccess::set_transient_attributes(const cib::Document& before,
                                           const cib::Document& after) const {
  for (const std::string& node : cib_edit::node_names(after)) {
    const cib_edit::AttributePlace place{cib_edit::AttributePlace::Section::status, node, ""};
    const auto old = cib_edit::attributes_at(before, place, "");
    const auto wanted = cib_edit::attributes_at(after, place, "");
    std::vector<model::AttributeUpdate> updates;
    for (const auto& [name, value] : old) {
      if (cib_edit::attributes_at(after, place, name).empty()) {
        updates.push_back({.name = name, .value = std::nullopt});
      }
    }
    for (const cib_edit::NameAndValue& each : wanted) {
      if (!std::ranges::contains(old, each)) {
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

/// The replacement carries the version that was read. With the patch's target version it would
/// also pass over one change that came in between.
Status CibAccess::apply_patch(const Snapshot& read, cib::Document result) const {
  if (is_file()) {
    cib::Document changed = read.cib;
    const Status replaced = with_same_author(
        changed, [&] { return changed.replace_configuration(result, origin(), wall_now()); });
    return replaced ? replace(edited_text(file_, read.cib, changed)) : replaced;
  }
  result.set_version(read.cib.version());
  return result.configuration_text() == read.cib.configuration_text() ? Done{}
                                                                      : replace_with(read, result);
}

/// Raises admin_epoch and epoch to those of `target`, unless the CIB has reached them.
Status CibAccess::raise_version(const cib::Version& target) const {
  const auto raised = change([&target](const Snapshot& at) {
    CibChange raise;
    if (at.cib.version() < cib::Version{target.admin_epoch, target.epoch, 0}) {
      raise.edits.push_back({.kind = cib::Edit::Kind::set_attributes,
                             .path = "/cib",
                             .attributes = {{"admin_epoch", std::to_string(target.admin_epoch)},
                                            {"epoch", std::to_string(target.epoch)}}});
    }
    return raise;
  });
  return raised ? Status(Done{}) : raised.error();
}

Status CibAccess::patch(const std::string& diff) const {
  const auto read = load();
  if (!read) {
    return read.error();
  }
  cib::Document before;
  Result<cib::Document> after = cib::Document();
  Status done = retry_if_overtaken(*read, [&](const Snapshot& readable) {
    const auto at = whole_of(readable);
    if (!at) {
      return Status(at.error());
    }
    before = at->cib;
    after = cib::patched(at->cib, diff);
    return after ? apply_patch(*at, *after) : after.error();
  });
  if (!done || is_file()) {
    return done;
  }
  if (is_overtaken(before, *after)) {
    done = raise_version(after->version());
  }
  return done ? set_transient_attributes(before, *after) : done;
}

Status CibAccess::set_attribute(const std::string& node,
                                const model::AttributeUpdate& update) const {
  if (!is_file() && on_behalf_of.empty()) {
    return send_request(ipc::ChangeAttribute{node, update});
  }
  auto whole = load_whole();
  if (!whole) {
    return whole.error();
  }
  cib::Document& cib = whole->cib;
  const std::string owner = node.empty() ? cib_edit::local_node(*whole) : node;
  if (Status allowed = cib::may_set_attribute(cib, owner, update.name, acting_user(on_behalf_of));
      !allowed) {
    return allowed;
  }
  if (!is_file()) {
    return send_request(ipc::ChangeAttribute{node, update});
  }
  if (!cib_edit::find_node(cib, owner)) {
    return cib_edit::no_such_node(owner);
  }
  std::optional<std::string> value = update.value;
  if (value) {
    value = cib::counted_value(*value, cib::transient_attribute(cib, owner, update.name));
  }
  cib::set_transient_attribute(cib, owner, update.name, value);
  return write(cib.text());
}

Status CibAccess::fence(const ipc::FenceNode& request) const {
  return send_request(request);
}

Status CibAccess::confirm_fenced(const std::string& node, const char* client) const {
  return send_request(ipc::ConfirmFenced{node, client});
}

Status CibAccess::forget_fencings(const std::string& node) const {
  return send_request(ipc::ForgetFencings{node});
}

Result<std::vector<model::MonitorTimes>> CibAccess::monitor_times() const {
  auto reply = ask(ipc::QueryTimes{});
  if (!reply) {
    return reply.error();
  }
  return std::move(reply->times);
}

Result<std::string> CibAccess::await_idle(std::optional<Duration> timeout, int interrupt) const {
  auto reply = ask(ipc::AwaitIdle{}, timeout, interrupt);
  if (!reply && reply.error().code == Errc::timed_out) {
    const std::string activity = current_activity(socket_);
    return activity.empty()
               ? reply.error()
               : fail(Errc::timed_out,
                      formatted("timed out while the cluster was still running {}. The actions "
                                "continue; see 'mainstay status'",
                                activity));
  }
  if (!reply) {
    return reply.error();
  }
  return std::move(reply->detail);
}

void warn_if_partial(const Snapshot& at) {
  if (at.is_partial) {
    print_warning(
        "ACLs hide a part of the configuration, so this result may be wrong. For the complete "
        "result, run the command as root");
  }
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

}  // namespace mainstay::cli
