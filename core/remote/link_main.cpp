// SPDX-License-Identifier: Apache-2.0
// mainstay-remote-link: holds mainstayd's connections to remote nodes. Name lookups and TLS thus
// never delay the daemon, which does not load OpenSSL.
#include <sys/resource.h>

#include <algorithm>
#include <csignal>
#include <deque>
#include <map>
#include <optional>
#include <set>

#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/base/format.h"
#include "core/base/secrets.h"
#include "core/base/words.h"
#include "core/controller/wire/link_protocol.h"
#include "core/daemon/link_pipe.h"
#include "core/ipc/frame_socket.h"
#include "core/remote/tls_link.h"

namespace mainstay::remote {
namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;
using controller::LinkFault;
using daemon::PipeFrame;

constexpr Duration kTick{250};
constexpr Duration kLookupTimeout{15'000};
/// An overloaded host accepts the connection but is slow. Each new attempt would add to its load.
constexpr Duration kFirstReplyTimeout{10'000};
/// The bytes that a remote node may send in one tick. A frame counts as at least kFrameCost bytes.
constexpr std::size_t kMaxPerTick = 8UL << 20U;
constexpr std::size_t kFrameCost = 512;

/// More concurrent handshakes could take so long that they time out.
constexpr std::size_t kMaxHandshakes = 32;

class Dialer {
 public:
  explicit Dialer(boost::asio::io_context& io)
      : io_(io),
        ticker_(io),
        pipe_(std::make_shared<ipc::FrameSocket>(
            ipc::FrameSocket::Socket(io, boost::asio::local::stream_protocol(),
                                     PipeFrame::kDescriptor),
            PipeFrame::kMaxSize)) {
    pipe_->start(
        {.on_frame = [this](const std::string& frame) { perform(PipeFrame::decode(frame)); },
         .on_end = [this] { io_.stop(); }});
    tick();
  }

 private:
  struct Link {
    std::shared_ptr<TlsLink> tls{};
    std::string place{};
    std::unique_ptr<tcp::resolver> lookup{};       ///< while the name is resolved
    std::size_t received = 0;                      ///< in this tick
    std::optional<remote_key::Key> awaits_turn{};  ///< the key for its handshake
    Duration timeout = kLookupTimeout;             ///< the longest silence at its current stage
  };

  void perform(const PipeFrame& order) {
    const auto found = links_.find(order.link);
    if (order.kind == PipeFrame::Kind::open) {
      open(order.link, order.data);
    } else if (order.kind == PipeFrame::Kind::beat) {
      beat();
    } else if (found != links_.end() && order.kind == PipeFrame::Kind::frame) {
      found->second.tls->send(order.data);
    } else if (found != links_.end()) {
      links_.extract(found).mapped().tls->close();
    }
  }

  void beat() {
    for (const auto& [id, link] : links_) {
      link.tls->send({});
    }
    report({PipeFrame::Kind::beat});
  }

  void open(std::uint64_t id, std::string_view fields) {
    const std::string node(take_until(fields, '\0'));
    const std::string address(take_until(fields, '\0'));
    const std::string port(take_until(fields, '\0'));
    const std::string key_host(fields);
    TlsLink::Handlers handlers{
        .on_frame = [this, id](std::string_view frame) { receive(id, frame); },
        .on_end = [this, id](LinkFault fault,
                             const std::string& reason) { fail(id, fault, reason); }};
    Link& link =
        links_[id] = {.tls = std::make_shared<TlsLink>(
                          tcp::socket(io_), controller::link::kMaxFromRemote, std::move(handlers)),
                      .place = formatted("{} port {}", address, port)};
    const Result<remote_key::Key> secret = remote_key::read(remote_key::secret_path());
    if (!secret) {
      fail(id, LinkFault::rejected,
           "this cluster node has no key for remote nodes: " + secret.error().context);
      return;
    }
    const remote_key::Key key = remote_key::derive(
        key_host.empty() ? *secret : remote_key::derive(*secret, key_host), node);
    // All lookups share one thread. A numeric address must not wait for a name server.
    error_code is_name;
    const auto numeric = tcp::resolver(io_).resolve(
        address, port, tcp::resolver::numeric_host | tcp::resolver::numeric_service, is_name);
    if (!is_name) {
      connect(id, {numeric.begin(), numeric.end()}, key);
      return;
    }
    link.lookup = std::make_unique<tcp::resolver>(io_);
    link.lookup->async_resolve(
        address, port, tcp::resolver::numeric_service,
        [this, id, key](const error_code& error, const tcp::resolver::results_type& found) {
          if (error) {
            fail(id, LinkFault::silent, "cannot resolve the address: " + error.message());
          } else if (links_.contains(id)) {
            connect(id, {found.begin(), found.end()}, key);
          }
        });
  }

  void connect(std::uint64_t id, std::vector<tcp::endpoint> endpoints, const remote_key::Key& key) {
    Link& link = links_.at(id);
    link.lookup.reset();
    link.tls->reset_silence();
    link.timeout = controller::link::kSilence;
    if (endpoints.size() > 1) {  // An address that does not respond must not hide the others.
      const auto first = static_cast<std::ptrdiff_t>(timeouts_[link.place] % endpoints.size());
      std::rotate(endpoints.begin(), endpoints.begin() + first, endpoints.end());
    }
    boost::asio::async_connect(
        link.tls->socket(), endpoints,
        [this, id, key, tls = link.tls](const error_code& error, const tcp::endpoint&) {
          if (error == boost::asio::error::connection_refused) {
            fail(id, LinkFault::refused,
                 "connection refused. Check that mainstay-remoted is running");
          } else if (error) {
            fail(id, LinkFault::silent, error.message());
          } else if (links_.contains(id)) {
            links_.at(id).awaits_turn = key;
            links_.at(id).timeout = kFirstReplyTimeout;
            queue_.push_back(id);
            begin_handshakes();
          }
        });
  }

  /// A handshake counts until the node's first frame, or until the next tick.
  void begin_handshakes() {
    for (; !queue_.empty() && handshakes_.size() < kMaxHandshakes; queue_.pop_front()) {
      if (const auto found = links_.find(queue_.front()); found != links_.end()) {
        handshakes_.insert(found->first);
        found->second.tls->connect(*std::exchange(found->second.awaits_turn, std::nullopt));
      }
    }
  }

  void receive(std::uint64_t id, std::string_view frame) {
    handshakes_.erase(id);
    begin_handshakes();
    links_.at(id).timeout = controller::link::kSilence;
    links_.at(id).received += std::max(frame.size(), kFrameCost);
    if (links_.at(id).received > kMaxPerTick) {
      fail(id, LinkFault::rejected, "the node sends too many messages");
    } else if (!frame.empty()) {
      report({PipeFrame::Kind::frame, id, frame});
    }
  }

  void fail(std::uint64_t id, LinkFault fault, const std::string& reason) {
    if (const auto link = links_.extract(id)) {
      link.mapped().tls->close();
      report({PipeFrame::Kind::close, id,
              formatted("{}{}: {}", static_cast<char>(fault), link.mapped().place, reason)});
    }
  }

  void report(const PipeFrame& frame) {
    if (!pipe_->send(frame.encode())) {
      io_.stop();  // mainstayd takes that for the end of all links.
    }
  }

  void tick() {
    for (auto next = links_.begin(); next != links_.end();) {
      auto& [id, link] = *next++;
      link.received = 0;
      if (!link.awaits_turn && link.tls->add_silence(kTick) > link.timeout) {
        ++timeouts_[link.place];
        fail(id, LinkFault::silent,
             link.lookup ? "the name lookup timed out" : "the host does not respond");
      }
    }
    handshakes_.clear();
    begin_handshakes();
    ticker_.expires_after(kTick);
    ticker_.async_wait([this](const error_code&) { tick(); });
  }

  boost::asio::io_context& io_;
  boost::asio::steady_timer ticker_;
  std::shared_ptr<ipc::FrameSocket> pipe_;
  std::map<std::uint64_t, Link> links_;
  std::deque<std::uint64_t> queue_;
  std::set<std::uint64_t> handshakes_;
  std::map<std::string, std::size_t> timeouts_;  ///< by place
};

}  // namespace
}  // namespace mainstay::remote

int main() {  // NOLINT(bugprone-exception-escape): mainstayd starts it again
  // It ends with mainstayd, which needs it during its shutdown.
  for (const int ignored : {SIGPIPE, SIGTERM, SIGINT, SIGHUP}) {
    std::signal(ignored, SIG_IGN);
  }
  mainstay::leave_no_core();
  if (rlimit files{}; ::getrlimit(RLIMIT_NOFILE, &files) == 0) {
    files.rlim_cur = files.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &files);
  }
  boost::asio::io_context io;
  mainstay::remote::Dialer dialer(io);
  io.run();
  return 0;
}
