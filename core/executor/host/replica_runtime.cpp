// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/replica_runtime.h"

#include <array>
#include <fstream>
#include <sstream>
#include <string_view>

#include "core/base/bundle_loader.h"
#include "core/base/format.h"
#include "core/base/own_program.h"
#include "core/base/process.h"
#include "core/base/read_file.h"
#include "core/base/write_file.h"

namespace mainstay::executor::host {
namespace {

namespace fs = std::filesystem;

constexpr const char* kMountPoint = "/.mainstay";
constexpr const char* kRemoteDaemon = "mainstay-remoted";
constexpr std::array kReplicaPrograms = {kRemoteDaemon, "mainstay-agent-host", "mainstay"};
constexpr std::size_t kMaxBootId = 64;

/// Beside the agent host, or below the prefix whose libexec/mainstay has it.
fs::path installed_program(const char* name) {
  const fs::path here = own_program().parent_path();
  const fs::path prefix = here.parent_path().parent_path();
  for (const fs::path& directory : {here, prefix / "bin"}) {
    if (fs::exists(directory / name)) {
      return directory / name;
    }
  }
  return prefix / "sbin" / name;
}

/// The loader lists "NAME => PATH (ADDRESS)" for a library, and "PATH (ADDRESS)" for itself.
Status copy_with_libraries(const fs::path& program, const fs::path& directory) {
  fs::copy_file(program, directory / "programs" / program.filename());
  const auto listed =
      run_process({.arguments = {program},
                   .environment = std::vector<std::string>{"LD_TRACE_LOADED_OBJECTS=1"},
                   .timeout = std::chrono::seconds(10)});
  if (!listed || listed->exit_status != 0) {
    return fail(Errc::unavailable,
                formatted("cannot list the libraries of {}. Reinstall mainstay", program.string()));
  }
  std::istringstream lines(listed->output);
  for (std::string line; std::getline(lines, line);) {
    std::string name;
    std::string arrow;
    std::string path;
    std::istringstream(line) >> name >> arrow >> path;
    if (arrow == "=>") {
      fs::copy_file(path, directory / "lib" / fs::path(name).filename(),
                    fs::copy_options::skip_existing);
    } else if (name.starts_with('/') && fs::path(name).filename().string().starts_with("ld")) {
      fs::copy_file(name, directory / "bin" / kBundleLoader, fs::copy_options::skip_existing);
    }
  }
  return Done{};
}

/// The daemon ignores the options that an image passes to pacemaker-remoted, except for the port.
std::string starter_of(std::string_view program) {
  const std::string start = formatted(
      "export MAINSTAY_SOCKET={0}/run/mainstayd.sock\n"
      "exec {0}/bin/{1} --library-path {0}/lib --argv0 \"$0\" {0}/programs/{2}",
      kMountPoint, kBundleLoader, program);
  if (program != kRemoteDaemon) {
    return formatted("#!/bin/sh\n{} \"$@\"\n", start);
  }
  return formatted(R"(#!/bin/sh
while [ $# -gt 0 ]; do
  case $1 in
    -p | --port) export PCMK_remote_port="$2" ;;
    --port=*) export PCMK_remote_port="${{1#*=}}" ;;
  esac
  shift
done
export PCMK_authkey_location={1}/key
{0} --run-dir {1}/run --libexec-dir {1}/bin --agent-dir {1}/lib/mainstay/agents
)",
                   start, kMountPoint);
}

void write_unsynced(const fs::path& path, const std::string& text, fs::perms mode) {
  std::ofstream file;
  file.exceptions(std::ios::failbit | std::ios::badbit);
  file.open(path);
  file << text;
  file.close();
  fs::permissions(path, mode);
}

/// No file is synced. The boot ID is written last, and shows that the files are complete.
Status copy_programs(const fs::path& directory) {
  const std::string boot =
      read_file("/proc/sys/kernel/random/boot_id", kMaxBootId).value_or("unknown");
  if (read_file(directory / "boot", kMaxBootId).value_or("") == boot) {
    return Done{};
  }
  fs::remove_all(directory);
  for (const char* part : {"bin/crm", "programs", "lib/mainstay/agents", "run"}) {
    fs::create_directories(directory / part);
  }
  fs::permissions(directory.parent_path(), fs::perms::owner_all);
  for (const char* program : kReplicaPrograms) {
    if (Status copied = copy_with_libraries(installed_program(program), directory); !copied) {
      return copied;
    }
    write_unsynced(directory / "bin" / program, starter_of(program), fs::perms{0755});
  }
  for (const fs::directory_entry& tool : fs::directory_iterator(tools_directory())) {
    fs::create_symlink("../mainstay", directory / "bin/crm" / tool.path().filename());
  }
  write_unsynced(directory / "boot", boot, fs::perms{0644});
  return Done{};
}

/// The run directory is private, because a bundle may map the host's /run.
std::string mount_options(const fs::path& directory) {
  std::string options = formatted(" -v {0}:{1}:ro,z --tmpfs {1}/run:mode=755 -v {0}/key:{2}:ro",
                                  directory.string(), kMountPoint, remote_key::kSecretFile);
  const auto cover = [&](const std::string& name, const char* program) {
    options += formatted(" -v {}/bin/{}:/usr/sbin/{}:ro", directory.string(), program, name);
  };
  cover("pacemaker-remoted", kRemoteDaemon);
  cover("pacemaker_remoted", kRemoteDaemon);
  // Some agents call the tools by their full paths.
  for (const char* tool : {"attrd_updater", "cibadmin", "crm_attribute", "crm_failcount",
                           "crm_master", "crm_mon", "crm_node", "crm_resource"}) {
    cover(tool, "mainstay");
  }
  return options;
}

}  // namespace

Result<std::string> install_replica_runtime(const fs::path& directory, const remote_key::Key& key) {
  try {
    const Status copied = copy_programs(directory);
    const Status written =
        copied ? write_file(directory / "key", remote_key::file_text(key), 0400) : copied;
    return written ? Result<std::string>(mount_options(directory)) : written.error();
  } catch (const std::exception& error) {
    return fail(Errc::unavailable,
                formatted("cannot copy mainstay's programs to {}: {}. Check the free space there",
                          directory.string(), error.what()));
  }
}

void remove_replica_runtime(const fs::path& directory) {
  std::error_code ignored;
  fs::remove(directory / "boot", ignored);
  fs::remove_all(directory, ignored);
}

}  // namespace mainstay::executor::host
