// SPDX-License-Identifier: Apache-2.0
// A frame is a byte that names its kind, then its fields in the order of the structure: numbers of
// eight bytes, as this machine has them; texts as a length and bytes; maps as a count and pairs.
// Written here and not left to a library of documents because it is half of what a native monitor
// costs.
#include "core/executor/host_protocol.h"

#include <concepts>
#include <utility>

#include "core/base/binary_codec.h"
#include "core/base/variants.h"

namespace mainstay::executor {
namespace {

/// A frame of few short texts fits without growing.
constexpr std::size_t kUsualFrame = 512;

template <class Codec, class... Values>
void wide(Codec& codec, Values&... values) {
  (codec.template as<std::int64_t>(values), ...);
}

/// The reader keeps at most kMaxReason bytes.
template <class Codec>
void short_text(Codec& codec, std::string& text) {
  codec(text);
  if (Codec::kIsReading && text.size() > kMaxReason) {
    text.resize(kMaxReason);
  }
}

/// A flag, and a text that is empty without it.
template <class Codec>
void optional_text(Codec& codec, std::optional<std::string>& value) {
  bool is_set = value.has_value();
  std::string text = value.value_or("");
  wide(codec, is_set);
  codec(text);
  if (Codec::kIsReading && is_set) {
    value = std::move(text);
  }
}

/// The fields of a RunFrame without copies of them, because every monitor sends one.
struct RunView {
  std::uint64_t id;
  const std::string &resource, &standard, &provider, &type, &action;
  const model::Values &parameters, &meta;
  Duration timeout, interval;
};

template <class Codec, class Run>
requires std::same_as<Run, RunFrame> || std::same_as<Run, const RunView>
void fields(Codec& codec, Run& frame) {
  codec(frame.id, frame.resource, frame.standard, frame.provider, frame.type, frame.action,
        frame.parameters, frame.meta, frame.timeout, frame.interval);
}

template <class Codec>
void fields(Codec& codec, ReadyFrame& frame) {
  codec(frame.protocol);
  short_text(codec, frame.failure);
}

template <class Codec>
void fields(Codec& codec, SpawnedFrame& frame) {
  codec(frame.id);
  wide(codec, frame.process_group);
  // 0, 1 and negative ones name the process groups of others.
  codec.require(frame.process_group >= 2, "a number is out of range");
}

template <class Codec>
void fields(Codec& codec, EndedFrame& frame) {
  codec(frame.id);
  wide(codec, frame.ending, frame.exit_code, frame.watched, frame.exhausted);
  codec.require(frame.ending >= Ending::done && frame.ending <= Ending::impaired,
                "unknown completion status");
  codec.require(frame.exit_code >= 0, "a number is out of range");
  short_text(codec, frame.reason);
  if constexpr (Codec::kIsReading) {
    if (codec.has_more()) {
      frame.kinds.emplace();
    }
  }
  if (frame.kinds) {
    optional_text(codec, frame.kinds->restart);
    codec(frame.kinds->secret);
  }
}

template <class Codec>
void fields(Codec& codec, UnwatchFrame& frame) {
  codec(frame.resource);
}

template <class Codec>
void fields(Codec& codec, ChangedFrame& frame) {
  codec(frame.resource);
}

template <class Codec>
void fields(Codec& codec, AttributeFrame& frame) {
  codec(frame.update.name);
  optional_text(codec, frame.update.value);
  codec(frame.update.dampening);
  codec.require(defect(frame.update).empty(), "invalid attribute");
}

template <class Codec>
void fields(Codec& codec, CancelFrame& frame) {
  codec(frame.id);
}

template <class Codec>
void fields(Codec& codec, ReportFrame& frame) {
  using Kind = model::AgentReport::Kind;
  codec(frame.id);
  wide(codec, frame.kind);
  codec.list(frame.lines, [&](std::string& line) { short_text(codec, line); });
  codec.require(
      frame.kind >= Kind{} && frame.kind <= Kind::details && frame.lines.size() <= kMaxReportLines,
      "invalid report");
}

template <class Write>
Result<std::string> encoded(std::size_t kind, Write write) {
  std::string bytes;
  bytes.reserve(kUsualFrame);
  BinaryWriter<std::uint64_t> out(bytes);
  out.as<std::uint8_t>(kind);
  write(out);
  if (bytes.size() > kMaxFrame) {
    return fail(Errc::limit_exceeded, "a frame of " + std::to_string(bytes.size()) +
                                          " bytes exceeds the limit of " +
                                          std::to_string(kMaxFrame) + " bytes per packet");
  }
  return bytes;
}

}  // namespace

Result<std::string> encode(const Frame& frame) {
  return encoded(frame.index(), [&frame](auto& out) {
    // Writing changes no field.
    std::visit([&out](auto& each) { fields(out, each); }, const_cast<Frame&>(frame));
  });
}

Result<std::string> encode_run(std::uint64_t id, const model::ActionRequest& request) {
  static_assert(std::same_as<std::variant_alternative_t<0, Frame>, RunFrame>);
  const model::AgentName& agent = request.agent;
  const RunView run{id,
                    request.resource,
                    agent.standard,
                    agent.provider,
                    agent.type,
                    request.action,
                    request.parameters,
                    request.meta,
                    request.timeout,
                    request.interval};
  return encoded(0, [&run](auto& out) { fields(out, run); });
}

Result<Frame> decode(std::string_view bytes) {
  if (bytes.size() > kMaxFrame) {
    return fail(Errc::limit_exceeded,
                "mainstayd and its agent host exchanged a message that exceeds the size limit. "
                "Check for very large resource parameters");
  }
  BinaryReader<std::uint64_t> in(bytes);
  std::uint8_t kind = 0;
  in(kind);
  in.require(kind < std::variant_size_v<Frame>, "unknown frame type");
  Result<Frame> frame{variant_of_index<Frame>(kind)};
  std::visit([&in](auto& each) { fields(in, each); }, *frame);
  in.require(!in.has_more(), "trailing bytes");
  if (!in.defect().empty()) {
    return fail(Errc::invalid_input, "a malformed frame: " + std::string(in.defect()));
  }
  return frame;
}

}  // namespace mainstay::executor
