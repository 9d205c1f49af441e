// SPDX-License-Identifier: Apache-2.0
// See started.h. One JSON file for each resource: a later release reads what an earlier one wrote.
#include "core/executor/started.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <stdexcept>
#include <string_view>
#include <utility>
#include <vector>

#include "core/agent/mainstay_agent_abi.h"
#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/log.h"
#include "core/model/operation_codes.h"

namespace mainstay::executor {
namespace {

constexpr std::string_view kSuffix = ".json";

/// The effect of an action on the record.
enum class Effect : std::uint8_t { none, starts, changes_role, reloads, probes, stops };

Effect effect_of(const model::ActionRequest& action) {
  if (action.interval != Duration{0}) {
    return Effect::none;
  }
  const std::string_view name = action.action;
  if (name == "promote" || name == "demote" || name == "migrate_to") {
    return Effect::changes_role;
  }
  return name == "start" || name == "migrate_from"    ? Effect::starts
         : name == "reload" || name == "reload-agent" ? Effect::reloads
         : name == "monitor"                          ? Effect::probes
         : name == "stop"                             ? Effect::stops
                                                      : Effect::none;
}

bool is_active(int exit_code) {
  return exit_code == model::kOcfOk || exit_code == model::kOcfRunningPromoted ||
         exit_code == model::kOcfDegraded || exit_code == model::kOcfDegradedPromoted;
}

/// The agent has not even tried.
bool is_refused(model::OperationStatus status, int exit_code) {
  return status == model::OperationStatus::not_installed ||
         (status == model::OperationStatus::done &&
          (exit_code == model::kOcfErrArgs || exit_code == model::kOcfErrInstalled ||
           exit_code == model::kOcfErrConfigured));
}

/// An unfinished activation may still take effect, so no probe disproves it. Only a stop does, if
/// the probe's policy permits one.
bool awaits_stop(const Started& entry, const model::ActionRequest& probe) {
  const auto policy = probe.meta.find("on-fail");
  const bool forbids_stop =
      policy != probe.meta.end() && (policy->second == "block" || policy->second == "ignore");
  return !forbids_stop && entry.unfinished != "stop" && entry.unfinished != "demote";
}

/// Whether the parameter is the action's, not the resource's. If the action does not mark its
/// parameters, any that the start lacked is treated as the action's.
bool is_own(const model::ActionRequest& action, const std::string& name,
            const model::Values& started_with) {
  if (name == "OCF_CHECK_LEVEL") {
    return true;
  }
  const auto& own = action.own_parameters;
  return own ? std::find(own->begin(), own->end(), name) != own->end()
             : !started_with.contains(name);
}

/// From the CIB; or it has no parameters, and there is nothing to mistake.
bool is_gone(const model::ActionRequest& action) {
  return action.parameters.empty();
}

/// Usually true, and checked before each monitor, so it copies nothing.
bool is_as_started(const model::ActionRequest& requested, const Started& entry) {
  std::size_t equal = 0;
  for (const auto& [name, value] : requested.parameters) {
    if (!is_own(requested, name, entry.parameters)) {
      const auto known = entry.parameters.find(name);
      if (known == entry.parameters.end() || known->second != value) {
        return false;
      }
      ++equal;
    }
  }
  const bool is_known = !is_gone(requested) ||
                        std::all_of(entry.meta.begin(), entry.meta.end(), [&](const auto& value) {
                          return requested.meta.contains(value.first);
                        });
  return is_known && requested.agent == entry.agent && equal == entry.parameters.size();
}

/// The attributes that a clone's agent needs to stop an instance, and the choice of implementation.
/// The others concern one action, or no agent reads them.
bool is_lasting(std::string_view meta) {
  constexpr std::array<std::string_view, 6> kBeginnings = {"clone",  "interleave", "promoted",
                                                           "master", "globally",   "agent"};
  return meta == "notify" ||
         std::any_of(kBeginnings.begin(), kBeginnings.end(),
                     [meta](std::string_view beginning) { return meta.starts_with(beginning); });
}

Started entry_of(const model::ActionRequest& action) {
  Started entry{.agent = action.agent, .force_shell = action.force_shell};
  for (const auto& [name, value] : action.parameters) {
    if (!is_own(action, name, action.parameters)) {
      entry.parameters[name] = value;
    }
  }
  for (const auto& [name, value] : action.meta) {
    if (is_lasting(name)) {
      entry.meta[name] = value;
    }
  }
  return entry;
}

Json to_json(const model::Values& values) {
  Json out = Json::object();
  for (const auto& [name, value] : values) {
    out[name] = value;
  }
  return out;
}

model::Values read_values(const Json& given) {
  model::Values values;
  for (const auto& [name, value] : given.items()) {
    values[name] = value.get<std::string>();
  }
  return values;
}

std::string text_of(const std::string& resource, const Started& entry) {
  Json text;  // An initializer list would build an array for each field.
  text["resource"] = resource;
  text["class"] = entry.agent.standard;
  text["provider"] = entry.agent.provider;
  text["type"] = entry.agent.type;
  text["parameters"] = to_json(entry.parameters);
  text["meta"] = to_json(entry.meta);
  text["shell"] = entry.force_shell;
  text["refused"] = entry.refused;
  text["unfinished"] = entry.unfinished;
  return to_line(text) + "\n";
}

/// As it is, where a file name can have it; the rest as %XX.
std::string entry_file(const std::string& resource) {
  std::string name;
  for (const char c : resource) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                       c == '-' || c == '_' || c == ':' || (c == '.' && !name.empty());
    name += plain ? std::string(1, c) : formatted("%{:02X}", static_cast<unsigned char>(c));
  }
  return name.append(kSuffix);
}

}  // namespace

StartedResources::StartedResources(Files& files, std::string directory)
    : files_(files), directory_(std::move(directory)) {
  if (directory_.empty()) {
    return;
  }
  if (const Status made = files_.make_directory(directory_, 0700); !made) {
    log(LogLevel::error, "started_records_unavailable",
        "cannot prepare the directory for the start parameters of resources; they will be lost if "
        "mainstayd restarts",
        {{"directory", directory_}, {"reason", made.error().context}});
  }
  for (const std::string& name : files_.list(directory_).value_or({})) {
    if (name.ends_with(kSuffix) && entries_.size() < kMaxCount) {
      read({files_, directory_ + "/" + name, kMaxFile});
    }
  }
}

void StartedResources::read(const RestartFile& file) {
  const Result<std::string> text = file.read();
  try {
    if (!text) {
      throw std::runtime_error(text.error().context);
    }
    const Json entry = parse_json(*text);
    const auto resource = entry.at("resource").get<std::string>();
    entries_[resource] = {.agent = {.standard = entry.at("class").get<std::string>(),
                                    .provider = entry.at("provider").get<std::string>(),
                                    .type = entry.at("type").get<std::string>()},
                          .parameters = read_values(entry.at("parameters")),
                          .meta = read_values(entry.at("meta")),
                          .force_shell = entry.value("shell", false),
                          .refused = entry.value("refused", false),
                          .unfinished = entry.value("unfinished", "")};
    lose_result(resource, Loss::daemon_exited);
  } catch (const std::exception& error) {
    log(LogLevel::warning, "started_record_unreadable",
        "cannot read the saved start parameters of a resource; probing it with the configured "
        "ones. If they changed since it started, check that the old instance is not still active",
        {{"file", file.path()}, {"reason", error.what()}});
  }
}

std::optional<model::ActionRequest> StartedResources::fitted(
    const model::ActionRequest& requested) const {
  const auto found = entries_.find(requested.resource);
  const Effect effect = effect_of(requested);
  if (found == entries_.end() || effect == Effect::starts || effect == Effect::reloads ||
      is_as_started(requested, found->second) ||
      requested.meta.contains(model::kAdoptsParameters)) {
    return std::nullopt;
  }
  const Started& entry = found->second;
  if (entry.refused && !is_gone(requested)) {
    return std::nullopt;
  }
  model::ActionRequest fitting = requested;
  fitting.agent = entry.agent;
  fitting.parameters = entry.parameters;
  for (const auto& [name, value] : requested.parameters) {
    if (is_own(requested, name, entry.parameters)) {
      fitting.parameters[name] = value;
    }
  }
  if (is_gone(requested)) {
    fitting.meta.insert(entry.meta.begin(), entry.meta.end());
    fitting.force_shell = fitting.force_shell || entry.force_shell;
  }
  return fitting;
}

bool StartedResources::is_over(const model::ActionRequest& fitting, model::OperationStatus status,
                               int exit_code) {
  return effect_of(fitting) == Effect::probes &&
         (is_refused(status, exit_code) ||
          (status == model::OperationStatus::done && exit_code == model::kOcfNotRunning));
}

std::optional<model::ActionRequest> StartedResources::after_adoption(
    const model::ActionRequest& action, model::OperationStatus status, int exit_code) const {
  if (!action.meta.contains(model::kAdoptsParameters) ||
      status == model::OperationStatus::cancelled ||
      (status == model::OperationStatus::done && is_active(exit_code))) {
    return std::nullopt;
  }
  model::ActionRequest ordinary = action;
  ordinary.meta.erase(model::kAdoptsParameters);
  return fitted(ordinary) ? std::optional(std::move(ordinary)) : std::nullopt;
}

std::string StartedResources::doubt(const model::ActionRequest& action,
                                    model::OperationStatus status, int exit_code) const {
  // The history has a reload that has not run as a probe, whose refusal means "stopped".
  if (effect_of(action) == Effect::reloads && status != model::OperationStatus::done &&
      (is_refused(status, exit_code) || is_refused(model::OperationStatus::done, exit_code))) {
    return "the resource is active on this node, but its agent cannot reload it";
  }
  const auto found = entries_.find(action.resource);
  if (effect_of(action) != Effect::probes || found == entries_.end() || found->second.refused ||
      status == model::OperationStatus::cancelled || action.agent.standard == "stonith") {
    return {};
  }
  if (const auto loss = unreported_.find(action.resource); loss != unreported_.end()) {
    return formatted("the {} action {}, so the resource may be partly active",
                     found->second.unfinished,
                     loss->second == Loss::daemon_exited ? "had not succeeded when mainstayd exited"
                                                         : "has not succeeded");
  }
  return is_refused(status, exit_code) ? "the resource was started on this node and may still be "
                                         "active, but its agent cannot check it"
                                       : "";
}

Status StartedResources::begins(const model::ActionRequest& action) {
  if (action.meta.contains(agent::kNodeCheck)) {
    return try_record(action);
  }
  const Effect effect = effect_of(action);
  Status recorded = Done{};
  if (effect == Effect::starts) {
    Started entry = entry_of(action);
    entry.unfinished = action.action;
    recorded = keep(action.resource, std::move(entry));
  } else if (effect == Effect::stops || effect == Effect::changes_role) {
    recorded = set_unfinished(action.resource, action.action);
  }
  // Fencing and stops make the cluster safer. A live migration has arrived already.
  if (!recorded && (action.action == "start" || action.action == "promote") &&
      action.agent.standard != "stonith") {
    return within("cannot record the action before it runs", recorded.error());
  }
  if (effect == Effect::starts || effect == Effect::stops) {
    unreported_.erase(action.resource);
  }
  return Done{};
}

/// A full or read-only directory is an outage of the node, because it makes every start fail.
Status StartedResources::try_record(const model::ActionRequest& check) const {
  if (directory_.empty()) {
    return Done{};
  }
  const RestartFile file(files_, directory_ + "/check", kMaxFile);
  const Status written = file.save(text_of(check.resource, entry_of(check)));
  file.remove();
  return written ? written : within("cannot record a start", written.error());
}

Status StartedResources::set_unfinished(const std::string& resource, const std::string& action) {
  const auto found = entries_.find(resource);
  if (found == entries_.end()) {
    return Done{};
  }
  Started entry = found->second;
  entry.unfinished = action;
  return keep(resource, std::move(entry));
}

/// The action has run, so a record that cannot be written is only logged.
void StartedResources::ended(const model::ActionRequest& action, model::OperationStatus status,
                             int exit_code) {
  const Effect effect = effect_of(action);
  const bool done = status == model::OperationStatus::done;
  const bool good = done && exit_code == model::kOcfOk;
  if ((effect == Effect::starts || effect == Effect::changes_role) && good) {
    unreported_.erase(action.resource);
    static_cast<void>(set_unfinished(action.resource, ""));
  } else if (effect == Effect::starts) {
    // The source of a migration may have moved the resource here without this agent.
    if (is_refused(status, exit_code) && action.action != "migrate_from") {
      Started entry = entry_of(action);
      entry.refused = true;
      static_cast<void>(keep(action.resource, std::move(entry)));
    }
  } else if (effect == Effect::probes) {
    if (done && is_active(exit_code)) {
      static_cast<void>(keep(action.resource, entry_of(action)));
    } else if (done && exit_code == model::kOcfNotRunning) {
      forget(action.resource);
    } else if (const auto found = entries_.find(action.resource);
               found != entries_.end() && status != model::OperationStatus::cancelled &&
               !awaits_stop(found->second, action)) {
      // The cluster now has the failure. The probe after a cleanup gets the agent's own result.
      unreported_.erase(action.resource);
    }
  } else if (effect == Effect::reloads && good) {
    static_cast<void>(keep(action.resource, entry_of(action)));
  } else if (effect == Effect::stops && good) {
    forget(action.resource);
  }
}

Status StartedResources::keep(const std::string& resource, Started entry) {
  const auto known = entries_.find(resource);
  if (known != entries_.end() && known->second == entry && !unsaved_.contains(resource)) {
    return Done{};
  }
  if (known == entries_.end() && entries_.size() >= kMaxCount) {
    log(LogLevel::warning, "started_records_full",
        "cannot save the resource's start parameters: too many resources are active on this node",
        {{"resource", resource}, {"most", std::to_string(kMaxCount)}});
    return fail(Errc::limit_exceeded, "too many resources are active on this node");
  }
  Status written = directory_.empty() ? Done{} : file_of(resource).save(text_of(resource, entry));
  unsaved_.erase(resource);
  if (!written) {
    unsaved_.insert(resource);
    log(LogLevel::error, "started_record_not_saved",
        "cannot save the resource's start parameters; they will be lost if mainstayd restarts",
        {{"resource", resource}, {"reason", written.error().context}});
  }
  entries_[resource] = std::move(entry);
  return written;
}

void StartedResources::lose_result(const std::string& resource, Loss loss) {
  const auto found = entries_.find(resource);
  if (found != entries_.end() && !found->second.unfinished.empty()) {
    unreported_.try_emplace(resource, loss);
  }
}

void StartedResources::forget(const std::string& resource) {
  unreported_.erase(resource);
  unsaved_.erase(resource);
  if (entries_.erase(resource) > 0 && !directory_.empty()) {
    file_of(resource).remove();
  }
}

void StartedResources::check(Invariants& invariants) const {
  for (const auto& [resource, loss] : unreported_) {
    invariants.require(entries_.contains(resource), "an interrupted start counts as started",
                       resource);
  }
  for (const std::string& resource : unsaved_) {
    invariants.require(entries_.contains(resource), "an unsaved start counts as started", resource);
  }
}

RestartFile StartedResources::file_of(const std::string& resource) const {
  return {files_, directory_ + "/" + entry_file(resource), kMaxFile};
}

}  // namespace mainstay::executor
