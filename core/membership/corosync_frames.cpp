// SPDX-License-Identifier: Apache-2.0
// A frame is the length of its body (4 bytes), its kind (1 byte) and the body; numbers are of the
// machine's own order, for both ends are on it.
#include "core/membership/corosync_frames.h"

#include <cstring>
#include <utility>

#include "core/base/binary_codec.h"
#include "core/base/variants.h"

namespace mainstay::membership {
namespace {

constexpr std::size_t kHeader = 5;

template <class Codec>
void fields(Codec& codec, PayloadFrame& frame) {
  codec.rest(frame.payload);
}

template <class Codec>
void fields(Codec& /*codec*/, LeaveFrame& /*frame*/) {}

template <class Codec>
void fields(Codec& /*codec*/, PingFrame& /*frame*/) {}

template <class Codec>
void fields(Codec& codec, DeviceFrame& frame) {
  codec(frame.is_silent);
}

template <class Codec>
void fields(Codec& codec, ViewFrame& frame) {
  const auto node = [&codec](model::Node& each) { codec(each.id, each.name); };
  model::View& view = frame.view;
  node(frame.self);
  codec(view.ring_seq, view.quorate, view.gathering, view.quorum.two_node, view.quorum.wait_for_all,
        view.quorum.device_votes, view.quorum.shrinks, view.quorum.tie_breaker);
  codec.list(view.hosts, node);
  codec.list(view.members, node);
  codec.list(view.configured, node);
  for (model::Member& member : view.members) {
    codec(member.life);
  }
  codec(view.votes);
}

template <class Codec>
void fields(Codec& codec, MessageFrame& frame) {
  codec(frame.from);
  codec.rest(frame.payload);
}

template <class Codec>
void fields(Codec& codec, EndFrame& frame) {
  std::int32_t code = frame.reason.code.value();
  codec(code);
  codec.rest(frame.reason.context);
  if constexpr (Codec::kIsReading) {
    frame.reason.code = make_error_code(static_cast<Errc>(code));
  }
}

}  // namespace

std::string encode(const Frame& frame) {
  std::string bytes(sizeof(std::uint32_t), '\0');
  BinaryWriter<std::uint32_t> out(bytes);
  out.as<std::uint8_t>(frame.index());
  // Writing changes no field.
  std::visit([&out](auto& each) { fields(out, each); }, const_cast<Frame&>(frame));
  const auto size = static_cast<std::uint32_t>(bytes.size() - kHeader);
  std::memcpy(bytes.data(), &size, sizeof size);
  return bytes;
}

void FrameReader::add(std::string_view bytes) {
  buffer_.erase(0, std::exchange(taken_, 0));
  buffer_.append(bytes);
}

Result<std::optional<Frame>> FrameReader::next() {
  const std::string_view bytes = std::string_view(buffer_).substr(taken_);
  if (bytes.size() < kHeader) {
    return std::optional<Frame>();
  }
  std::uint32_t size = 0;
  std::uint8_t kind = 0;
  BinaryReader<std::uint32_t>{bytes}(size, kind);
  if (size > kMaxFrame || kind >= std::variant_size_v<Frame>) {
    return fail(Errc::invalid_input,
                "received invalid data from the helper mainstay-corosync. Restart mainstayd if "
                "this recurs, and report a bug");
  }
  if (bytes.size() < kHeader + size) {
    return std::optional<Frame>();
  }
  taken_ += kHeader + size;
  BinaryReader<std::uint32_t> body(bytes.substr(kHeader, size));
  auto frame = variant_of_index<Frame>(kind);
  std::visit([&body](auto& each) { fields(body, each); }, frame);
  if (!body.defect().empty()) {
    return fail(Errc::invalid_input,
                "received truncated data from the helper mainstay-corosync. Restart mainstayd if "
                "this recurs, and report a bug");
  }
  return std::optional<Frame>(std::move(frame));
}

}  // namespace mainstay::membership
