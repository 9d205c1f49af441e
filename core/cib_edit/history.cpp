// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/history.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/cib/duration.h"
#include "core/cib/evidence.h"
#include "core/cib/failures.h"
#include "core/cib/history.h"
#include "core/cib/node_state.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/offline_nodes.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/model/healing_step.h"
#include "core/model/operation_codes.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cib_edit {
namespace {

using Names = std::set<std::string>;

/// "C:1" is an instance of "C".
std::string without_instance(const std::string& id) {
  const std::size_t colon = id.find(':');
  return colon == std::string::npos ? id : id.substr(0, colon);
}

/// "Web" of "fail-count-Web#monitor_10000"; "" if the attribute is another.
std::string resource_of_attribute(const std::string& name) {
  for (const std::string_view prefix : std::array<std::string_view, 3>{
           cib::kFailCountPrefix, cib::kLastFailurePrefix, model::kHealingPrefix}) {
    if (name.rfind(prefix, 0) == 0) {
      const std::string rest = name.substr(prefix.size());
      return rest.substr(0, rest.find('#'));
    }
  }
  return {};
}

bool is_failure(const pugi::xml_node& op) {
  const int rc = op.attribute("rc-code").as_int();
  const bool probe = std::string_view(op.attribute("operation").value()) == "monitor" &&
                     op.attribute("interval").as_int() == 0;
  const bool is_state =
      rc == model::kOcfOk || rc == model::kOcfNotRunning || rc == model::kOcfRunningPromoted;
  if (op.attribute("op-status").as_int() == model::kOpPending || (probe && is_state)) {
    return false;
  }
  return rc != cib::expected_rc(op.attribute("transition-key").value()) ||
         op.attribute("op-status").as_int() > 0;
}

bool is_failure_record(const pugi::xml_node& op) {
  const std::string_view id = op.attribute("id").value();
  constexpr std::string_view kSuffix = "_last_failure_0";
  return id.size() > kSuffix.size() && id.substr(id.size() - kSuffix.size()) == kSuffix;
}

/// Attribute values come from results of the cluster: never a quote, but not trusted with one.
bool quotable(std::string_view value) {
  return !value.contains('\'');
}

void remove_all(cib::Change& change, const std::string& path) {
  cib::Edit edit;
  edit.kind = cib::Edit::Kind::remove_all;
  edit.path = path;
  change.push_back(edit);
}

/// By node, the managed resources that run there and are not failed.
std::map<std::string, Names> running_resources(const cib::Document& cib) {
  std::map<std::string, Names> running;
  const auto state = scheduler::read_cluster_state(cib.root(), LocalTime{});
  if (!state) {
    return running;
  }
  for (const model::Resource& resource : state->resources) {
    if (resource.managed && !resource.failed && resource.running_on.size() == 1) {
      running[state->nodes[static_cast<std::size_t>(resource.running_on[0])].name].insert(
          resource.base);
    }
  }
  return running;
}

class NodeCleaner {
 public:
  NodeCleaner(cib::Change& change, const pugi::xml_node& node_state, const Failures& which,
              Forget what, const Names& running)
      : change_(change),
        state_(node_state),
        which_(which),
        what_(what),
        running_(running),
        path_(std::string("/cib/status/node_state[@id='") + node_state.attribute("id").value() +
              "']") {}

  /// Returns the resources that were left out because they may be active on this offline node.
  Strings clean(const Names& wanted, bool everything) {
    Strings kept;
    for (const pugi::xml_node history :
         state_.child("lrm").child("lrm_resources").children("lrm_resource")) {
      const std::string id = history.attribute("id").value();
      if (!(everything || wanted.contains(without_instance(id))) || !quotable(id)) {
        continue;
      }
      if (cib::is_offline(state_) && cib::may_be_active(history)) {
        kept.push_back(without_instance(id));
      } else {
        clean_history(history);
      }
    }
    clean_fail_counts(wanted, everything, kept);
    return kept;
  }

 private:
  void clean_fail_counts(const Names& wanted, bool everything, const Strings& kept) {
    for (const pugi::xml_node set :
         state_.child("transient_attributes").children("instance_attributes")) {
      for (const pugi::xml_node pair : set.children("nvpair")) {
        const std::string name = pair.attribute("name").value();
        const std::string resource = resource_of_attribute(name);
        if (!resource.empty() && (everything || wanted.contains(without_instance(resource))) &&
            !std::ranges::contains(kept, without_instance(resource)) &&
            which_.are_of(name.substr(name.find('#') + 1)) &&
            quotable(pair.attribute("id").value())) {
          remove_all(change_, path_ + "//nvpair[@id='" + pair.attribute("id").value() + "']");
        }
      }
    }
  }

  /// For an online node the path matches only while the node is online, so the history survives if
  /// the node leaves between the reading and the change.
  std::string history_path() const {
    const std::string id = state_.child("lrm").attribute("id").value();
    const bool is_guarded = std::string_view(state_.attribute("crmd").value()) == "online" &&
                            id == state_.attribute("id").value();
    return is_guarded ? "/cib/status/node_state[@crmd='online']/lrm[@id='" + id + "']" : path_;
  }

  bool is_meant(const pugi::xml_node& op) const {
    return which_.are_of(op.attribute("operation").value(),
                         Duration(op.attribute("interval").as_llong()));
  }

  /// Whether the cluster has started the resource here again. It would appear as stopped during a
  /// probe. Any other resource may have been repaired or started by hand.
  bool has_recovered(const pugi::xml_node& history, const pugi::xml_node& failure) const {
    const std::string id = history.attribute("id").value();
    const pugi::xml_node last = history.find_child_by_attribute("id", (id + "_last_0").c_str());
    const auto last_call = last.attribute("call-id").as_llong();
    return running_.contains(without_instance(id)) && is_failure_record(failure) &&
           (last_call < 0 || failure.attribute("call-id").as_llong() <= last_call);
  }

  void clean_history(const pugi::xml_node& history) {
    const std::string path =
        history_path() + "//lrm_resource[@id='" + history.attribute("id").value() + "']";
    const auto operations = history.children("lrm_rsc_op");
    const auto needs_probe = [&](const pugi::xml_node& op) {
      return is_meant(op) && is_failure(op) && !has_recovered(history, op);
    };
    if (what_ == Forget::all || std::any_of(operations.begin(), operations.end(), needs_probe)) {
      remove_all(change_, path);
      return;
    }
    for (const pugi::xml_node op : operations) {
      if (is_meant(op) && is_failure_record(op) && quotable(op.attribute("id").value())) {
        remove_all(change_, path + "/lrm_rsc_op[@id='" + op.attribute("id").value() + "']");
      }
    }
  }

  cib::Change& change_;
  pugi::xml_node state_;
  const Failures& which_;
  Forget what_;
  const Names& running_;
  std::string path_;
};

/// A deleted resource is known by its history until it is stopped.
bool has_any_history(const cib::Document& cib, const std::string& resource) {
  return !cib.root()
              .child("status")
              .find_node([&](const pugi::xml_node& each) {
                return std::string_view(each.name()) == "lrm_resource" &&
                       without_instance(each.attribute("id").value()) == resource;
              })
              .empty();
}

void report_cleanup(CibChange& change, const std::string& uname, const Names& wanted,
                    const Strings& kept) {
  if (!kept.empty()) {
    change.warnings.push_back(formatted("{}, so the operation history was not cleared. {}",
                                        offline_active_text(uname, kept),
                                        offline_active_remedy(uname)));
  }
  for (const std::string& id : wanted) {
    if (!std::ranges::contains(kept, id)) {
      change.messages.push_back(formatted("Cleaned up {} on {}", id, uname));
    }
  }
}

}  // namespace

bool Failures::are_of(std::string_view its_operation, Duration its_interval) const {
  return (operation.empty() || operation == its_operation) &&
         interval.value_or(its_interval) == its_interval;
}

bool Failures::are_of(std::string_view key) const {
  const std::size_t end = std::min(key.rfind('_'), key.size());
  const auto milliseconds =
      leading_number<Duration::rep>(key.substr(std::min(end + 1, key.size()))).value_or(0);
  return are_of(key.substr(0, end), Duration(milliseconds));
}

Result<Failures> parse_failures(const Strings& words) {
  Failures which;
  for (const std::string& word : words) {
    const auto [name, value] = split_option(word).value_or({"", word});
    if (name.empty() && which.resource.empty()) {
      which.resource = value;
    } else if (name == "node" || (name.empty() && which.node.empty())) {
      which.node = value;
    } else if (name == "operation") {
      which.operation = value;
    } else if (const auto length = cib::parse_duration(value); name == "interval" && length) {
      which.interval = *length;
    } else {
      return usage_error(
          "'" + word +
          "' is not a valid argument. Use node=NODE, operation=NAME or interval=DURATION");
    }
  }
  return which.interval && which.operation.empty()
             ? usage_error("'interval' requires an operation. Add operation=NAME")
             : Result<Failures>(which);
}

Result<CibChange> forget_history(const cib::Document& cib, const Failures& which, Forget what,
                                 bool strict) {
  const std::string& resource = which.resource;
  const std::string& node = which.node;
  Names wanted;
  if (!resource.empty()) {
    const pugi::xml_node found = find_resource(cib, without_instance(resource));
    if (found) {
      for (const pugi::xml_node primitive : primitives_of(strict ? found : outermost(found))) {
        wanted.insert(primitive.attribute("id").value());
      }
    } else if (has_any_history(cib, without_instance(resource))) {
      wanted.insert(without_instance(resource));
    } else {
      return fail(Errc::not_found, "Resource '" + resource + "' does not exist");
    }
  }
  if (!node.empty() && !is_node_name(cib, node)) {
    return no_such_node(node);
  }
  CibChange change;
  auto running = what == Forget::failures ? running_resources(cib) : std::map<std::string, Names>();
  for (const pugi::xml_node state : cib.root().child("status").children("node_state")) {
    const std::string uname = state.attribute("uname").value();
    if (!node.empty() && node != uname) {
      continue;
    }
    const Strings kept = NodeCleaner(change.edits, state, which, what, running[uname])
                             .clean(wanted, resource.empty());
    report_cleanup(change, uname, wanted, kept);
  }
  if (resource.empty()) {
    change.messages.push_back(formatted("Cleaned up all {}resources on {}",
                                        change.warnings.empty() ? "" : "other ",
                                        node.empty() ? "all nodes" : node));
  }
  return change;
}

cib::Change forget_monitors(const cib::Document& cib, const std::string& node,
                            const std::string& resource) {
  const pugi::xml_node history =
      cib.root()
          .child("status")
          .find_child_by_attribute("node_state", "uname", node.c_str())
          .child("lrm")
          .child("lrm_resources")
          .find_child_by_attribute("lrm_resource", "id", resource.c_str());
  cib::Change change;
  for (const pugi::xml_node op : history.children("lrm_rsc_op")) {
    const std::string id = op.attribute("id").value();
    if (id.starts_with(resource + "_monitor_") && op.attribute("interval").as_llong() > 0 &&
        op.attribute("op-status").as_int() == model::kOpDone &&
        op.attribute("rc-code").as_int() == model::kOcfOk && quotable(node) && quotable(id)) {
      remove_all(change,
                 formatted("/cib/status/node_state[@uname='{}']//lrm_rsc_op[@id='{}']", node, id));
    }
  }
  return change;
}

}  // namespace mainstay::cib_edit
