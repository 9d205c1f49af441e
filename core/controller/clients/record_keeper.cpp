// SPDX-License-Identifier: Apache-2.0
#include "core/controller/clients/record_keeper.h"

#include <utility>

#include "core/base/format.h"
#include "core/cib/query.h"
#include "core/cib/unfencing.h"
#include "core/controller/wire/codec.h"
#include "core/model/agent_report.h"

namespace mainstay::controller {
namespace {

constexpr Duration kRecordStorePause{1'000};

/// All instances of a clone share one record.
std::string owner_of(const std::string& instance) {
  return instance.substr(0, instance.find(':'));
}

std::string version_text(const records::Version& version) {
  return formatted("{}.{}", version.term, version.serial);
}

}  // namespace

void RecordKeeper::on(const RecordsLoaded& loaded) {
  ledger_ = {node_.self().id, decode_cbor<records::Copy>(loaded.bytes).value_or(records::Copy{})};
  is_used_ = true;
}

void RecordKeeper::resume(const records::Standing& standing) {
  ledger_ = {node_.self().id, ledger_.copy(), standing};
  recorder_.set_standing(standing);
}

void RecordKeeper::on(const RecordsStored& stored) {
  ledger_.store_ended(!stored.error);
  const std::string failure = stored.error ? stored.error->context : "";
  if (std::exchange(store_failure_, failure) != failure && stored.error) {
    node_.note(LogLevel::error, "records_not_stored",
               "cannot write the records of resources to disk; retrying", {{"reason", failure}});
  }
  if (stored.error) {
    is_paused_ = true;
    node_.arm(Timer::record_store, kRecordStorePause);
  }
}

void RecordKeeper::on(const WriteRecord& request) {
  if (!clients_.accept(request)) {
    return;
  }
  is_used_ = true;
  follow_membership();
  const std::string resource = owner_of(request.resource);
  const records::Version current = ledger_.record_of(resource).version;
  const auto prepare = [&]() -> Result<records::Message> {
    if (!request.user.privileged) {
      return fail(Errc::permission_denied,
                  "this user cannot write a record. Run the command as root on a cluster node");
    }
    if (!cib::has_resource(node_.cib(), resource)) {
      return fail(Errc::not_found, formatted("Resource '{}' does not exist", resource));
    }
    if (request.expected != version_text(current)) {
      return fail(Errc::conflict,
                  formatted("the record of {} has changed. Read it again", resource));
    }
    const std::uint64_t origin =
        fingerprint(formatted("{}/{}", node_.session(), request.request), round_) | 1U;
    return ledger_.prepare({resource, current, request.value, request.is_takeover ? origin : 0});
  };
  Result<records::Message> message = prepare();
  if (clients_.permit(request.request, message ? Status(Done{}) : message.error())) {
    clients_.sent(request.request);
    node_.send(RecordMessage{std::move(*message), request.request});
  }
}

void RecordKeeper::on(const RecordRead& read) {
  may_differ_ = !std::exchange(is_used_, true) || may_differ_;
  const std::string resource = owner_of(read.resource);
  if (readers_.size() < records::kMaxRecords || readers_.contains(resource)) {
    readers_[resource] = {
        .instance = read.resource,
        .version = is_durable(resource) ? version_text(ledger_.record_of(resource).version) : "",
        .others = others_of(resource)};
  }
}

void RecordKeeper::apply(std::uint32_t from, const RecordMessage& message) {
  is_used_ = may_differ_ = true;
  follow_membership();
  const Result<records::Version> version = ledger_.apply(from, message.message);
  const auto* write = std::get_if<records::Write>(&message.message.body);
  if (write != nullptr && node_.is_dc()) {
    configured_.is_pruned = false;  // The write may have overtaken the erasure of its record.
  }
  if (from != node_.self().id || write == nullptr || message.request == 0) {
    return;
  }
  if (version) {
    pending_[message.request] = {write->resource, *version};
  } else {
    clients_.refused(message.request, version.error());
  }
}

/// Between two admissions, members only leave. The round is therefore never repeated.
void RecordKeeper::follow_membership() {
  records::Membership membership{.down = node_.nodes().down()};
  if (node_.is<InCluster>()) {
    membership.round = node_.nodes().admissions();
    for (const auto& [id, member] : node_.nodes().members()) {
      if (!member.leaving) {
        membership.members.insert(id);
        membership.round = fingerprint(member.session, membership.round);
      }
    }
  }
  for (const model::Node& node : node_.view().configured) {
    membership.votes[node.id] = node_.view().votes_of(node.id);
  }
  if (std::exchange(round_, membership.round) != membership.round) {
    configured_.is_pruned = false;
    for (const auto& [request, pending] : std::exchange(pending_, {})) {
      clients_.refused(request, fail(Errc::unavailable,
                                     "the cluster membership has changed, so the write may or may "
                                     "not take effect. Read the record again"));
    }
  }
  ledger_.set_membership(std::move(membership));
}

std::vector<std::string> RecordKeeper::advance(bool is_leaving) {
  if (!is_used_) {
    return {};
  }
  const bool may_differ = std::exchange(may_differ_, false) || !node_.is<InCluster>();
  if (may_differ) {
    follow_membership();
  }
  if (is_leaving) {
    ledger_.give_up_standing();
  }
  recorder_.set_standing(ledger_.standing());
  if (const auto copy = is_paused_ ? std::nullopt : ledger_.take_copy_to_store()) {
    node_.emit(StoreRecords{encode_cbor(*copy)});
  }
  if (!node_.is<InCluster>() || !node_.synced()) {
    may_differ_ = true;
    return {};
  }
  while (std::optional<records::Message> message = ledger_.take_message()) {
    node_.send(RecordMessage{std::move(*message)});
  }
  if (!may_differ) {
    return {};
  }
  answer_pending();
  erase_orphans();
  return outdated_readers();
}

void RecordKeeper::answer_pending() {
  std::erase_if(pending_, [this](const auto& entry) {
    const auto& [request, pending] = entry;
    if (ledger_.record_of(pending.resource).version != pending.version) {
      clients_.refused(request,
                       fail(Errc::conflict, formatted("the record of {} has changed. Read it again",
                                                      pending.resource)));
    } else if (is_durable(pending.resource)) {
      clients_.done(request, version_text(pending.version));
      if (const auto reader = readers_.find(pending.resource); reader != readers_.end()) {
        reader->second.version = version_text(pending.version);
      }
    }
    return !clients_.is_waiting(request);
  });
}

/// A later resource with the same ID must not find the record of a deleted one.
void RecordKeeper::erase_orphans() {
  if (configured().is_pruned) {
    return;
  }
  std::erase_if(readers_,
                [this](const auto& each) { return !cib::has_resource(node_.cib(), each.first); });
  configured_.is_pruned = true;
  for (const auto& [resource, record] : ledger_.copy().records) {
    if (record.value.empty() || !node_.is_dc() || cib::has_resource(node_.cib(), resource)) {
      continue;
    }
    Result<records::Message> erasure = ledger_.prepare({resource, record.version, ""});
    if (erasure && is_durable(resource)) {
      node_.send(RecordMessage{std::move(*erasure)});
    } else {
      configured_.is_pruned = false;
    }
  }
}

std::vector<std::string> RecordKeeper::outdated_readers() {
  std::vector<std::string> instances;
  for (auto& [resource, reader] : readers_) {
    Reader current{.instance = reader.instance,
                   .version = is_durable(resource)
                                  ? version_text(ledger_.record_of(resource).version)
                                  : reader.version,
                   .others = others_of(resource)};
    if (current.version != reader.version || current.others != reader.others) {
      instances.push_back(reader.instance);
      reader = std::move(current);
    }
  }
  return instances;
}

/// A node that is not synchronized may have missed a change of the membership.
bool RecordKeeper::is_durable(const std::string& resource) const {
  return node_.is<InCluster>() && node_.synced() && ledger_.is_durable(resource);
}

std::vector<model::RecordView::Node> RecordKeeper::nodes_of(const std::string& resource) const {
  const std::string attribute =
      model::to_attribute({model::AgentReport::Kind::shared, resource, {}}).name;
  const model::PrivateAttributes& attributes = node_.attributes().private_values();
  std::vector<model::RecordView::Node> nodes;
  for (const model::Node& host : node_.view().configured) {
    model::RecordView::Node& node = nodes.emplace_back();
    node.name = node_.name_of(host.id);
    if (!lists_host(node_.view().hosts, host.id) || node_.nodes().down().contains(host.id)) {
      continue;
    }
    node.state = node_.nodes().members().contains(host.id) ? agent::NodeState::online
                                                           : agent::NodeState::unattended;
    if (const auto own = attributes.find(node.name);
        own != attributes.end() && own->second.contains(attribute)) {
      node.shared = own->second.at(attribute);
    }
  }
  return nodes;
}

std::vector<model::RecordView::Node> RecordKeeper::others_of(const std::string& resource) const {
  std::vector<model::RecordView::Node> nodes = nodes_of(resource);
  std::erase_if(nodes, [this](const auto& node) { return node.name == node_.self().name; });
  return nodes;
}

RecordKeeper::Configured& RecordKeeper::configured() const {
  if (const std::string& digest = node_.replica().configurations().digest();
      configured_.digest != digest || configured_.is_defined.size() > records::kMaxRecords) {
    configured_ = {.digest = digest};
  }
  return configured_;
}

std::string RecordKeeper::limitation() const {
  const cib::Settings settings = node_.settings();
  std::optional<bool>& uses_unfencing = configured().uses_unfencing;
  if (!uses_unfencing && settings.cluster().fencing_enabled) {
    uses_unfencing = cib::uses_unfencing(settings);
  }
  const bool has_power_fencing =
      settings.cluster().fencing_enabled && !uses_unfencing.value_or(false);
  const model::View& view = node_.view();
  if (!has_power_fencing && view.configured.size() > 1) {
    return view.configured.size() == 2
               ? "a cluster of two nodes requires fencing that powers a node off, or it cannot "
                 "continue after the loss of a node"
               : "without fencing that powers a node off, a lost node can keep running its server";
  }
  if (view.configured.size() > 2 && (view.quorum.shrinks || view.quorum.device_votes > 1)) {
    return "the quorum options allow fewer than half of the nodes to continue, but such a "
           "partition cannot write the record of a resource";
  }
  return "";
}

model::RecordView RecordKeeper::view_of(const std::string& resource) const {
  const std::string owner = owner_of(resource);
  std::map<std::string, bool>& is_defined = configured().is_defined;
  if (!is_defined.contains(owner)) {
    is_defined[owner] = cib::has_resource(node_.cib(), owner);
  }
  const records::Record record = ledger_.record_of(owner);
  return {.value = record.value,
          .version = version_text(record.version),
          .is_durable = is_durable(owner),
          .is_managed = is_defined[owner] && node_.settings().is_managed(node_.self().name, owner),
          .is_idle = node_.is_idle(),
          .limitation = limitation(),
          .nodes = nodes_of(owner)};
}

std::vector<std::string> RecordKeeper::notices() const {
  if (store_failure_.empty()) {
    return {};
  }
  return {"this node cannot store the records of resources and is retrying: " + store_failure_};
}

}  // namespace mainstay::controller
