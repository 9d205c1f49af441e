// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/cluster_records.h"

#include <algorithm>

#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/ipc/record_client.h"
#include "core/model/agent_report.h"

namespace mainstay::executor::host {
namespace {

/// A daemon that hangs must not make a monitor time out.
constexpr Duration kReadPatience{1'000};

void add_addresses(std::vector<model::RecordView::Node>& nodes) {
  const auto text = read_file(RebootState::kCorosyncConf, corosync_conf::kMaxCorosyncConf);
  const auto conf = text ? corosync_conf::parse_corosync_conf(*text) : text.error();
  for (const corosync_conf::ConfNode& listed : conf.value_or(corosync_conf::CorosyncConf{}).nodes) {
    for (model::RecordView::Node& node : nodes) {
      if (node.name == listed.name || node.name == listed.address) {
        node.address = listed.address;
      }
    }
  }
}

}  // namespace

const agent::abi::RecordView& ClusterRecords::read() {
  view_ = ipc::read_record(ipc::RecordSource::of_environment(), call_.resource,
                           std::min(kReadPatience, call_.timeout / 4))
              .value_or(model::RecordView{});
  add_addresses(view_.nodes);
  nodes_.clear();
  for (const model::RecordView::Node& node : view_.nodes) {
    nodes_.push_back({node.name.c_str(), node.address.c_str(), node.shared.c_str(), node.state});
  }
  result_ = {.size = sizeof result_,
             .is_durable = view_.is_durable ? 1 : 0,
             .is_managed = view_.is_managed ? 1 : 0,
             .is_idle = view_.is_idle ? 1 : 0,
             .value = view_.value.c_str(),
             .version = view_.version.c_str(),
             .obstacle = view_.obstacle.c_str(),
             .limitation = view_.limitation.c_str(),
             .nodes = nodes_.data(),
             .node_count = nodes_.size(),
             .node_size = sizeof(agent::abi::Node)};
  return result_;
}

agent::WriteOutcome ClusterRecords::write(const char* expected, const char* value, bool is_takeover,
                                          std::chrono::milliseconds limit, const char** text) {
  const Result<std::string> version = ipc::write_record(
      ipc::RecordSource::of_environment(), {call_.resource, expected, value, is_takeover}, limit);
  text_ = version ? *version : version.error().context;
  *text = text_.c_str();
  if (version) {
    return agent::WriteOutcome::durable;
  }
  return version.error().code == Errc::conflict ? agent::WriteOutcome::conflict
                                                : agent::WriteOutcome::pending;
}

void ClusterRecords::share(const char* text) {
  if (attributes_) {
    const std::string resource = call_.resource.substr(0, call_.resource.find(':'));
    attributes_(model::to_attribute({model::AgentReport::Kind::shared, resource, {}}).name,
                *text == '\0' ? std::nullopt : std::optional<std::string>(text), {});
  }
}

}  // namespace mainstay::executor::host
