// SPDX-License-Identifier: Apache-2.0
// A frame is the length of its body (4 bytes), its kind (1 byte) and the body; numbers are of the
// machine's own order, for both ends are on it.
#include "core/membership/corosync_frames.h"

#include <cstring>
#include <type_traits>
#include <utility>
#include <vector>

namespace mainstay::membership {
namespace {

constexpr std::size_t kHeader = 5;

class Writer {
 public:
  explicit Writer(std::size_t kind) : bytes_(sizeof(std::uint32_t), '\0') {
    number(static_cast<std::uint8_t>(kind));
  }
  template <class Number>
  Writer& number(Number value) {
    static_assert(std::is_arithmetic_v<Number>);
    const std::size_t at = bytes_.size();
    bytes_.resize(at + sizeof value);
    std::memcpy(bytes_.data() + at, &value, sizeof value);
    return *this;
  }
  Writer& text(std::string_view value) {
    number(static_cast<std::uint32_t>(value.size()));
    return rest(value);
  }
  Writer& rest(std::string_view value) {
    bytes_.append(value);
    return *this;
  }
  template <class NodeOrMember>
  Writer& nodes(const std::vector<NodeOrMember>& nodes) {
    number(static_cast<std::uint32_t>(nodes.size()));
    for (const model::Node& node : nodes) {
      number(node.id).text(node.name);
    }
    return *this;
  }
  std::string take() {
    const auto size = static_cast<std::uint32_t>(bytes_.size() - kHeader);
    std::memcpy(bytes_.data(), &size, sizeof size);
    return std::move(bytes_);
  }

 private:
  std::string bytes_;
};

/// Gives nothing (0, "") once it was asked for more than there is; good() tells.
class Reader {
 public:
  explicit Reader(std::string_view bytes) : bytes_(bytes) {}

  template <class Number>
  Number number() {
    Number value{};
    const std::string_view part = take(sizeof value);
    if (good_) {
      std::memcpy(&value, part.data(), sizeof value);
    }
    return value;
  }
  std::string text() { return std::string(take(number<std::uint32_t>())); }
  std::string_view rest() { return take(bytes_.size()); }
  template <class NodeOrMember>
  std::vector<NodeOrMember> nodes() {
    std::vector<NodeOrMember> nodes;
    for (auto count = number<std::uint32_t>(); count > 0 && good_; --count) {
      NodeOrMember& node = nodes.emplace_back();
      node.id = number<std::uint32_t>();
      node.name = text();
    }
    return nodes;
  }
  bool good() const { return good_; }

 private:
  std::string_view take(std::size_t size) {
    if (!good_ || size > bytes_.size()) {
      good_ = false;
      return {};
    }
    const std::string_view part = bytes_.substr(0, size);
    bytes_.remove_prefix(size);
    return part;
  }

  std::string_view bytes_;
  bool good_ = true;
};

void write(Writer& out, const PayloadFrame& frame) {
  out.rest(frame.payload);
}
void write(Writer&, const LeaveFrame&) {}
void write(Writer&, const PingFrame&) {}
void write(Writer& out, const ViewFrame& frame) {
  const model::View& view = frame.view;
  out.number(frame.self.id).text(frame.self.name);
  out.number(view.ring_seq).number(view.quorate).number(view.gathering.count());
  out.number(view.quorum.two_node)
      .number(view.quorum.wait_for_all)
      .number(view.quorum.device_votes)
      .number(view.quorum.shrinks);
  out.nodes(view.hosts).nodes(view.members).nodes(view.configured);
  for (const model::Member& member : view.members) {
    out.number(member.life);
  }
  out.number(static_cast<std::uint32_t>(view.votes.size()));
  for (const auto& [host, votes] : view.votes) {
    out.number(host).number(votes);
  }
}
void write(Writer& out, const MessageFrame& frame) {
  out.number(frame.from).rest(frame.payload);
}
void write(Writer& out, const EndFrame& frame) {
  out.number(static_cast<std::int32_t>(frame.reason.code.value())).rest(frame.reason.context);
}

ViewFrame read_view(Reader& in) {
  ViewFrame frame;
  frame.self.id = in.number<std::uint32_t>();
  frame.self.name = in.text();
  frame.view.ring_seq = in.number<std::uint64_t>();
  frame.view.quorate = in.number<bool>();
  frame.view.gathering = Duration{in.number<Duration::rep>()};
  frame.view.quorum.two_node = in.number<bool>();
  frame.view.quorum.wait_for_all = in.number<bool>();
  frame.view.quorum.device_votes = in.number<std::uint32_t>();
  frame.view.quorum.shrinks = in.number<bool>();
  frame.view.hosts = in.nodes<model::Node>();
  frame.view.members = in.nodes<model::Member>();
  frame.view.configured = in.nodes<model::Node>();
  for (model::Member& member : frame.view.members) {
    member.life = in.number<std::uint64_t>();
  }
  for (auto count = in.number<std::uint32_t>(); count > 0 && in.good(); --count) {
    const auto host = in.number<std::uint32_t>();
    frame.view.votes[host] = in.number<std::uint32_t>();
  }
  return frame;
}

Frame read(std::size_t kind, Reader& in) {
  switch (kind) {
    case 0:
      return PayloadFrame{in.rest()};
    case 1:
      return LeaveFrame{};
    case 2:
      return read_view(in);
    case 3: {
      const auto from = in.number<std::uint32_t>();
      return MessageFrame{from, in.rest()};
    }
    case 5:
      return PingFrame{};
    default: {
      const auto code = static_cast<Errc>(in.number<std::int32_t>());
      return EndFrame{fail(code, std::string(in.rest()))};
    }
  }
}

}  // namespace

std::string encode(const Frame& frame) {
  Writer out(frame.index());
  std::visit([&](const auto& kind) { write(out, kind); }, frame);
  return out.take();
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
  Reader header(bytes);
  const std::size_t size = header.number<std::uint32_t>();
  const std::size_t kind = header.number<std::uint8_t>();
  if (size > kMaxFrame || kind >= std::variant_size_v<Frame>) {
    return fail(Errc::invalid_input,
                "received invalid data from the helper mainstay-corosync. Restart mainstayd if "
                "this recurs, and report a bug");
  }
  if (bytes.size() < kHeader + size) {
    return std::optional<Frame>();
  }
  taken_ += kHeader + size;
  Reader body(bytes.substr(kHeader, size));
  Frame frame = read(kind, body);
  if (!body.good()) {
    return fail(Errc::invalid_input,
                "received truncated data from the helper mainstay-corosync. Restart mainstayd if "
                "this recurs, and report a bug");
  }
  return std::optional<Frame>(std::move(frame));
}

}  // namespace mainstay::membership
