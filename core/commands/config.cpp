// SPDX-License-Identifier: Apache-2.0
// `mainstay config backup` and `restore`, in pcs's archives, and `cluster report`.
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "core/base/clock.h"
#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/base/secrets.h"
#include "core/base/write_file.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/fencing_levels.h"
#include "core/cib_edit/remote_nodes.h"
#include "core/cib_edit/replacement.h"
#include "core/cib_store/cib_store.h"
#include "core/client/cib_file.h"
#include "core/client/invocation.h"
#include "core/commands/groups.h"
#include "core/executor/scripts.h"
#include "core/history/events.h"
#include "core/hosts/archive.h"
#include "core/hosts/backup.h"
#include "core/hosts/cluster.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/recorded_procedure.h"
#include "core/hosts/remote_hosts.h"
#include "core/report/config/constraint_text.h"
#include "core/report/config/properties.h"
#include "core/report/config/resource_text.h"
#include "core/report/config/section_text.h"

namespace mainstay::cli {
namespace {

namespace fs = std::filesystem;

constexpr const char* kArchiveEnding = ".tar.bz2";

// The names that pcs gives them.
constexpr const char* kVersion = "version.txt";
constexpr const char* kCib = "cib.xml";
constexpr const char* kCorosyncConf = "corosync.conf";
constexpr const char* kAuthkey = "corosync_authkey";
constexpr const char* kRemoteSecret = "pacemaker_authkey";
constexpr const char* kSecrets = "secrets/";  ///< only ours have them

std::string archive_name(const std::string& word) {
  return word.ends_with(kArchiveEnding) ? word : word + kArchiveEnding;
}

/// Of the cluster, or what this host has stored of it.
Result<std::string> cib_text(const Invocation& invocation) {
  const auto snapshot = invocation.cib().load_now();
  if (snapshot) {
    return snapshot->cib.text();
  }
  const auto stored = read_cib_file(RebootState::kCib);
  return stored ? Result<std::string>(stored->text()) : snapshot.error();
}

/// The results of reading the files of a backup, by their names in the archive.
using Reads = std::map<std::string, Result<std::string>>;

/// Files of secrets are small, and each has its digest beside it.
void read_secrets(Reads& reads) {
  constexpr std::size_t kMaxSize = 4'096;
  const fs::path directory = executor::ScriptPlaces{}.secrets_directory();
  std::error_code failure;
  for (fs::recursive_directory_iterator entry(directory, failure), end; !failure && entry != end;
       entry.increment(failure)) {
    std::error_code unknown;  // The read then reports the cause.
    if (entry->is_regular_file(unknown) || unknown) {
      reads.emplace(kSecrets + entry->path().lexically_relative(directory).string(),
                    read_file(entry->path(), kMaxSize));
    }
  }
  if (failure) {
    reads.emplace(kSecrets, fail_errno("cannot read " + directory.string(), failure.value()));
  }
}

/// Adds the files that this node has. Users other than root get an archive without the keys.
Status add_node_files(Files& files) {
  const auto secret = cluster_secret_here();
  Reads reads = {
      {kCorosyncConf, corosync_conf_here()},
      {kAuthkey, read_file(corosync_conf::kAuthkeyPath, corosync_conf::kMaxCorosyncConf)},
      {kRemoteSecret, secret ? Result<std::string>(secret->content) : secret.error()}};
  read_secrets(reads);
  for (auto& [name, content] : reads) {
    if (content) {
      files[name] = std::move(*content);
    } else if (content.error().code == std::errc::permission_denied ||
               content.error().code == Errc::limit_exceeded) {
      print_warning("the backup is incomplete: " + content.error().context);
    } else if (is_read_error(content.error())) {
      return content.error();
    }
  }
  return Done{};
}

int backup(const Invocation& invocation) {
  if (invocation.args.size() > 1) {
    return print_usage_error("'config backup' accepts at most one file");
  }
  if (invocation.args.empty() && ::isatty(STDOUT_FILENO) != 0) {
    return print_usage_error(
        "cannot write the backup archive to a terminal. Specify a file, or redirect the output");
  }
  auto cib = cib_text(invocation);
  if (!cib) {
    return print_error(cib.error());
  }
  Files files{{kVersion, "1"}, {kCib, std::move(*cib)}};
  const Status added = add_node_files(files);
  const auto archive = added ? pack(files) : added.error();
  if (!archive) {
    return print_error(archive.error());
  }
  if (invocation.args.empty()) {
    print(*archive);
    return kDone;
  }
  const Status written = write_file(archive_name(invocation.args[0]), *archive, 0600);
  return written ? kDone : print_error(written.error());
}

struct Restored {
  Strings hosts;
  std::vector<HostFile> files;
};

/// The configuration is read here, so that a damaged one reaches no host.
Result<Restored> read_backup(const std::string& path, bool here_only) {
  const auto archive = read_file(path, kMaxArchive);
  if (archive && archive->empty()) {
    return fail(Errc::invalid_input,
                path + " is empty. Create a backup with 'mainstay config backup'");
  }
  const auto files = archive ? unpack(*archive) : archive.error();
  if (!files) {
    return within(path, files.error());
  }
  const auto cib_file = files->find(kCib);
  if (cib_file == files->end()) {
    return fail(Errc::invalid_input,
                path + " is not a cluster backup: the archive contains no cib.xml");
  }
  const auto cib = cib_edit::parse_replacement(cib_file->second, path + ": cib.xml");
  if (!cib) {
    return cib.error();
  }
  Restored restored{.hosts = {host_name()}, .files = {}};
  if (const auto conf = files->find(kCorosyncConf); conf != files->end()) {
    const auto cluster = corosync_conf::parse_corosync_conf(conf->second);
    if (!cluster) {
      return within(path + ": corosync.conf", cluster.error());
    }
    if (!here_only && !cluster->nodes.empty()) {
      restored.hosts = names_of(*cluster);
    }
    restored.files.push_back({kCorosyncConf, RebootState::kCorosyncConf, 0644, conf->second});
  }
  if (const auto key = files->find(kAuthkey); key != files->end()) {
    restored.files.push_back({"corosync authkey", corosync_conf::kAuthkeyPath, 0400, key->second});
  }
  if (const auto secret = files->find(kRemoteSecret); secret != files->end()) {
    restored.files.push_back(*cluster_file(kClusterSecretLabel, secret->second));
  }
  for (const auto& [name, content] : *files) {
    if (name.starts_with(kSecrets)) {
      restored.files.push_back({name,
                                executor::ScriptPlaces{}.secrets_directory() +
                                    name.substr(std::string(kSecrets).size() - 1),
                                0600, content});
    }
  }
  restored.files.push_back(
      {kCib, RebootState::kCib, 0600, cib_store::with_digest(cib->configuration_text())});
  return restored;
}

int restore(const Invocation& invocation) {
  if (invocation.args.size() > 1) {
    return print_usage_error("'config restore' accepts at most one file");
  }
  const std::string path = invocation.args.empty() ? "-" : invocation.args[0];
  const auto restored = read_backup(path, invocation.has("local"));
  if (!restored) {
    return print_error(restored.error());
  }
  std::error_code ignored;
  RecordedProcedure recorded(invocation, {"config", "restore"},
                             {path == "-" ? path : fs::absolute(path, ignored).string()});
  const Strings& hosts = restored->hosts;
  return recorded.begin(hosts, {where_nothing_runs(hosts, "unable to restore the configuration"),
                                where_files_are_writable(hosts)})
             ? execute(restore_cluster(hosts, restored->files))
             : kFailed;
}

/// Agents and earlier releases may have logged the values that the configuration masks.
void mask_in_logs(Files& logs, const std::vector<cib::MaskedValue>& masked) {
  constexpr std::size_t kShortest = 6;  // A shorter value is often an ordinary word or number.
  std::set<std::string, std::greater<>> values;  // A value precedes those with which it begins.
  for (const cib::MaskedValue& each : masked) {
    if (each.value.size() >= kShortest) {
      values.insert(each.value);
    }
  }
  for (auto& [name, text] : logs) {
    for (const std::string& value : values) {
      for (std::size_t at = text.find(value); at != std::string::npos;
           at = text.find(value, at + value.size())) {
        text.replace(at, value.size(), value.size(), '*');
      }
    }
  }
}

std::string list_of_masked(const std::vector<cib::MaskedValue>& masked) {
  std::set<std::string> places;
  for (const cib::MaskedValue& each : masked) {
    places.insert(each.place + "\n");
  }
  return "These values are masked in cib.xml and the checkpoints, because they are not known to be "
         "harmless.\n"
         "Values of at least 6 characters are also masked in the files of the nodes. Nothing else "
         "is masked.\n\n" +
         join({places.begin(), places.end()}, "");
}

/// The configuration, and those before it that this host has kept.
Files masked_configurations(const Invocation& invocation, std::vector<cib::MaskedValue>& masked) {
  Files files;
  if (const auto cib = cib_text(invocation)) {
    const auto document = cib::Document::parse(*cib, kCib);
    files[kCib] = document ? without_secrets(*document, masked) : document.error().context;
  }
  for (const cib_store::Generation& past :
       cib_store::past_generations(system_files(), fs::path(RebootState::kCib).parent_path())
           .value_or({})) {
    const auto loaded = cib_store::load_generation(system_files(), past.path);
    files[formatted("checkpoints/{}.xml", past.number)] =
        loaded ? without_secrets(loaded->document, masked) : loaded.error().context;
  }
  return files;
}

int collect_report(const Invocation& invocation) {
  if (invocation.args.size() != 1) {
    return print_usage_error("'cluster report' requires the file name of the archive");
  }
  const std::string path = archive_name(invocation.args[0]);
  if (fs::exists(path) && !invocation.has("overwrite")) {
    return print_error(
        fail(Errc::already_exists, path + " already exists. Use --overwrite to replace it"));
  }
  const std::string since = invocation.has("from") ? invocation.value_of("from") : "-1day";
  const LocalTime now = local_now();
  const Strings period = {report::journal_moment(since, now),
                          report::journal_moment(invocation.value_of("to"), now)};
  const auto outcomes =
      do_everywhere(hosts_of_cluster(), NodeCommand{"report", period}, {.max_output = kMaxArchive});
  Files files;
  for (const auto& outcome : outcomes) {
    const auto reported = outcome.error ? Result<Files>(*outcome.error) : unpack(outcome.output);
    if (!reported) {  // The reports of the other nodes show the cause.
      print_warning(reported.error().context);
      files[outcome.host + "/unreachable.txt"] = reported.error().context + "\n";
      continue;
    }
    for (const auto& [name, content] : *reported) {
      files[outcome.host + "/" + name] = content;
    }
  }
  std::vector<cib::MaskedValue> masked;
  Files configurations = masked_configurations(invocation, masked);
  mask_in_logs(files, masked);
  files.merge(configurations);
  files["masked.txt"] = list_of_masked(masked);
  const auto archive = pack(files);
  const Status written = archive ? write_file(path, *archive, 0600) : archive.error();
  if (written) {
    print_notice("Report written to " + path +
                 ". Its file masked.txt lists the values that are masked. Review the report before "
                 "you share it.");
  }
  return written ? kDone : print_error(written.error());
}

Result<CommandResult> show_config(const Snapshot& at, const CommandArgs& /*asked*/) {
  const auto of = [&](const Strings& ids) {
    return ids.empty()
               ? ""
               : report::indented(report::resource_config_text(at.cib, ids).value_or(""), "  ");
  };
  const std::string nodes = join(cib_edit::cluster_node_names(at.cib), " ");
  return CommandResult(formatted(
      "Cluster Name: {}\nCorosync Nodes:\n {}\nPacemaker Nodes:\n {}\n\nResources:\n{}\n"
      "Stonith Devices:\n{}Fencing Levels:\n{}\n{}\n{}\nResources Defaults:\n{}Operations "
      "Defaults:\n{}\n{}\nTags:\n{}",
      cib_edit::property(at.cib, "cluster-name"), nodes, nodes, of(report::top_level_ids(at.cib)),
      of(cib_edit::device_ids(at.cib)),
      report::indented(cib_edit::fencing_levels_text(at.cib), "  "),
      report::constraint_text(at.cib, {.full = true, .now = at.now}), report::alert_text(at.cib),
      report::indented(report::defaults_text(at, "rsc_defaults", true), "  "),
      report::indented(report::defaults_text(at, "op_defaults", true), "  "),
      report::property_text(at.cib, {}),
      report::indented(report::tag_text(at.cib, {}).value_or(""), " ")));
}

constexpr std::array kShowConfigOptions = {kShowSecrets, kUnusedConf};

constexpr auto kRestoreOptions = std::to_array<OptionSpec>(
    {{"--local", "Restore only this node instead of all nodes", OptionSpec::Kind::flag}});

constexpr auto kReportOptions = std::to_array<OptionSpec>({
    {"--from",
     "Include logs from this time on, such as '2026-01-31 14:05' (default: 24 hours ago)"},
    {"--to", "Include logs up to this time (default: now)"},
    {"--overwrite", "Replace the archive if it exists", OptionSpec::Kind::flag},
});

constexpr auto kClusterReportCommands = command_table({
    with_heading(
        "Troubleshooting",
        {.names = "report",
         .text = "Collect the logs and state of all nodes in an archive\n"
                 "Parameters that are not known to be harmless are masked. The suffix .tar.bz2 is "
                 "added to FILE "
                 "if it is missing.",
         .args = "FILE",
         .example =
             "mainstay cluster report outage --from '2026-01-31 14:00' --to '2026-01-31 15:00'",
         .run = collect_report,
         .options = kReportOptions}),
});

constexpr auto kConfigCommands = command_table({
    {.names = "show",
     .text = "Show the whole cluster configuration as text",
     .example = "mainstay config show",
     .run = show_config,
     .options = kShowConfigOptions},
    {.names = "backup",
     .text = "Save the cluster configuration in an archive\n"
             "The archive contains the CIB, corosync.conf, the corosync authentication key and "
             "resource secrets, so store it securely. The suffix .tar.bz2 is added to FILE if it "
             "is missing. Without FILE, the archive is written to standard output.",
     .args = "[FILE]",
     .example = "mainstay config backup cluster-backup.tar.bz2",
     .run = backup},
    {.names = "restore",
     .text = "Restore the cluster configuration from an archive\n"
             "The archive can come from 'mainstay config backup' or 'pcs config backup'. The "
             "cluster must be stopped on the nodes that are restored. Their current CIB is saved "
             "as a backup. Without FILE, the archive is read from standard input.",
     .args = "[FILE]",
     .example = "mainstay config restore cluster-backup.tar.bz2",
     .run = restore,
     .options = kRestoreOptions},
});

}  // namespace

CommandList cluster_report_commands() {
  return kClusterReportCommands;
}

Command config_command() {
  static const std::vector<Command> all =
      joined({config_checkpoint_commands(), kConfigCommands, config_file_commands()});
  return {.names = "config",
          .text = "Show, export, back up and restore the cluster configuration",
          .example = "mainstay config",
          .run = show_config,
          .options = kShowConfigOptions,
          .commands = all};
}

}  // namespace mainstay::cli
