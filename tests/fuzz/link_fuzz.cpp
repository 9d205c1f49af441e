// SPDX-License-Identifier: Apache-2.0
// Frames between a cluster node and a remote node, in both directions. What the decoder accepts
// must read back unchanged, and no report may leave a CIB that a joining node cannot load.
#include <cstdint>
#include <string>

#include "core/base/check.h"
#include "core/controller/remote/remote_policy.h"
#include "core/remote/remote_controller.h"

namespace mainstay::controller {
namespace {

void apply_in_cluster(const link::Report& report) {
  Replica replica{cib::Document()};
  replica.admit({{1, {"node1", "session"}}}, {1}, kLevel, {});
  const std::optional<Message> checked = checked_report(replica, "far1", report.envelope);
  if (!checked) {
    return;
  }
  if (const auto* result = std::get_if<OperationResult>(&*checked)) {
    replica.apply(*result, {});
  } else if (const auto* attribute = std::get_if<NodeAttribute>(&*checked)) {
    replica.apply(*attribute);
  }
  const Result<Replica> copy = Replica::decode(replica.encode());
  MAINSTAY_CHECK(copy && copy->digest() == replica.digest());
}

void check_frame(const std::string& frame) {
  remote::RemoteController node(
      {.boot = "boot", .life = "life", .started = [] { return std::vector<std::string>(); }});
  for (const std::string& each :
       {link::to_frame(link::Open{}), link::to_frame(link::Resume{"history"}), frame}) {
    node.handle(LinkFrame{1, each, "far1"}, {});
  }
  if (const Result<link::Message> message = link::from_frame(frame)) {
    const Result<link::Message> again = link::from_frame(link::to_frame(*message));
    MAINSTAY_CHECK(again && link::to_frame(*again) == link::to_frame(*message));
    if (const auto* report = std::get_if<link::Report>(&*message)) {
      apply_in_cluster(*report);
    }
  }
}

}  // namespace
}  // namespace mainstay::controller

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  mainstay::controller::check_frame({data, data + size});
  return 0;
}
