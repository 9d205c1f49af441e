// SPDX-License-Identifier: Apache-2.0
// One login. Authenticates the user, and then runs `mainstay` for each request. For a known host,
// it runs node commands.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <boost/asio/io_context.hpp>

#include "core/api/session/account_watch.h"
#include "core/api/session/change_watch.h"
#include "core/api/session/routes.h"
#include "core/base/time.h"
#include "core/ipc/frame_socket.h"
#include "core/os/linux/async_process.h"

namespace mainstay::api {

/// Threading: reactor only. The loop ends with the connection to the gate.
class Session {
 public:
  static constexpr std::size_t kMaxCommands = 4;  ///< concurrently; others wait
  static constexpr std::size_t kMaxWaiting = 32;
  static constexpr std::size_t kMaxPast = 64;

  struct Settings {
    std::string command;         ///< the program `mainstay`
    std::string control_socket;  ///< mainstayd's
    std::string pam_directory;   ///< empty: the system's
    std::string known_hosts;     ///< file
    std::string invitations;     ///< directory
    std::function<TimePoint()> clock;
  };

  Session(boost::asio::io_context& io, ipc::FrameSocket::Socket gate, Settings settings);

 private:
  struct Waiting {
    std::uint64_t id;
    Call call;
    std::string repetition = {};
  };
  /// The result of a change, for a client that repeats its request after a lost response.
  struct Past {
    std::string repetition;
    std::optional<ApiResponse> response;  ///< none yet
    std::vector<std::uint64_t> waiting;   ///< the repeated requests that wait for it
  };

  void on_message(const ToSession& message);
  void log_in(const Login& login);
  void log_in(const HostLogin& host);
  Result<std::string> identify(const Login& login) const;
  Status watch_and_become(const Login& login);
  void on_order(const ApiRequest& request);
  void on_request(const ApiRequest& request);
  bool is_repeated(const ApiRequest& request);
  void start(Waiting request);
  void run_next();
  void finish(const Waiting& request, const CommandResult& result, pid_t process = 0);
  void log_order(const ApiResponse& response) const;
  void answer(std::uint64_t id, ApiResponse response);
  void notify(const ToGate& message);

  boost::asio::io_context& io_;
  Settings settings_;
  std::shared_ptr<ipc::FrameSocket> gate_;
  ChangeWatch watch_;
  bool greeted_ = false;
  Login login_;  ///< without the password; no user: it is no person
  AccountWatch account_;
  TimePoint next_account_check_;
  std::string host_;  ///< the name of a known host
  std::deque<Past> past_;
  std::deque<Waiting> waiting_;
  std::map<std::uint64_t, std::unique_ptr<os::AsyncProcess>> running_;
};

}  // namespace mainstay::api
