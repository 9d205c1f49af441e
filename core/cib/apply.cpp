// SPDX-License-Identifier: Apache-2.0
// Document::apply and Document::replace_configuration: all or nothing, counted as Pacemaker counts.
#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/format.h"
#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/cib/edit.h"
#include "core/cib/tree.h"
#include "core/cib/validate.h"

namespace mainstay::cib {
namespace {

using Attributes = std::vector<std::pair<std::string, std::string>>;

Attributes origin_attributes(const Origin& origin, WallTime now) {
  // The date is in UTC, so that every copy has the same bytes.
  return {{"cib-last-written", date_text(now, Zone::utc)},
          {"update-origin", origin.node},
          {"update-client", origin.client},
          {"update-user", origin.user}};
}

std::vector<std::string> errors_of(const Document& document) {
  std::vector<std::string> errors;
  for (const Complaint& complaint : validate(document)) {
    if (complaint.severity == Complaint::Severity::error) {
      errors.push_back(complaint.message);
    }
  }
  return errors;
}

Error refusal(const std::vector<std::string>& errors) {
  constexpr std::size_t kShown = 5;
  std::string text;
  for (std::size_t i = 0; i < std::min(errors.size(), kShown); ++i) {
    text += (i == 0 ? "" : "\n") + errors[i];
  }
  if (errors.size() > kShown) {
    text += formatted("\n… and {} more", errors.size() - kShown);
  }
  return fail(Errc::invalid_input, text);
}

Status perform_all(Transaction& transaction, const Change& change) {
  for (const Edit& edit : change) {
    if (Status done = transaction.perform(edit); !done) {
      return done;
    }
  }
  return Done{};
}

bool is_newer(const Version& a, const Version& b) {
  return std::pair(a.admin_epoch, a.epoch) > std::pair(b.admin_epoch, b.epoch);
}

}  // namespace

Status Document::apply(const Change& change, const Origin& origin, WallTime now) {
  const Version before = version();
  tree().attributes.clear();
  Transaction transaction(tree().xml);
  if (Status done = perform_all(transaction, change); !done) {
    transaction.undo();
    tree().forget_indexes();
    return done;
  }
  const auto may_add_history = [](const Edit& edit) {
    return edit.xml.find("lrm_resource") != std::string::npos ||
           edit.path.find("status") != std::string::npos;
  };
  if (transaction.changed_status() || std::ranges::any_of(change, may_add_history)) {
    tree().forget_indexes();
  }
  if (!transaction.changed_configuration()) {
    transaction.keep();
    count_status_update();
    return Done{};
  }
  settings_.reset();
  if (std::vector<std::string> errors = errors_of(*this); !errors.empty()) {
    // Errors that stood there before do not stop a change: it may be the first step of the repair.
    transaction.undo();
    tree().forget_indexes();
    std::vector<std::string> known = errors_of(*this);
    std::sort(known.begin(), known.end());
    std::erase_if(errors, [&](const std::string& error) {
      return std::binary_search(known.begin(), known.end(), error);
    });
    if (!errors.empty()) {
      return refusal(errors);
    }
    const Status again = perform_all(transaction, change);
    MAINSTAY_CHECK(again.has_value());
  }
  const Version asked = version();
  if (asked < before) {
    transaction.undo();
    tree().forget_indexes();
    return fail(Errc::conflict, formatted("cannot lower the CIB version from {} to {}",
                                          before.text(), asked.text()));
  }
  transaction.set_attributes(tree().cib(), origin_attributes(origin, now));
  transaction.keep();
  tree().forget_lines();
  set_version({asked.admin_epoch, is_newer(asked, before) ? asked.epoch : before.epoch + 1, 0});
  return Done{};
}

Status Document::replace_configuration(const Document& replacement, const Origin& origin,
                                       WallTime now) {
  const Version ours = version();
  const Version theirs = replacement.version();
  if (is_newer(ours, theirs)) {
    return fail(Errc::conflict,
                formatted("the supplied CIB has version {}, but the cluster's CIB has changed and "
                          "now has version {}. Fetch the CIB again and repeat the change",
                          theirs.text(), ours.text()));
  }
  if (const std::vector<std::string> errors = errors_of(replacement); !errors.empty()) {
    return refusal(errors);
  }
  settings_.reset();
  Transaction transaction(tree().xml);
  transaction.replace_children(tree().configuration(), replacement.tree().configuration());
  Attributes attributes = origin_attributes(origin, now);
  for (const char* name : {"validate-with", "crm_feature_set"}) {
    if (const pugi::xml_attribute given = replacement.tree().cib().attribute(name)) {
      attributes.emplace_back(name, given.value());
    }
  }
  transaction.set_attributes(tree().cib(), attributes);
  transaction.keep();
  tree().forget_lines();
  set_version(is_newer(theirs, ours) ? theirs : Version{ours.admin_epoch, ours.epoch + 1, 0});
  return Done{};
}

}  // namespace mainstay::cib
