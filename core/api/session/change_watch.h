// SPDX-License-Identifier: Apache-2.0
// Receives changes of the cluster's state from mainstayd.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/ipc/frame_socket.h"

namespace mainstay::api {

/// Threading: reactor only. One question at a time on the control socket, while it is on.
class ChangeWatch {
 public:
  /// `version` is empty while mainstayd does not answer.
  using Listener = std::function<void(const std::string& version)>;
  /// A change is reported this much later, together with those that follow it. A recovery has many
  /// changes, each page requests the whole state, and the node is busy at that time.
  static constexpr std::chrono::milliseconds kPause{400};
  static constexpr std::chrono::seconds kRetry{2};

  ChangeWatch(boost::asio::io_context& io, std::string socket_path, Listener listener)
      : io_(io), pause_(io), path_(std::move(socket_path)), listener_(std::move(listener)) {}
  ChangeWatch(const ChangeWatch&) = delete;
  ChangeWatch& operator=(const ChangeWatch&) = delete;
  ~ChangeWatch() { hang_up(); }

  void turn(bool on);

 private:
  void hang_up();
  void connect();
  void request_after(const std::string& version);
  void on_answer(const std::string& frame);
  void on_silence();
  void notify(const std::string& version);

  boost::asio::io_context& io_;
  boost::asio::steady_timer pause_;
  std::string path_;
  Listener listener_;
  std::shared_ptr<ipc::FrameSocket> socket_;
  std::string seen_;
  bool reported_once_ = false;
};

}  // namespace mainstay::api
