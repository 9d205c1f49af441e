// SPDX-License-Identifier: Apache-2.0
// Booth 1.0 waits for ever for the end of a netlink dump that Linux 6.9 and later send together
// with its records (ClusterLabs/booth, pull request 139). Preloaded, this tells it that end once
// more.
#include <linux/netlink.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cstring>

namespace {

int ended_socket = -1;
nlmsghdr end_of_dump{};

bool is_booths_netlink(int socket) {
  int domain = 0;
  socklen_t size = sizeof domain;
  std::array<char, 16> name{};
  ::prctl(PR_GET_NAME, name.data());
  return std::strncmp(name.data(), "booth", 5) == 0 &&
         ::getsockopt(socket, SOL_SOCKET, SO_DOMAIN, &domain, &size) == 0 && domain == AF_NETLINK;
}

}  // namespace

extern "C" ssize_t recvmsg(int fd, msghdr* message, int flags) {
  if (fd == ended_socket) {
    ended_socket = -1;
    std::memcpy(message->msg_iov->iov_base, &end_of_dump, sizeof end_of_dump);
    return sizeof end_of_dump;
  }
  const ssize_t got = ::syscall(SYS_recvmsg, fd, message, flags);
  if (got > 0 && is_booths_netlink(fd)) {
    auto* const first = static_cast<nlmsghdr*>(message->msg_iov->iov_base);
    ssize_t left = got;
    for (nlmsghdr* each = first; NLMSG_OK(each, left); each = NLMSG_NEXT(each, left)) {
      if (each->nlmsg_type == NLMSG_DONE && each != first) {
        end_of_dump = *each;
        end_of_dump.nlmsg_len = sizeof end_of_dump;
        ended_socket = fd;
      }
    }
  }
  return got;
}
