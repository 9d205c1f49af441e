// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/server.h"

#include <sys/stat.h>

#include <algorithm>
#include <csignal>
#include <cstring>

#include "core/agent/mainstay_agent_tools.h"
#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/words.h"
#include "plugins/postgresql/configuration_text.h"

namespace mainstay::postgresql {
namespace {

using namespace std::chrono_literals;

constexpr const char* kPinned = "recovery_target_timeline=current";
constexpr const char* kAutoConf = "postgresql.auto.conf";
constexpr const char* kOptionsFile = "postmaster.opts";

std::string process_file(pid_t pid, const char* name) {
  return agent::detail::read_small_file(formatted("/proc/{}/{}", pid, name)).value_or("");
}

/// The state follows the system identifier and two versions in every release.
bool has_written_shutdown_checkpoint(const Installation& files) {
  constexpr std::size_t kStateOffset = 16;
  const std::string control = files.read("global/pg_control").value_or("");
  std::int32_t state = 0;
  if (control.size() >= kStateOffset + sizeof state) {
    std::memcpy(&state, &control[kStateOffset], sizeof state);
  }
  return state == 1;
}

/// The default admits neither the replicas nor the clients of a floating address.
std::string listen_addresses(const Installation& files, const std::string& address) {
  const std::string configured = files.setting("listen_addresses");
  if (configured == "localhost" && !files.is_configured("listen_addresses")) {
    return "*";
  }
  std::string words = configured;
  std::ranges::replace(words, ',', ' ');
  const char* const any = address.contains(':') ? "::" : "0.0.0.0";
  const bool has_it = std::ranges::any_of(split_at_spaces(words), [&](const std::string& word) {
    return word == "*" || word == any || word == address;
  });
  return has_it || address.empty() ? configured
                                   : configured + (configured.empty() ? "" : ",") + address;
}

}  // namespace

std::optional<agent::Process> Server::find() const {
  return agent::find_service(context_, files_.pgdata() / "postmaster.pid");
}

/// Every process of a server works in its data directory.
std::vector<agent::Process> Server::processes() const {
  std::vector<agent::Process> found;
  struct stat data {};
  if (::stat(files_.pgdata().c_str(), &data) != 0) {
    return found;
  }
  for (const pid_t pid : agent::detail::all_pids()) {
    const std::string name = process_file(pid, "comm");
    struct stat directory {};
    if ((name == "postgres\n" || name == "postmaster\n") &&
        ::stat(formatted("/proc/{}/cwd", pid).c_str(), &directory) == 0 &&
        directory.st_dev == data.st_dev && directory.st_ino == data.st_ino) {
      if (const auto process = agent::find_process(pid)) {
        found.push_back(*process);
      }
    }
  }
  return found;
}

bool Server::has_processes() const {
  return !processes().empty();
}

void Server::launch(const Data& data, const LaunchOptions& options) const {
  agent::CommandLine command = files_.server_command();
  const auto set = [&command](const std::string& setting) {
    command.insert(command.end(), {"-c", setting});
  };
  // ALTER SYSTEM cannot override the command line.
  for (const char* setting :
       {"restart_after_crash=off", "wal_log_hints=on", "recovery_init_sync_method=syncfs",
        "recovery_target=", "recovery_target_lsn=", "recovery_target_name=",
        "recovery_target_time=", "recovery_target_xid="}) {
    set(setting);
  }
  set(options.is_pinned ? kPinned : "recovery_target_timeline=latest");
  set(options.lowers_limits && !options.is_writable ? "hot_standby=off" : "hot_standby=on");
  set("listen_addresses=" + listen_addresses(files_, options.address));
  for (const auto& [name, required] : data.limits) {
    if (!options.lowers_limits && leading_number<std::uint64_t>(files_.setting(name)) < required) {
      set(formatted("{}={}", name, required));
    }
  }
  stop();
  Settings settings = options.source;
  settings.insert({{"synchronous_standby_names", kNoStandby},
                   {"primary_conninfo", ""},
                   {"primary_slot_name", ""}});
  configure(settings);
  if (options.is_writable) {
    files_.remove("standby.signal");
  } else if (!files_.has_file("standby.signal")) {
    files_.write("standby.signal", "");
  }
  files_.remove(kOptionsFile);
  const agent::ActionResult started =
      agent::start_service(context_, command, {}, files_.server_options());
  if (started.code != agent::OcfExitCode::success) {
    throw Failure(started.reason);
  }
}

bool Server::shut_down(const agent::Process& postmaster) const {
  const agent::detail::Deadline deadline(agent::time_left(context_) * 3 / 4);
  try {
    // Clients can work during this checkpoint, and it shortens the one of the shutdown.
    Session session = connect(2s);
    if (!session.row("SELECT pg_is_in_recovery()", 2s).flag(0)) {
      session.query("CHECKPOINT", deadline.left() / 2);
    }
  } catch (const SessionFailure& failure) {
    if (failure.kind == SessionFailure::Kind::timed_out) {
      return false;
    }
  }
  agent::send_signal(postmaster, SIGINT);
  while (!agent::wait_for_exit(postmaster, 50ms)) {
    if (deadline.has_passed()) {
      return false;
    }
    // Only a frozen replica or the archiver can keep it running after that.
    if (has_written_shutdown_checkpoint(files_)) {
      return agent::wait_for_exit(postmaster, 1s);
    }
  }
  return true;
}

void Server::stop() const {
  if (const auto postmaster = find()) {
    bool has_exited = false;
    try {
      has_exited = shut_down(*postmaster);
    } catch (const Failure& failure) {  // A disk that fails must not cause a failed stop.
      context_.log(agent::LogSeverity::warning, failure.what());
    }
    if (!has_exited) {
      agent::send_signal(*postmaster, SIGQUIT);
      agent::wait_for_exit(*postmaster, 500ms);
      agent::send_signal(*postmaster, SIGKILL);
    }
  }
  const bool has_ended = agent::wait_until(agent::time_left(context_), [this] {
    const std::vector<agent::Process> left = processes();
    for (const agent::Process& process : left) {
      agent::send_signal(process, SIGKILL);
    }
    return left.empty();
  });
  const agent::ActionResult cleared = agent::stop_service(context_);
  if (!has_ended || cleared.code != agent::OcfExitCode::success) {
    throw Failure("a process of the server is still running after SIGKILL");
  }
  // After a reboot, another process of the same user may have the recorded PID.
  files_.remove("postmaster.pid");
}

std::string Server::pid_file_line(std::size_t number) const {
  const std::string text = files_.read("postmaster.pid").value_or("");
  std::string_view rest = text;
  while (--number > 0) {
    take_until(rest, '\n');
  }
  return std::string(take_until(rest, '\n'));
}

int Server::port() const {
  return leading_number<int>(pid_file_line(4)).value_or(0);
}

bool Server::listens_on(const std::string& address) const {
  const std::string first = pid_file_line(6);
  const bool is_local =
      first.empty() || first == "localhost" || first == "127.0.0.1" || first == "::1";
  return address.empty() || !is_local ||
         agent::check_tcp({address, static_cast<std::uint16_t>(port())}, 1s).code ==
             agent::OcfExitCode::success;
}

Session Server::connect(Milliseconds limit, const std::string& database) const {
  const std::string sockets = pid_file_line(5);
  if (sockets.empty()) {
    throw SessionFailure(
        is_ready() ? SessionFailure::Kind::rejected : SessionFailure::Kind::not_accepting,
        "the server has no Unix socket. Check unix_socket_directories");
  }
  Session session(
      files_.account(),
      formatted("host={} port={} user={} dbname={} application_name=mainstay "
                "options='-c statement_timeout=0 -c idle_session_timeout=0 -c log_statement=none "
                "-c log_min_duration_statement=-1 -c search_path=pg_catalog "
                "-c default_transaction_read_only=off -c default_transaction_isolation=read\\\\ "
                "committed'",
                connection_value(sockets), port(), connection_value(files_.account().name),
                connection_value(database)),
      limit);
  session.query("SET synchronous_commit = local", limit);
  return session;
}

void Server::configure(const Settings& settings) const {
  const std::string before = files_.read(kAutoConf).value_or("");
  if (const std::string after = with_settings(before, settings); after != before) {
    files_.write(kAutoConf, after);
  }
}

/// The postmaster has no signal handlers before it has written its status to the PID file.
void Server::signal(int number) const {
  const auto postmaster = find();
  if (postmaster && agent::wait_until(agent::time_left(context_) / 4, [&] {
        return !pid_file_line(8).empty() || !agent::is_running(*postmaster);
      })) {
    agent::send_signal(*postmaster, number);
  }
}

void Server::reload() const {
  signal(SIGHUP);
}

void Server::request_promotion() const {
  {
    const AsUser as_user(files_.account());
    const agent::detail::Descriptor file(
        ::open((files_.pgdata() / "promote").c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  }
  signal(SIGUSR1);
}

bool Server::has_argument(const std::string& text) const {
  const auto postmaster = find();
  return postmaster && process_file(postmaster->pid, "cmdline").contains('\0' + text);
}

bool Server::is_pinned() const {
  return has_argument(kPinned);
}

bool Server::has_raised_limits() const {
  return has_argument("max_");
}

bool Server::has_settings(const Settings& settings) const {
  return files_.read(kAutoConf).value_or("").contains(with_settings("", settings));
}

bool Server::is_ready() const {
  return pid_file_line(8).starts_with("ready");
}

bool Server::has_reached_its_data() const {
  return files_.has_file(kOptionsFile);
}

std::string Server::idle_replay() const {
  for (const agent::Process& process : processes()) {
    const std::string title = process_file(process.pid, "cmdline");
    if (const std::size_t at = title.find(": startup ");
        at != std::string::npos && title.size() > at + 34) {
      const bool is_sleeping = process_file(process.pid, "stat").contains(") S ");
      const std::string activity =
          title.substr(0, title.find_last_not_of(std::string(" \0", 2)) + 1);
      return is_sleeping && activity.size() > at + 34 ? activity.substr(activity.size() - 24) : "";
    }
  }
  return "";
}

}  // namespace mainstay::postgresql
