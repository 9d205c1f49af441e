// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/record_writer.h"

#include <algorithm>
#include <iterator>

#include "core/base/number.h"
#include "core/cib/query.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

constexpr const char* kRecordOwner = "A";

}  // namespace

void RecordWriter::run(Node& node, const Args& words, const Options& options,
                       const std::function<void(const ipc::Reply&)>& on_reply) {
  const cib::User user{.privileged = !options.contains("user")};
  Daemon& daemon = *node.daemon;
  daemon.request(ipc::QueryRecord{words.at(1)}, [=, &daemon](const ipc::Reply& read) {
    const std::string version = options.contains("version")
                                    ? options.at("version")
                                    : read.record.value_or(model::RecordView{}).version;
    daemon.request(ipc::WriteRecord{words[1], version, words.at(2), options.contains("takeover")},
                   on_reply, user);
  });
}

void RecordWriter::start() {
  if (world_.scenario.has("records")) {
    repeat();
  }
}

void RecordWriter::repeat() {
  if (is_stopped_) {
    return;
  }
  for (Node& node : world_.nodes) {
    if (world_.random.percent(30)) {
      write_number(node);
    }
  }
  world_.loop.after(world_.random.milliseconds(1, 1'500), [this] { repeat(); });
}

/// It also writes after reading a value that is not durable, which the daemon must make harmless.
void RecordWriter::write_number(Node& node) {
  if (node.controller() == nullptr || node.daemon->has_open_requests()) {
    return;
  }
  Daemon& daemon = *node.daemon;
  daemon.request(ipc::QueryRecord{kRecordOwner}, [this, &daemon](const ipc::Reply& read) {
    if (!read.record) {
      return;
    }
    const auto replaced = leading_number<std::uint64_t>(read.record->value).value_or(0);
    const std::uint64_t number = ++last_number_;
    daemon.request(ipc::WriteRecord{kRecordOwner, read.record->version, std::to_string(number)},
                   [this, replaced, number](const ipc::Reply& reply) {
                     if (!reply.error) {
                       on_durable(replaced, number);
                     }
                   });
  });
}

/// A writer takes its number after it has read, so the numbers rise along the writes that take
/// effect. No durable one may therefore lie between another one and the number that it replaced.
void RecordWriter::on_durable(std::uint64_t replaced, std::uint64_t written) {
  world_.trace("the record has {} in place of {}", written, replaced);
  const auto added = durable_.emplace(written, replaced).first;
  for (const auto later : {added, std::next(added)}) {
    if (later == durable_.begin() || later == durable_.end()) {
      continue;
    }
    const std::uint64_t earlier = std::prev(later)->first;
    if (later->second < earlier && !(later->second == 0 && may_erase())) {
      world_.oracle.report("durability",
                           formatted("the record returned to {} after {} was reported as durable",
                                     later->second, earlier));
    }
  }
}

bool RecordWriter::may_erase() const {
  return std::ranges::any_of(world_.so_far.steps, [](const Step& step) {
    const std::string line = join(step.args, " ");
    return line.starts_with("store-") || line.starts_with("cluster node");
  });
}

void RecordWriter::check_last_write() {
  constexpr int kAttempts = 60;
  const auto member = std::ranges::find_if(world_.nodes, [this](const Node& node) {
    return node.controller() != nullptr && world_.corosync.is_listed(node.id);
  });
  if (!world_.scenario.has("records") || member == world_.nodes.end() ||
      !world_.administrator.repair() ||
      !cib::has_resource(member->controller()->cib(), kRecordOwner)) {
    return;
  }
  const std::size_t before = durable_.size();
  for (int attempt = 0; attempt < kAttempts && durable_.size() == before; ++attempt) {
    write_number(*member);
    world_.run_for(std::chrono::seconds(1));
  }
  if (durable_.size() == before) {
    world_.oracle.record(world_.oracle.with_waiver(
        {"recovery", kAnyResource, "the repaired cluster cannot write a record"}));
  }
}

}  // namespace mainstay::simulation
