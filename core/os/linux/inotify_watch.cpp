// SPDX-License-Identifier: Apache-2.0
#include "core/os/linux/inotify_watch.h"

#include <sys/inotify.h>
#include <unistd.h>

#include <array>
#include <utility>

#include <boost/asio/posix/stream_descriptor.hpp>

#include "core/base/while_alive.h"

namespace mainstay::os {
namespace {

class InotifyWatch final : public DirectoryWatch {
 public:
  InotifyWatch(boost::asio::io_context& io, int fd, Loop::Callback on_change)
      : events_(io, fd), on_change_(std::move(on_change)) {
    await_change();
  }

  void add(const std::string& directory) override {
    constexpr std::uint32_t kChanges = IN_CREATE | IN_MODIFY | IN_CLOSE_WRITE | IN_ATTRIB |
                                       IN_MOVED_FROM | IN_MOVED_TO | IN_DELETE | IN_ONLYDIR;
    ::inotify_add_watch(events_.native_handle(), directory.c_str(), kChanges);
  }

 private:
  void await_change() {
    events_.async_wait(boost::asio::posix::stream_descriptor::wait_read,
                       while_alive_([this](const boost::system::error_code& error) {
                         if (!error) {
                           discard_events();
                           await_change();
                           on_change_();
                         }
                       }));
  }

  void discard_events() {
    std::array<char, 4096> bytes{};
    while (::read(events_.native_handle(), bytes.data(), bytes.size()) > 0) {
    }
  }

  boost::asio::posix::stream_descriptor events_;
  Loop::Callback on_change_;
  WhileAlive while_alive_;
};

}  // namespace

Result<std::unique_ptr<DirectoryWatch>> watch_with_inotify(boost::asio::io_context& io,
                                                           Loop::Callback on_change) {
  const int fd = ::inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
  if (fd < 0) {
    return fail_errno("inotify");
  }
  return std::unique_ptr<DirectoryWatch>(
      std::make_unique<InotifyWatch>(io, fd, std::move(on_change)));
}

}  // namespace mainstay::os
