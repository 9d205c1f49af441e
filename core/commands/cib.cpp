// SPDX-License-Identifier: Apache-2.0
// `mainstay cluster cib`, `cib-push`, `edit` and `verify`.
#include <map>
#include <set>
#include <utility>
#include <vector>

#include <pugixml.hpp>

#include "core/agent_kit/agent_verdict.h"
#include "core/base/format.h"
#include "core/base/process.h"
#include "core/base/write_file.h"
#include "core/cib/evidence.h"
#include "core/cib/node_names.h"
#include "core/cib/patch.h"
#include "core/cib/print.h"
#include "core/cib/remote_nodes.h"
#include "core/cib/settings.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_changes.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/create_resource.h"
#include "core/cib_edit/file_lineage.h"
#include "core/cib_edit/mistakes.h"
#include "core/cib_edit/replacement.h"
#include "core/cib_edit/settings.h"
#include "core/client/cib_file.h"
#include "core/client/invocation.h"
#include "core/client/node_hazards.h"
#include "core/client/planned.h"
#include "core/client/temporary_directory.h"
#include "core/commands/groups.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/remote_hosts.h"
#include "core/report/config/verify.h"

namespace mainstay::cli {
namespace {

struct FileAndScope {
  Strings files;
  std::string scope;     ///< "configuration", or a section of it; empty: all
  std::string original;  ///< the file that a change was made from
};

Result<FileAndScope> read_scope(const Invocation& invocation) {
  FileAndScope request{
      .files = {}, .scope = invocation.has("config") ? "configuration" : "", .original = ""};
  for (const std::string& word : invocation.args) {
    const auto [name, value] = split_option(word).value_or({});
    if (name == "scope" &&
        !cib::is_one_of(value, {"acls", "alerts", "configuration", "constraints", "crm_config",
                                "fencing-topology", "nodes", "op_defaults", "resources",
                                "rsc_defaults", "tags"})) {
      return fail(Errc::invalid_input,
                  "invalid CIB scope '" + value +
                      "'. Use 'configuration' or one of its sections, such as 'resources'");
    }
    if (name == "scope" || name == "diff-against") {
      (name == "scope" ? request.scope : request.original) = value;
    } else {
      request.files.push_back(word);
    }
  }
  return request.scope.empty() || request.original.empty()
             ? Result<FileAndScope>(request)
             : fail(Errc::invalid_input, "Cannot use both scope and diff-against");
}

bool is_older(const cib::Version& one, const cib::Version& other) {
  return std::pair(one.admin_epoch, one.epoch) < std::pair(other.admin_epoch, other.epoch);
}

/// A saved configuration or section lacks the enclosing elements.
Result<cib::Document> parse_saved(Result<std::string> text, const std::string& file,
                                  const std::string& scope) {
  if (!text) {
    return text.error();
  }
  const auto begins = [&text](const std::string& tag) { return text->find("<" + tag); };
  if (begins("cib") == std::string::npos && begins("configuration") != std::string::npos) {
    *text = "<cib>" + text->substr(begins("configuration")) + "</cib>";
  } else if (begins("cib") == std::string::npos && !scope.empty() &&
             begins(scope) != std::string::npos) {
    *text = "<cib><configuration>" + text->substr(begins(scope)) + "</configuration></cib>";
  }
  return cib_edit::parse_replacement(*text, file, scope);
}

/// Keeps the changes that others have made since `original` was saved.
Status push_difference(CibAccess access, cib::Document changed, const std::string& original,
                       const std::string& scope) {
  const auto before = parse_saved(read_cib_text(original), original, scope);
  if (!before) {
    return before.error();
  }
  changed.set_version(before->version());
  const auto without_status = [](const cib::Document& cib) {
    return *cib::Document::parse(cib.configuration_text(), "");
  };
  const std::string patch = cib::patch_between(without_status(*before), without_status(changed));
  if (patch.empty()) {
    print_notice("The new CIB is the same as the original CIB, nothing to push.");
  }
  access.refuses_dangers = false;
  return patch.empty() ? Done{} : access.patch(patch);
}

/// A file as it was read for a push.
struct SavedFile {
  std::string name;
  std::string_view text;
  cib::Document cib;
};

/// A file without a lineage has only its version. With a scope, one that no cluster has written
/// replaces the configuration on purpose. A higher admin_epoch does so too.
Status check_is_current(const SavedFile& file, const cib::Document& present, bool has_scope) {
  const cib::Version version = file.cib.version();
  const bool has_version = static_cast<bool>(file.cib.root().attribute("cib-last-written"));
  const bool is_stale =
      cib_edit::has_lineage(file.text) && version.admin_epoch <= present.version().admin_epoch
          ? cib_edit::lacks_changes(file.text, file.cib, present)
          : (has_version || !has_scope) && is_older(version, present.version());
  if (!is_stale) {
    return Done{};
  }
  return fail(Errc::conflict,
              formatted("cannot push {}: the cluster's CIB has changed since the file was saved. "
                        "Repeat your change on a fresh copy, or use --force to overwrite the newer "
                        "configuration",
                        file.name));
}

Status push_section(const Invocation& invocation, const SavedFile& file, const std::string& scope) {
  const std::string xml = cib_edit::xml_text(cib_edit::section(file.cib, scope.c_str()));
  CibAccess access = invocation.cib();
  access.refuses_dangers = false;
  const auto pushed = access.change([&](const Snapshot& at) -> Result<CibChange> {
    if (const Status current =
            invocation.force || !at.cluster ? Done{} : check_is_current(file, at.cib, true);
        !current) {
      return current.error();
    }
    const bool is_there = cib_edit::section(at.cib, scope.c_str());
    CibChange change;
    change.edits = {{.kind = is_there ? cib::Edit::Kind::replace : cib::Edit::Kind::create,
                     .path = "/cib/configuration" + (is_there ? "/" + scope : ""),
                     .xml = xml}};
    return change;
  });
  return pushed ? Status(Done{}) : pushed.error();
}

Status push_whole(const Invocation& invocation, SavedFile file, bool has_scope) {
  const CibAccess access = invocation.cib();
  if (access.is_file()) {
    return access.replace(file.cib.text());
  }
  const auto present = access.load();
  if (!present) {
    return present.error();
  }
  const std::vector<model::Member>& hosts = present->cluster->view.members;
  if (const Strings clashes = cib::clashing_names(file.cib, hosts); !clashes.empty()) {
    return fail(Errc::conflict, join(clashes, "; "));
  }
  const Strings warnings = cib::other_names(file.cib, hosts);
  if (Status current = invocation.force ? Done{} : check_is_current(file, present->cib, has_scope);
      !current) {
    return current;
  }
  // The daemon then rejects the push if another change comes first.
  if (file.cib.version().admin_epoch <= present->cib.version().admin_epoch &&
      (has_scope || cib_edit::has_lineage(file.text))) {
    file.cib.set_version(present->cib.version());
  }
  Status replaced =
      invocation.force ? access.overwrite(std::move(file.cib)) : access.replace(file.cib.text());
  for (const std::string& sentence : replaced ? warnings : Strings{}) {
    print_warning(sentence);
  }
  return replaced;
}

/// Waits for the primitives that the push has added, enabled, disabled, or changed while they ran.
int await_push(const Invocation& invocation, const cib::Document& before,
               const cib::Document& after) {
  std::set<std::string> active;
  for (const cib::ActiveResource& each : cib::active_resources(before, "")) {
    active.insert(each.resource.substr(0, each.resource.find(':')));
  }
  std::map<std::string, pugi::xml_node> old;
  for (const pugi::xml_node each :
       cib_edit::primitives_of(cib_edit::section(before, "resources"))) {
    old[cib_edit::id_of(each)] = each;
  }
  const cib::Settings old_settings(before);
  const cib::Settings settings(after);
  std::vector<cib_edit::Expectation> stopped;
  std::set<std::string> started;
  for (const pugi::xml_node each : cib_edit::primitives_of(cib_edit::section(after, "resources"))) {
    const std::string id = cib_edit::id_of(each);
    const bool was_enabled = old[id] && !old_settings.is_disabled(old[id]);
    if (was_enabled && settings.is_disabled(each)) {
      stopped.push_back({id, cib_edit::Expectation::Kind::stopped});
    } else if (!was_enabled ||
               (active.contains(id) && cib_edit::xml_text(old[id]) != cib_edit::xml_text(each))) {
      started.insert(id);
    }
  }
  return await_outcome(invocation, stopped, started);
}

int push_file(const Invocation& invocation, const FileAndScope& request) {
  const Result<std::string> text = read_cib_text(request.files[0]);
  auto saved = parse_saved(text, request.files[0], request.scope);
  if (!saved) {
    return print_error(saved.error());
  }
  if (const Status kept = check_quorum(invocation, *saved); !kept) {
    return print_error(kept.error());
  }
  if (!cib::remote_definitions(*saved).empty()) {
    provide_cluster_secret(invocation);
  }
  const auto before = wait_timeout(invocation) ? invocation.cib().load() : Error{};
  const bool is_whole = request.scope.empty() || request.scope == "configuration";
  const Status pushed =
      !request.original.empty()
          ? push_difference(invocation.cib(), std::move(*saved), request.original, request.scope)
      : is_whole
          ? push_whole(invocation, {request.files[0], *text, std::move(*saved)},
                       !request.scope.empty())
          : push_section(invocation, {request.files[0], *text, std::move(*saved)}, request.scope);
  if (!pushed) {
    return print_error(pushed.error());
  }
  print_notice("CIB updated");
  const auto after = before ? invocation.cib().load() : Error{};
  return after ? await_push(invocation, before->cib, after->cib) : await_outcome(invocation);
}

int push(const Invocation& invocation) {
  const auto request = read_scope(invocation);
  if (!request || request->files.size() != 1) {
    return request ? print_usage_error("pushing a CIB requires exactly one file")
                   : print_error(request.error());
  }
  return push_file(invocation, *request);
}

int save(const Invocation& invocation) {
  const auto request = read_scope(invocation);
  if (!request || request->files.size() > 1) {
    return request ? print_usage_error("'cluster cib' accepts at most one file")
                   : print_error(request.error());
  }
  const auto snapshot = invocation.cib().load();
  if (!snapshot) {
    return print_error(snapshot.error());
  }
  const pugi::xml_node part = request->scope == "configuration"
                                  ? snapshot->cib.root().child("configuration")
                                  : cib_edit::section(snapshot->cib, request->scope.c_str());
  if (!request->scope.empty() && !part) {
    return print_error(
        fail(Errc::not_found, "the configuration has no '" + request->scope + "' section"));
  }
  std::string text = request->scope.empty() ? snapshot->cib.text() : "";
  if (!request->scope.empty()) {
    cib::print(text, part, 0);
  }
  if (request->files.empty()) {
    print(text);
    return kDone;
  }
  if (!request->scope.empty()) {  // It has no version of its own.
    text += cib_edit::lineage_comment("", snapshot->cib, snapshot->cib);
  }
  const Status written = write_file(request->files[0], text, 0600);  // It has the passwords.
  return written ? kDone : print_error(written.error());
}

/// Pushes the edited file. If that fails, the file is kept.
int edit(const Invocation& invocation) {
  constexpr const char* kKept = "cib.edited.xml";
  const TemporaryDirectory directory;
  const std::string path = directory.path() + "/cib.xml";
  Invocation file = invocation;
  file.args.insert(file.args.begin(), path);
  if (const int saved = save(file); saved != kDone) {
    return saved;
  }
  const auto before = read_cib_text(path);
  const auto edited = run_attached({"sh", "-c", "exec ${EDITOR:-vi} \"$1\"", "sh", path});
  const auto after = read_cib_text(path);
  if (!before || !edited || !after) {
    return print_error(!edited ? edited.error() : before ? after.error() : before.error());
  }
  if (*edited != 0 || *before == *after) {
    print_notice(*edited == 0 ? "CIB not updated, no changes detected"
                              : "Error: CIB not updated: the editor exited with an error");
    return *edited == 0 ? kDone : kFailed;
  }
  // A section has no version that would reveal the changes that others made during the editing, so
  // only the differences are pushed.
  FileAndScope request = *read_scope(file);
  if (!request.scope.empty()) {
    request.original = directory.path() + "/original.xml";
    if (const Status written = write_file(request.original, *before, 0600); !written) {
      return print_error(written.error());
    }
  }
  const int pushed = push_file(file, request);
  if (pushed != kDone && write_file(kKept, *after, 0600)) {
    print_notice(formatted(
        "Your changes were saved in {}. Correct the file, then run: mainstay cluster cib-push {}",
        kKept, kKept));
  }
  return pushed;
}

Result<Snapshot> snapshot_of(const Invocation& invocation) {
  if (invocation.args.empty()) {
    return invocation.cib().load();
  }
  auto document = read_cib_file(invocation.args[0]);
  return document ? Result<Snapshot>(Snapshot{.cib = std::move(*document)})
                  : Result<Snapshot>(document.error());
}

/// These do not change the exit code, because an agent may accept more than it lists.
void warn_of_doubtful_values(const Invocation& invocation, const cib::Document& cib) {
  constexpr std::size_t kMaxAgents = 50;  // Each costs a run of its script.
  const cib::Settings settings(cib);
  std::map<model::AgentName, Result<agent::AgentInfo>> agents;
  for (const pugi::xpath_node& found :
       cib_edit::section(cib, "resources")
           .select_nodes(".//primitive[@type][instance_attributes]")) {
    const model::AgentName name = cib_edit::agent_of(found.node());
    if (!agents.contains(name) && agents.size() < kMaxAgents) {
      agents.emplace(name, invocation.agents().describe(name));
    }
    const model::Values parameters = settings.parameters(found.node());
    const Options values(parameters.begin(), parameters.end());
    const auto info = agents.find(name);
    for (const std::string& doubt : info != agents.end() && info->second
                                        ? cib_edit::doubtful_values(*info->second, values)
                                        : Strings()) {
      print_warning(formatted("resource '{}': {}", cib_edit::id_of(found.node()), doubt));
    }
  }
}

int verify(const Invocation& invocation) {
  const auto snapshot = snapshot_of(invocation);
  if (!snapshot) {
    const bool malformed = snapshot.error().code == make_error_code(Errc::invalid_input) ||
                           snapshot.error().code == make_error_code(Errc::limit_exceeded);
    print_error(snapshot.error());
    return malformed ? kConfigInvalid : kFailed;
  }
  warn_if_partial(*snapshot);
  report::Verdict verdict = report::verify_cib(
      snapshot->cib, invocation.args.empty() ? "cib" : invocation.args[0], local_now(),
      snapshot->cluster ? snapshot->cluster->view.members : std::vector<model::Member>());
  for (const std::string& problem : device_errors(invocation, snapshot->cib)) {
    report::add_warning(verdict, "fencing", problem);
  }
  if (invocation.args.empty() && !invocation.cib().is_file()) {
    // These concern this host and not the configuration, so they do not change the exit code.

    for (const std::string& hazard : node_hazards(snapshot->cib)) {
      report::add_hazard(verdict, hazard);
    }
    Strings notices;
    (void)corosync_conf::ConfSection::parse(corosync_conf_here().value_or(""), &notices);
    std::ranges::for_each(notices, [](const std::string& line) { print_warning(line); });
  }
  warn_of_doubtful_values(invocation, snapshot->cib);
  for (const std::string& line : verdict.lines) {
    print_notice(line);
  }
  if (verdict.errors) {
    print_notice("Errors found during check: config not valid");
  } else if (verdict.warnings) {
    print_notice("Warnings found during check: config may be valid");
  }
  return verdict.errors || verdict.warnings ? kConfigInvalid : kDone;
}

Result<CommandResult> show_cib(const Snapshot& at, const CommandArgs& /*asked*/) {
  return CommandResult(at.cib.text());
}

Result<CommandResult> upgrade_cib(const Snapshot& at, const CommandArgs& /*asked*/) {
  auto change = cib_edit::change_for(at.cib, {.kind = cib_edit::CibTask::Kind::upgrade});
  if (change) {
    change->messages.emplace_back("Cluster CIB has been upgraded to latest version");
  }
  return answer(std::move(change));
}

/// "ID [TEXT]".
Result<CommandResult> describe_element(const Snapshot& at, const CommandArgs& request) {
  const Strings& args = request.args;
  if (args.size() == 2) {
    return answer(cib_edit::set_description(at.cib, args[0], args[1]));
  }
  if (args.size() != 1) {
    return usage_error("'description' requires an ID, and accepts a text as one argument");
  }
  const auto text = cib_edit::description_of(at.cib, args[0]);
  return text && !text->empty() ? CommandResult(*text + "\n") : answer(text);
}

constexpr auto kDescriptionCommands = command_table({
    {"description",
     "Show or set the description of an element\n"
     "ID is a resource, a fence device, a node's ID, an alert, a recipient, an ACL role or an ACL "
     "permission. An empty TEXT removes the description.",
     "ID [TEXT]",
     "mainstay resource description Web 'Public web server'\n"
     "mainstay stonith description ipmi-node1\n"
     "mainstay cib element description Web",
     describe_element},
});

constexpr auto kConfigOnly = std::to_array<OptionSpec>(
    {{"--config", "Use only the configuration section, like scope=configuration",
      OptionSpec::Kind::flag}});

constexpr const char* kVerifyText =
    "Check the cluster configuration, or a CIB file, for errors\n"
    "The exit code is 0 if there are no errors and no warnings. It is 78 if there are errors or "
    "warnings: warnings alone also give exit code 78. It is 1 if the configuration cannot be read.";

constexpr auto kClusterCibCommands = command_table({
    with_heading("Cluster configuration (CIB)",
                 {.names = "cib",
                  .text = "Print the CIB as XML, or save it to a file\n"
                          "SECTION is configuration, acls, alerts, constraints, crm_config, "
                          "fencing-topology, nodes, op_defaults, resources, rsc_defaults or tags.",
                  .args = "[FILE] [scope=SECTION]",
                  .example = "mainstay cluster cib cib.xml\n"
                             "mainstay cluster cib scope=resources",
                  .run = save,
                  .options = kConfigOnly}),
    {.names = "cib-push",
     .text = "Replace the cluster configuration with the contents of a CIB file\n"
             "A file that is older than the cluster configuration is rejected, unless you use "
             "--config or --force.\n"
             "With scope=SECTION, only that section is replaced. With diff-against=ORIGINAL, only "
             "the differences between the file ORIGINAL and FILE are applied, so other changes "
             "made in the meantime are preserved.",
     .args = "FILE [scope=SECTION]\n"
             "FILE diff-against=ORIGINAL",
     .example = "mainstay cluster cib-push cib.xml --config\n"
                "mainstay cluster cib-push new.xml diff-against=cib.xml",
     .run = push,
     .options = kConfigOnly,
     .can_wait = true},
    {.names = "cib-upgrade",
     .text = "Upgrade the CIB to the latest schema version",
     .example = "mainstay cluster cib-upgrade",
     .run = upgrade_cib},
    {.names = "edit",
     .text = "Edit the CIB in $EDITOR and push the result\n"
             "The default editor is vi. If the push fails, your version is saved as cib.edited.xml "
             "in the current directory.",
     .args = "[scope=SECTION]",
     .example = "mainstay cluster edit scope=resources",
     .run = edit,
     .options = kConfigOnly},
    {.names = "verify",
     .text = kVerifyText,
     .args = "[FILE]",
     .example = "mainstay cluster verify",
     .run = verify,
     .options = kVerifyAll},
});

constexpr auto kCibCommands = command_table({
    {.names = "push",
     .text =
         "Replace the cluster configuration with the contents of a CIB file\n"
         "A file that is older than the cluster configuration is rejected, unless you use --force.",
     .args = "FILE",
     .example = "mainstay cib push cib.xml",
     .run = push,
     .can_wait = true},
    {.names = "element", .text = "Manage any element by its ID", .commands = kDescriptionCommands},
});

}  // namespace

CommandList cluster_cib_commands() {
  return kClusterCibCommands;
}

CommandList description_commands() {
  return kDescriptionCommands;
}

Command cib_command() {
  return {.names = "cib",
          .text = "Print the CIB as XML, or replace the configuration",
          .example = "mainstay cib",
          .run = show_cib,
          .commands = kCibCommands};
}

Command verify_command() {
  return {.names = "verify",
          .text = kVerifyText,
          .args = "[FILE]",
          .example =
              "mainstay verify\n"
              "mainstay verify cib.xml",
          .run = verify};
}

}  // namespace mainstay::cli
