// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/file_plan.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <set>

#include <pugixml.hpp>

#include "core/agent_kit/agent_verdict.h"
#include "core/base/format.h"
#include "core/base/memory.h"
#include "core/base/read_file.h"
#include "core/base/text.h"
#include "core/cib/digest.h"
#include "core/client/acting_user.h"
#include "core/client/remote_session.h"
#include "core/config_yaml/target_roles.h"
#include "core/config_yaml/yaml_parser.h"
#include "core/forecast/assumptions.h"
#include "core/report/name_list.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

Result<std::string> external_secret(const std::filesystem::path& config_file,
                                    const std::string& source, const std::string& name) {
  constexpr std::size_t kMaxSecretBytes = 64UL << 10U;
  if (is_remote_session()) {
    return fail(Errc::permission_denied,
                "references to files and environment variables are not available through the REST "
                "API or the web UI. Send the value, or use {secret: keep}");
  }
  if (source == "env") {
    const char* const value = std::getenv(name.c_str());  // NOLINT(concurrency-mt-unsafe)
    return value != nullptr
               ? Result<std::string>(value)
               : fail(Errc::not_found, "the environment variable '" + name +
                                           "' is not set. Export it, or use {secret: keep}");
  }
  auto text = read_file(config_file.parent_path() / name, kMaxSecretBytes);
  if (text) {
    return std::string(trimmed_end(without_byte_order_mark(*text), "\r\n"));
  }
  return text;
}

}  // namespace

std::string FilePlan::text() const {
  return config_yaml::difference_text(proposal.differences) + "\n" + actions.text;
}

std::string FilePlan::text_with_id() const {
  return has_edits() ? formatted("{}\nTo apply only this plan: mainstay --if-plan {} apply FILE\n",
                                 text(), actions.digest)
                     : text();
}

OrderedJson FilePlan::json() const {
  OrderedJson result = OrderedJson::parse(actions.json);
  result["plan"] = actions.digest;
  result["changed"] = has_edits();
  result["differences"] = config_yaml::difference_json(proposal.differences);
  return result;
}

FilePlanner::FilePlanner(const Invocation& invocation, config_yaml::ConfigFile file)
    : invocation_(&invocation), file_(std::move(file)) {}

Result<FilePlanner> FilePlanner::open(const Invocation& invocation) {
  const std::string& path = invocation.args.at(0);
  if (is_remote_session() && path != "-") {
    return fail(Errc::permission_denied,
                "the REST API cannot read files on a node. Use '-' as the file, and send the "
                "document in 'input'");
  }
  auto text = read_file(path, config_yaml::kMaxFileBytes);
  if (!text) {
    return text.error();
  }
  constexpr std::size_t kMemoryPerByte = 500;  // for the trees, the copies of the CIB and the plan
  constexpr std::size_t kMaxExpectedMemory = 1UL << 30U;
  expect_memory(std::min(kMemoryPerByte * text->size(), kMaxExpectedMemory));
  auto file = config_yaml::import_file(std::move(*text), path == "-" ? "input" : path,
                                       [&path](const std::string& source, const std::string& name) {
                                         return external_secret(path, source, name);
                                       });
  return file ? Result<FilePlanner>(FilePlanner(invocation, std::move(*file))) : file.error();
}

bool FilePlanner::may_be_restricted() const {
  return !invocation_->cib().is_file() && !acting_user(user_name()).privileged;
}

Result<Strings> FilePlanner::validate_on_this_node(const config_yaml::Proposal& proposal) const {
  std::set<std::string> ids;
  for (const auto& [id, line] : proposal.redefined) {
    ids.insert(id);
  }
  config_yaml::Problems problems(file_.name, invocation_->force);
  for (const auto& [id, reason] : validation_errors(*invocation_, proposal.result, ids)) {
    problems.overridable(proposal.redefined.at(id),
                         formatted("the agent rejects resource '{}': {}", id, reason));
  }

  return problems.has_errors() ? problems.failure() : Result<Strings>(problems.warnings());
}

/// The cluster would stop deleted resources too, but in no order: their constraints are gone.
Status FilePlanner::plan_stops(const Snapshot& at, FilePlan& plan) const {
  const auto state = scheduler::read_cluster_state(at.cib.root(), at.now);
  if (!state) {
    return state.error();
  }
  const std::set<std::string> deleted(plan.proposal.deleted.begin(), plan.proposal.deleted.end());
  std::set<std::string> active;
  for (const model::Resource& resource : state->resources) {
    // Fence devices must remain usable while the other resources stop.
    if (!deleted.contains(resource.base) || resource.running_on.empty() ||
        resource.agent.standard == "stonith") {
      continue;
    }
    if (!resource.managed) {
      return fail(
          Errc::conflict,
          formatted("cannot delete resource '{}': it is active, but unmanaged, blocked or in "
                    "maintenance mode. Check 'mainstay status', or use 'mainstay apply --no-stop'",
                    resource.base));
    }
    active.insert(resource.base);
  }
  if (active.empty()) {
    return Done{};
  }
  plan.stopped_first.assign(active.begin(), active.end());
  const auto stops = report::plan_change(
      at.cib, {config_yaml::pause_primitives(at.cib, plan.stopped_first, "", false).edits, {}, {}},
      at.now);
  if (!stops) {
    return stops.error();
  }
  Strings others = stops->interrupted;
  std::erase_if(
      others, [&](const std::string& id) { return deleted.contains(id.substr(0, id.find(':'))); });
  if (!others.empty()) {
    plan.proposal.change.warnings.push_back(
        formatted("stopping the deleted resources also interrupts {}. To avoid this, first apply a "
                  "file that only removes the dependencies",
                  report::listed_names(others)));
  }
  return Done{};
}

Result<FilePlan> FilePlanner::plan(const Snapshot& at, const forecast::Assumptions& events) {
  const auto lookup = [this](const model::AgentName& name) -> const Result<agent::AgentInfo>& {
    if (!agents_.contains(name)) {
      agents_.emplace(name, invocation_->agents().describe(name));
    }
    return agents_.at(name);
  };
  const bool is_file = invocation_->cib().is_file();
  auto proposal = config_yaml::propose(at.cib, file_, lookup,
                                       {.force = invocation_->force,
                                        .may_add_nodes = is_file,
                                        .may_be_partial = may_be_restricted(),
                                        .restricted_user = at.is_partial ? user_name() : "",
                                        .cluster = at.cluster ? &*at.cluster : nullptr});
  if (!proposal) {
    return proposal.error();
  }
  if (!validation_) {
    validation_ = proposal->redefined.empty() ? Strings() : validate_on_this_node(*proposal);
  }
  if (!*validation_) {
    return validation_->error();
  }
  std::ranges::copy(proposal->lost_state, std::back_inserter(proposal->change.warnings));
  std::ranges::copy(**validation_, std::back_inserter(proposal->change.warnings));
  FilePlan result{.proposal = std::move(*proposal)};
  const bool stops_first =
      !is_file && !result.proposal.deleted.empty() && !invocation_->has("no-stop");
  const Status stoppable = stops_first ? plan_stops(at, result) : Done{};
  auto actions = stoppable ? report::plan_applied_change(
                                 at.cib, result.has_edits() ? result.proposal.result : at.cib,
                                 result.proposal.change, cib_edit::moment_of(at), events)
                           : stoppable.error();
  if (!actions) {
    return actions.error();
  }
  result.actions = std::move(*actions);
  result.actions.digest =
      cib::md5_hex(result.actions.digest + report::configuration_version(at.cib) +
                   config_yaml::difference_text(result.proposal.differences));
  return result;
}

}  // namespace mainstay::cli
