// SPDX-License-Identifier: Apache-2.0
#include "plugins/virtualdomain/hypervisor.h"

#include <libvirt/libvirt.h>
#include <libvirt/virterror.h>

#include <array>
#include <future>
#include <mutex>
#include <thread>

#include "core/agent/mainstay_agent_values.h"
#include "core/base/format.h"

namespace mainstay::virtualdomain {
namespace {

using Connection = std::unique_ptr<virConnect, decltype(&::virConnectClose)>;

/// libvirt has one event loop for each process. It must exist before the first connection.
bool start_event_loop() {
  ::virSetErrorFunc(nullptr, [](void*, virErrorPtr) {});  // The script reports errors.
  if (::virInitialize() != 0 || ::virEventRegisterDefaultImpl() != 0) {
    return false;
  }
  std::thread([] {
    while (::virEventRunDefaultImpl() == 0) {
    }
  }).detach();
  return true;
}

Connection connect_to(const Domain& domain) {
  static const bool has_event_loop = start_event_loop();
  const char* uri = domain.uri.empty() ? nullptr : domain.uri.c_str();
  return {has_event_loop ? ::virConnectOpenReadOnly(uri) : nullptr, &::virConnectClose};
}

/// Runs `call` on a thread of its own. Returns an empty result if the call takes too long.
template <class Call, class Result = std::invoke_result_t<Call>>
Result within(std::chrono::milliseconds limit, const std::shared_ptr<std::atomic<bool>>& is_busy,
              Call call) {
  if (*is_busy) {
    return {};
  }
  std::promise<Result> promise;
  std::future<Result> future = promise.get_future();
  *is_busy = true;
  std::thread([is_busy, call = std::move(call), promise = std::move(promise)]() mutable {
    Result result = call();
    *is_busy = false;
    promise.set_value(std::move(result));
  }).detach();
  return future.wait_for(limit) == std::future_status::ready ? future.get() : Result();
}

std::optional<std::string> read_state(const Domain& wanted) {
  const Connection connection = connect_to(wanted);
  const std::unique_ptr<virDomain, decltype(&::virDomainFree)> domain(
      connection ? ::virDomainLookupByName(connection.get(), wanted.name.c_str()) : nullptr,
      &::virDomainFree);
  virDomainInfo info{};
  std::array<char, VIR_UUID_STRING_BUFLEN> uuid{};
  if (!domain || ::virDomainGetInfo(domain.get(), &info) != 0 ||
      ::virDomainGetUUIDString(domain.get(), uuid.data()) != 0 ||
      (info.state != VIR_DOMAIN_RUNNING && info.state != VIR_DOMAIN_BLOCKED &&
       info.state != VIR_DOMAIN_PAUSED)) {
    return std::nullopt;
  }
  return formatted("{} {} {} {} {}", std::string_view(uuid.data()), ::virDomainGetID(domain.get()),
                   int{info.state}, int{info.nrVirtCpu}, info.maxMem);
}

/// The receiver of libvirt's callbacks, which may outlive the watch.
class Receiver {
 public:
  Receiver(std::string name, const agent::Watcher& watcher)
      : name_(std::move(name)), watcher_(watcher) {}

  void detach() {
    const std::lock_guard lock(mutex_);
    watcher_.reset();
  }

  /// A reference for libvirt, which passes it to the callbacks and finally to release().
  static void* share(const std::shared_ptr<Receiver>& receiver) {
    return std::make_unique<Reference>(receiver).release();
  }
  static void release(void* shared) {
    const std::unique_ptr<Reference> last(static_cast<Reference*>(shared));
  }

  static int on_lifecycle(virConnectPtr, virDomainPtr domain, int, int, void* shared) {
    Receiver& self = **static_cast<Reference*>(shared);
    const std::lock_guard lock(self.mutex_);
    if (self.watcher_ && self.name_ == ::virDomainGetName(domain)) {
      self.watcher_->changed();
    }
    return 0;
  }
  static void on_close(virConnectPtr, int, void* shared) {
    Receiver& self = **static_cast<Reference*>(shared);
    const std::lock_guard lock(self.mutex_);
    if (self.watcher_) {
      self.watcher_->lost("libvirt closed the connection");
    }
  }

 private:
  using Reference = std::shared_ptr<Receiver>;

  const std::string name_;
  std::mutex mutex_;
  std::optional<agent::Watcher> watcher_;
};

/// A connection with registered callbacks. The constructor blocks, and the destructor does not.
class Subscription {
 public:
  Subscription(const Domain& domain, const std::shared_ptr<Receiver>& receiver)
      : connection_(connect_to(domain)) {
    if (!connection_) {
      return;
    }
    void* shared = Receiver::share(receiver);
    if (::virConnectRegisterCloseCallback(connection_.get(), &Receiver::on_close, shared,
                                          &Receiver::release) != 0) {
      Receiver::release(shared);
      return;
    }
    shared = Receiver::share(receiver);
    is_active_ = ::virConnectDomainEventRegister(connection_.get(), &Receiver::on_lifecycle, shared,
                                                 &Receiver::release) >= 0;
    if (!is_active_) {
      Receiver::release(shared);
    }
  }
  Subscription(const Subscription&) = delete;
  Subscription& operator=(const Subscription&) = delete;

  ~Subscription() {
    if (connection_) {
      std::thread([connection = std::move(connection_)] {
        ::virConnectDomainEventDeregister(connection.get(), &Receiver::on_lifecycle);
        ::virConnectUnregisterCloseCallback(connection.get(), &Receiver::on_close);
      }).detach();
    }
  }

  bool is_active() const { return is_active_; }

 private:
  Connection connection_;
  bool is_active_ = false;
};

struct DomainWatch final : agent::Watch {
  explicit DomainWatch(std::shared_ptr<Receiver> events) : receiver(std::move(events)) {}
  DomainWatch(const DomainWatch&) = delete;
  DomainWatch& operator=(const DomainWatch&) = delete;
  ~DomainWatch() override { receiver->detach(); }

  std::shared_ptr<Receiver> receiver;
  std::unique_ptr<Subscription> subscription;
};

}  // namespace

std::optional<std::string> Hypervisor::state_of(const agent::ActionContext& context,
                                                const Domain& domain) {
  return within(agent::time_left(context), is_busy_, [domain] { return read_state(domain); });
}

agent::WatchStart Hypervisor::watch(const agent::ActionContext& context, const Domain& domain,
                                    const agent::Watcher& watcher) {
  auto watch = std::make_unique<DomainWatch>(std::make_shared<Receiver>(domain.name, watcher));
  watch->subscription =
      within(agent::time_left(context), is_busy_, [domain, receiver = watch->receiver] {
        return std::make_unique<Subscription>(domain, receiver);
      });
  if (!watch->subscription || !watch->subscription->is_active()) {
    return {.failure = "cannot subscribe to the events of libvirt"};
  }
  return {.watch = std::move(watch)};
}

}  // namespace mainstay::virtualdomain
