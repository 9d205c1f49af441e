// SPDX-License-Identifier: Apache-2.0
// The commands are those of the IPMI 2.0 specification, sections 28.2 and 28.3.
#include "plugins/fence_ipmilan/bmc_session.h"

#include <OpenIPMI/ipmi_auth.h>
#include <OpenIPMI/ipmi_conn.h>
#include <OpenIPMI/ipmi_err.h>
#include <OpenIPMI/ipmi_lan.h>
#include <OpenIPMI/ipmi_msgbits.h>
#include <OpenIPMI/ipmi_posix.h>
#include <OpenIPMI/ipmiif.h>

#include <array>
#include <cstring>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "core/base/format.h"

namespace mainstay::ipmi {
namespace {

using power::Clock;
using power::Power;
using Bytes = std::vector<unsigned char>;

/// OpenIPMI has one event loop for the process. Threads take turns to run it, and all callbacks run
/// under the mutex.
class Library {
 public:
  static Library& instance() {
    static Library library;
    return library;
  }

  os_handler_t* handler() const { return handler_; }
  std::unique_lock<std::mutex> lock() { return std::unique_lock(mutex_); }

  /// False if the deadline passes first.
  template <class Condition>
  bool run_until(const Condition& is_done, Clock::time_point deadline) {
    constexpr std::chrono::milliseconds kPollInterval{1};
    while (true) {
      auto guard = lock();
      timeval no_wait{};
      handler_->perform_one_op(handler_, &no_wait);
      if (is_done() || Clock::now() >= deadline) {
        return is_done();
      }
      guard.unlock();
      std::this_thread::sleep_for(kPollInterval);
    }
  }

 private:
  Library() : handler_(ipmi_posix_setup_os_handler()) {
    if (handler_ != nullptr) {
      handler_->set_log_handler(handler_,
                                [](os_handler_t*, const char*, ipmi_log_type_e, va_list) {});
      handler_ = ipmi_init(handler_) == 0 ? handler_ : nullptr;
    }
  }

  std::mutex mutex_;
  os_handler_t* handler_;
};

class Session final : public power::PowerSwitch {
 public:
  Session() = default;
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  /// A BMC has few sessions, so each is closed, also after a timeout.
  ~Session() override {
    if (connection_ != nullptr) {
      const auto guard = library_.lock();
      connection_->remove_con_change_handler(connection_, on_change, this);
      connection_->close_connection(connection_);
    }
  }

  Status open(Login& login, Clock::time_point deadline) {
    if (library_.handler() == nullptr || !start(login)) {
      return fail(Errc::unavailable, "OpenIPMI cannot set up the connection");
    }
    if (!library_.run_until([this] { return is_up_.has_value(); }, deadline)) {
      return fail(Errc::timed_out,
                  "the BMC did not accept the login before the timeout. Check its address, the "
                  "user name and the password");
    }
    const auto guard = library_.lock();
    return is_up_ == true ? Status(Done{})
                          : fail(Errc::unavailable,
                                 "cannot open an IPMI session with the BMC. Check its address, the "
                                 "user name and the password");
  }

  Result<Power> read(Clock::time_point deadline) override {
    const Result<Bytes> answer = command(IPMI_GET_CHASSIS_STATUS_CMD, {}, deadline);
    if (!answer || answer->size() < 2) {
      return answer ? fail(Errc::invalid_input, "the BMC's response is too short") : answer.error();
    }
    return (answer->at(1) & 1U) != 0 ? Power::on : Power::off;
  }

  Status request(Power wanted, Clock::time_point deadline) override {
    const unsigned char control = wanted == Power::on ? 1 : 0;
    const Result<Bytes> answer = command(IPMI_CHASSIS_CONTROL_CMD, {control}, deadline);
    return answer ? Status(Done{}) : answer.error();
  }

 private:
  using Response = std::shared_ptr<std::optional<Bytes>>;

  bool start(Login& login) {
    std::array addresses{login.address.data()};
    std::array ports{login.port.data()};
    const auto number = [](int id, int value) { return ipmi_lanp_parm_t{id, value, nullptr, 0}; };
    const auto text = [](int id, std::string& value) {
      return ipmi_lanp_parm_t{id, 0, value.data(), static_cast<unsigned>(value.size())};
    };
    std::array parameters{
        ipmi_lanp_parm_t{IPMI_LANP_PARMID_ADDRS, 0, addresses.data(), 1},
        ipmi_lanp_parm_t{IPMI_LANP_PARMID_PORTS, 0, ports.data(), 1},
        text(IPMI_LANP_PARMID_USERNAME, login.user),
        text(IPMI_LANP_PARMID_PASSWORD, login.password),
        number(IPMI_LANP_PARMID_AUTHTYPE, IPMI_AUTHTYPE_RMCP_PLUS),
        number(IPMI_LANP_PARMID_PRIVILEGE, static_cast<int>(login.privilege)),
        number(IPMI_LANP_AUTHENTICATION_ALGORITHM,
               IPMI_LANP_AUTHENTICATION_ALGORITHM_RAKP_HMAC_SHA1),
        number(IPMI_LANP_INTEGRITY_ALGORITHM, IPMI_LANP_INTEGRITY_ALGORITHM_HMAC_SHA1_96),
        number(IPMI_LANP_CONFIDENTIALITY_ALGORITHM,
               IPMI_LANP_CONFIDENTIALITY_ALGORITHM_AES_CBC_128)};
    const auto guard = library_.lock();
    return ipmi_lanp_setup_con(parameters.data(), parameters.size(), library_.handler(), nullptr,
                               &connection_) == 0 &&
           connection_->add_con_change_handler(connection_, on_change, this) == 0 &&
           connection_->start_con(connection_) == 0;
  }

  static void on_change(ipmi_con_t* /*connection*/, int /*error*/, unsigned /*port*/, int is_up,
                        void* session) {
    static_cast<Session*>(session)->is_up_ = is_up != 0;
  }

  /// OpenIPMI calls this once for each command, possibly after its sender has given up.
  static int on_answer(ipmi_con_t* /*connection*/, ipmi_msgi_t* item) {
    const std::unique_ptr<Response> answer(static_cast<Response*>(item->data1));
    **answer = Bytes(item->msg.data, item->msg.data + item->msg.data_len);
    return IPMI_MSG_ITEM_NOT_USED;
  }

  bool send(unsigned char code, Bytes& data, const Response& answer) {
    const ipmi_system_interface_addr_t bmc{IPMI_SYSTEM_INTERFACE_ADDR_TYPE, IPMI_BMC_CHANNEL, 0};
    ipmi_addr_t address{};
    std::memcpy(&address, &bmc, sizeof bmc);
    const ipmi_msg_t message{IPMI_CHASSIS_NETFN, code, static_cast<unsigned short>(data.size()),
                             data.data()};
    const auto guard = library_.lock();
    ipmi_msgi_t* item = ipmi_alloc_msg_item();
    if (item == nullptr) {
      return false;
    }
    item->data1 = std::make_unique<Response>(answer).release();
    if (connection_->send_command(connection_, &address, sizeof bmc, &message, on_answer, item) !=
        0) {
      const std::unique_ptr<Response> unsent(static_cast<Response*>(item->data1));
      ipmi_free_msg_item(item);
      return false;
    }
    return true;
  }

  /// The answer begins with the completion code, which is 0.
  Result<Bytes> command(unsigned char code, Bytes data, Clock::time_point deadline) {
    const Response answer = std::make_shared<std::optional<Bytes>>();
    if (!send(code, data, answer) ||
        !library_.run_until([&] { return answer->has_value(); }, deadline)) {
      return fail(Errc::timed_out, "the BMC did not respond before the timeout");
    }
    const Bytes bytes = answer->value_or(Bytes{});
    if (bytes.empty() || bytes.front() != 0) {
      return fail(Errc::unavailable,
                  formatted("the IPMI command failed with completion code {:#04x}",
                            bytes.empty() ? IPMI_UNKNOWN_ERR_CC : bytes.front()));
    }
    return bytes;
  }

  Library& library_ = Library::instance();
  ipmi_con_t* connection_ = nullptr;
  std::optional<bool> is_up_;
};

}  // namespace

Result<std::unique_ptr<power::PowerSwitch>> open_session(Login login, Clock::time_point deadline) {
  auto session = std::make_unique<Session>();
  if (const Status opened = session->open(login, deadline); !opened) {
    return opened.error();
  }
  return std::unique_ptr<power::PowerSwitch>(std::move(session));
}

}  // namespace mainstay::ipmi
