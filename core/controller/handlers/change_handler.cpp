// SPDX-License-Identifier: Apache-2.0
#include "core/controller/handlers/change_handler.h"

#include <algorithm>
#include <utility>

#include "core/base/format.h"
#include "core/cib/change_text.h"
#include "core/cib/data_records.h"
#include "core/cib/query.h"

namespace mainstay::controller {
namespace {

bool touches(const cib::Change& change, std::string_view section) {
  return std::any_of(change.begin(), change.end(),
                     [section](const cib::Edit& edit) { return edit.path.starts_with(section); });
}

bool removes(const cib::Change& change) {
  using Kind = cib::Edit::Kind;
  return std::any_of(change.begin(), change.end(), [](const cib::Edit& edit) {
    return edit.kind == Kind::remove || edit.kind == Kind::remove_all || edit.kind == Kind::replace;
  });
}

cib::AffectedValues affected_values(const cib::Document& document, const EditCib& edit) {
  return {document, edit.change};
}
cib::AffectedValues affected_values(const cib::Document& document, const SwapCib&) {
  return cib::AffectedValues(document);
}

bool may_configure(const EditCib& edit) {
  return !std::ranges::all_of(
      edit.change, [](const cib::Edit& each) { return each.path.starts_with("/cib/status"); });
}
bool may_configure(const SwapCib&) {
  return true;
}

std::string change_summary(const EditCib& edit) {
  return cib::change_text(edit.change);
}
std::string change_summary(const SwapCib&) {
  return "replace the configuration";
}

}  // namespace

void ChangeHandler::on(const ChangeCib& event) {
  if (parts_.clients.accept(event) &&
      parts_.clients.permit(event.request, cib::may_apply(node_.cib(), event.change, event.user))) {
    parts_.clients.sent(event.request);
    node_.send(EditCib{event.request, event.change, event.origin, event.once});
  }
}

void ChangeHandler::on(const ReplaceCib& event) {
  if (!parts_.clients.accept(event)) {
    return;
  }
  std::string xml = cib::with_data_records(event.xml, node_.cib());
  if (parts_.clients.permit(event.request, cib::may_replace(node_.cib(), xml, event.user))) {
    parts_.clients.sent(event.request);
    node_.send(SwapCib{event.request, std::move(xml), event.origin});
  }
}

void ChangeHandler::answer_change(std::uint32_t from, std::uint64_t request, const Status& done,
                                  bool is_configuration) {
  if (done) {
    parts_.dc.replan();
    parts_.local.align_monitors_with_history();
  }
  if (request == 0 || from != node_.self().id) {
    return;
  }
  if (!done) {
    parts_.clients.refused(request, done.error());
    return;
  }
  if (is_configuration) {
    parts_.clients.await_storage(request);
  } else {
    parts_.clients.done(request, node_.cib().version().text());
  }
}

/// Only the node of the client audits a change, so only that node compares the values.
template <class Request>
Status ChangeHandler::apply_and_record(std::uint32_t from, WallTime sent, const Request& message) {
  std::optional<cib::AffectedValues> before;
  if (from == node_.self().id && message.request != 0) {
    before = affected_values(node_.cib(), message);
  }
  const FormerRelations::Snapshot relations =
      may_configure(message) ? parts_.dc.relations_before_change() : nullptr;
  Status done = parts_.replica.apply(message, sent, node_.nodes().members().at(from).session);
  parts_.dc.relations_may_differ(relations);
  if (done && before) {
    node_.emit(
        ValuesChanged{message.request, before->changes_to(affected_values(node_.cib(), message))});
  }
  if (std::string summary = done ? change_summary(message) : ""; !summary.empty()) {
    parts_.history.add(model::observed::CibChanged{message.origin.user, node_.name_of(from),
                                                   node_.cib().version().text(),
                                                   std::move(summary)});
  }
  return done;
}

void ChangeHandler::apply(std::uint32_t from, WallTime sent, const EditCib& message) {
  const std::string before = node_.replica().configurations().digest();
  const bool was_busy = !node_.is_idle();  // a deleted resource may not have been probed here yet
  const Status done = apply_and_record(from, sent, message);
  if (from == node_.self().id && message.request == 0) {
    parts_.dc.own_edit_applied(message.change, done);
  }
  if (done && (touches(message.change, "/cib/status") || (was_busy && removes(message.change)))) {
    node_.emit(ListStarted{});
    parts_.sessions.align_all();
  }
  // An edit that changes nothing still depends on the earlier change that it repeats.
  answer_change(from, message.request, done,
                node_.replica().configurations().digest() != before ||
                    touches(message.change, "/cib/configuration") || !message.once.empty());
}

/// The configuration that does not stay is saved, unless the other one includes it.
void ChangeHandler::apply(std::uint32_t from, WallTime sent, const AdoptConfiguration& message) {
  if (!parts_.join.take_configuration_of(from)) {
    return;
  }
  const cib::Version ours = node_.cib().version();
  const bool is_included =
      cib::is_ancestor(message.replaces, message.lineage) || cib::is_unconfigured(node_.cib());
  const bool saves = !is_included && node_.nodes().seniority().front() == node_.self().id;
  std::string replaced = saves ? node_.cib().configuration_text() : "";
  const FormerRelations::Snapshot relations = parts_.dc.relations_before_change();
  if (const Status done = parts_.replica.apply(message, sent); !done) {
    if (from == node_.self().id) {
      parts_.join.save_diverged(message.xml, done.error().context);
    }
    return;
  }
  parts_.dc.relations_may_differ(relations);
  node_.note(LogLevel::notice, "cib_adopted", "using the configuration of a node that has joined",
             {{"node", node_.name_of(from)}, {"version", node_.cib().version().text()}});
  parts_.history.add(model::observed::CibChanged{
      "", node_.name_of(from), node_.cib().version().text(), "use the configuration of this node"});
  if (!is_included) {
    parts_.clients.lost("the cluster uses the configuration of " + node_.name_of(from));
  }
  if (saves) {
    parts_.join.save_diverged(std::move(replaced),
                              formatted("the configuration of {} has replaced configuration {}",
                                        node_.name_of(from), ours.text()));
  }
  node_.emit(ListStarted{});
  parts_.sessions.align_all();
  parts_.local.align_monitors_with_history();
}

void ChangeHandler::apply(std::uint32_t from, WallTime sent, const SwapCib& message) {
  if (!node_.is_idle()) {
    node_.emit(ListStarted{});  // as for an edit that deletes a resource
    parts_.sessions.align_all();
  }
  answer_change(from, message.request, apply_and_record(from, sent, message), true);
}

}  // namespace mainstay::controller
