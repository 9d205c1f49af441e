// SPDX-License-Identifier: Apache-2.0
// TLS 1.3 and HTTP/1.1 for browsers and hosts, on one port.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "core/api/transport/host_key.h"
#include "core/api/transport/http.h"
#include "core/base/result.h"
#include "core/base/unique_fd.h"

namespace boost::asio {
class io_context;
}

namespace mainstay::api {

/// Threading: reactor only. Lifetime: the io_context and the handler outlive it; connections end
/// with it.
class HttpsServer {
 public:
  static constexpr std::size_t kMaxConnections = 64;
  /// At this limit, a new connection replaces the oldest one that has sent no request yet.
  static constexpr std::size_t kMaxOfOneAddress = 16;
  static constexpr std::uint32_t kMaxHead = 8192;
  static constexpr std::uint64_t kMaxBody = 1UL << 20U;
  static constexpr std::size_t kMaxUnsent = 64UL * 1024;  ///< of a stream whose reader is slow
  static constexpr std::chrono::seconds kHeadTimeout{10};
  static constexpr std::chrono::seconds kBodyTimeout{30};  ///< either way

  /// A request that waits for its response: answer(), or begin() and any number of pieces. Output
  /// is discarded after the peer has closed.
  class Exchange {
   public:
    Exchange() = default;
    Exchange(const Exchange&) = delete;
    Exchange& operator=(const Exchange&) = delete;
    virtual ~Exchange() = default;

    virtual void answer(const HttpResponse& response) = 0;
    /// A response that ends with the connection.
    virtual void begin(const HttpResponse& head) = 0;
    virtual void send(const std::string& piece) = 0;
    virtual bool is_open() const = 0;
  };
  using Handler =
      std::function<void(const HttpRequest& request, const std::shared_ptr<Exchange>& exchange)>;

  HttpsServer(boost::asio::io_context& io, Handler handler);
  HttpsServer(const HttpsServer&) = delete;
  HttpsServer& operator=(const HttpsServer&) = delete;
  ~HttpsServer();

  /// `socket` listens already. `for_browsers`: a file that may come and change, with a key and the
  /// certificates that they see; hosts always see `key`. Errors: Errc::corrupt, the key is none.
  Status listen(const HostKey& key, UniqueFd socket, std::string for_browsers = {});
  std::size_t connections() const;

 private:
  class Connection;
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace mainstay::api
