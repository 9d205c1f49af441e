// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/cpg_client.h"

#include <algorithm>
#include <utility>

#include "tests/simulation/world/corosync.h"

namespace mainstay::simulation {
namespace {

using Sent = membership::Link::Sent;

Error corosync_is_gone() {
  return fail(Errc::unavailable, "corosync is gone");
}

bool is_sent(const Result<Sent>& result) {
  return result && *result == Sent::sent;
}

}  // namespace

CpgClient::CpgClient(Corosync& corosync, membership::Process process,
                     std::function<void()> on_ready)
    : corosync_(&corosync), process_(process), on_ready_(std::move(on_ready)) {
  corosync.connect(*this);
}

CpgClient::~CpgClient() {
  if (corosync_ != nullptr) {
    corosync_->group_of(process_.host).remove(*this);
    if (state_ != State::out) {
      corosync_->submit({Ordered::Kind::leave, process_});
    }
  }
}

Result<Sent> CpgClient::may_request() const {
  if (corosync_ == nullptr) {
    return corosync_is_gone();
  }
  return corosync_->answers(process_.host) ? Sent::sent : Sent::try_again;
}

Result<Sent> CpgClient::join() {
  Result<Sent> result = may_request();
  if (is_sent(result)) {
    state_ = State::joining;
    corosync_->submit({Ordered::Kind::join, process_});
  }
  return result;
}

Result<Sent> CpgClient::leave() {
  Result<Sent> result = may_request();
  if (is_sent(result)) {
    state_ = State::out;
    corosync_->submit({Ordered::Kind::leave, process_});
  }
  return result;
}

Result<Sent> CpgClient::send(std::string_view payload) {
  Result<Sent> result = may_request();
  if (is_sent(result)) {
    corosync_->submit({Ordered::Kind::message, process_, std::string(payload)});
  }
  return result;
}

Result<std::optional<membership::CpgEvent>> CpgClient::take_cpg() {
  std::optional<membership::CpgEvent> event;
  if (!cpg_.empty()) {
    event = std::move(cpg_.front());
    cpg_.pop_front();
  }
  return event;
}

Result<std::vector<membership::QuorumChanged>> CpgClient::take_quorum() {
  if (quorum_.empty() && corosync_ == nullptr) {
    return corosync_is_gone();
  }
  return std::exchange(quorum_, {});
}

Result<bool> CpgClient::take_configuration_changed() {
  return std::exchange(has_reloaded_, false);
}

Result<membership::Link::Configuration> CpgClient::configuration() {
  if (corosync_ == nullptr) {
    return corosync_is_gone();
  }
  return corosync_->configuration();
}

void CpgClient::push(membership::CpgEvent event) {
  cpg_.push_back(std::move(event));
  on_ready_();
}

void CpgClient::on_message(const membership::Message& message) {
  if (state_ == State::in) {
    push(message);
  }
}

void CpgClient::on_ring(const membership::RingChanged& ring) {
  push(ring);
}

void CpgClient::on_group(const membership::GroupChanged& change,
                         const membership::RingChanged& ring) {
  const bool arrives = state_ == State::joining && std::ranges::count(change.joined, process_) > 0;
  if (arrives || state_ == State::in) {
    push(change);
  }
  if (arrives) {
    state_ = State::in;
    push(ring);
  }
}

void CpgClient::on_quorum(const membership::QuorumChanged& change) {
  quorum_.push_back(change);
  on_ready_();
}

void CpgClient::on_reload() {
  has_reloaded_ = true;
  on_ready_();
}

void CpgClient::on_corosync_ended() {
  corosync_ = nullptr;
  on_ready_();
}

}  // namespace mainstay::simulation
