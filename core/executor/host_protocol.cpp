// SPDX-License-Identifier: Apache-2.0
// A frame is a byte that names its kind, then its fields in the order of the structure: numbers of
// eight bytes, as this machine has them; texts as a length and bytes; maps as a count and pairs.
// Written here and not left to a library of documents because it is half of what a native monitor
// costs.
#include "core/executor/host_protocol.h"

#include <array>
#include <bit>
#include <limits>
#include <type_traits>
#include <utility>

namespace mainstay::executor {
namespace {

using Map = std::map<std::string, std::string>;
using Raw = std::array<char, sizeof(std::uint64_t)>;

/// A frame of few short texts fits without growing.
constexpr std::size_t kUsualFrame = 512;

class Writer {
 public:
  Writer() { bytes_.reserve(kUsualFrame); }

  void number(std::uint64_t value) {
    const auto raw = std::bit_cast<Raw>(value);
    bytes_.append(raw.data(), raw.size());
  }
  void number(std::int64_t value) { number(static_cast<std::uint64_t>(value)); }
  void kind(std::size_t value) { bytes_.push_back(static_cast<char>(value)); }
  void text(std::string_view value) {
    number(static_cast<std::uint64_t>(value.size()));
    bytes_.append(value);
  }
  void map(const Map& values) {
    number(static_cast<std::uint64_t>(values.size()));
    for (const auto& [name, value] : values) {
      text(name);
      text(value);
    }
  }
  std::string take() { return std::move(bytes_); }

 private:
  std::string bytes_;
};

/// Gives zeros and empty texts from the first fault on; the fault is asked for at the end.
class Reader {
 public:
  explicit Reader(std::string_view bytes) : rest_(bytes) {}

  std::uint64_t number() {
    Raw raw{};
    take(raw.size()).copy(raw.data(), raw.size());
    return std::bit_cast<std::uint64_t>(raw);
  }
  /// At least `least`, at most what T holds.
  template <class T>
  T number(std::int64_t least) {
    const auto value = static_cast<std::int64_t>(number());
    if (value < least || std::cmp_greater(value, std::numeric_limits<T>::max())) {
      refuse("a number is out of range");
      return T{};
    }
    return static_cast<T>(value);
  }
  Duration duration() { return Duration(number<std::int64_t>(0)); }
  std::size_t kind() {
    const std::string_view raw = take(1);
    return raw.empty() ? 0 : static_cast<unsigned char>(raw[0]);
  }
  std::string text() { return std::string(take(number())); }
  Map map() {
    Map values;
    // Every pair takes bytes: a count that lies ends at the end of the frame.
    for (std::uint64_t left = number(); left > 0 && fault_.empty(); --left) {
      std::string name = text();
      values.emplace_hint(values.end(), std::move(name), text());
    }
    return values;
  }
  bool has_more() const { return !rest_.empty(); }
  void refuse(const char* why) {
    if (fault_.empty()) {
      fault_ = why;
    }
    rest_ = {};
  }
  /// Empty if all was well and nothing is left over.
  std::string_view fault() {
    if (!rest_.empty()) {
      refuse("trailing bytes");
    }
    return fault_;
  }

 private:
  std::string_view take(std::uint64_t size) {
    if (size > rest_.size()) {
      refuse("truncated data");
      return {};
    }
    const std::string_view taken = rest_.substr(0, static_cast<std::size_t>(size));
    rest_.remove_prefix(taken.size());
    return taken;
  }

  std::string_view rest_;
  std::string_view fault_;
};

void write(Writer& out, const RunFrame& frame) {
  out.number(frame.id);
  for (const std::string* text :
       {&frame.resource, &frame.standard, &frame.provider, &frame.type, &frame.action}) {
    out.text(*text);
  }
  out.map(frame.parameters);
  out.map(frame.meta);
  out.number(frame.timeout.count());
  out.number(frame.interval.count());
}

void read(Reader& in, RunFrame& frame) {
  frame.id = in.number();
  for (std::string* text :
       {&frame.resource, &frame.standard, &frame.provider, &frame.type, &frame.action}) {
    *text = in.text();
  }
  frame.parameters = in.map();
  frame.meta = in.map();
  frame.timeout = in.duration();
  frame.interval = in.duration();
}

void write(Writer& out, const ReadyFrame& frame) {
  out.number(frame.protocol);
  out.text(frame.failure);
}

void read(Reader& in, ReadyFrame& frame) {
  frame.protocol = in.number();
  frame.failure = in.text().substr(0, kMaxReason);
}

void write(Writer& out, const SpawnedFrame& frame) {
  out.number(frame.id);
  out.number(std::int64_t{frame.process_group});
}

void read(Reader& in, SpawnedFrame& frame) {
  frame.id = in.number();
  // 0, 1 and negative ones name the process groups of others.
  frame.process_group = in.number<std::int32_t>(2);
}

void write(Writer& out, const EndedFrame& frame) {
  out.number(frame.id);
  out.number(static_cast<std::int64_t>(frame.ending));
  out.number(std::int64_t{frame.exit_code});
  out.number(std::int64_t{frame.watched ? 1 : 0});
  out.number(std::int64_t{frame.exhausted ? 1 : 0});
  out.text(frame.reason);
  if (frame.kinds) {
    out.number(std::int64_t{frame.kinds->restart ? 1 : 0});
    out.text(frame.kinds->restart.value_or(""));
    out.text(frame.kinds->secret);
  }
}

void read(Reader& in, EndedFrame& frame) {
  frame.id = in.number();
  const auto ending = in.number<std::int32_t>(0);
  if (ending > static_cast<int>(Ending::declined)) {
    in.refuse("unknown completion status");
    return;
  }
  frame.ending = static_cast<Ending>(ending);
  frame.exit_code = in.number<std::int32_t>(0);
  frame.watched = in.number() != 0;
  frame.exhausted = in.number() != 0;
  frame.reason = in.text().substr(0, kMaxReason);
  if (in.has_more()) {
    model::ParameterKinds& kinds = frame.kinds.emplace();
    const bool reloads = in.number() != 0;
    std::string restart = in.text();
    if (reloads) {
      kinds.restart = std::move(restart);
    }
    kinds.secret = in.text();
  }
}

void write(Writer& out, const UnwatchFrame& frame) {
  out.text(frame.resource);
}

void read(Reader& in, UnwatchFrame& frame) {
  frame.resource = in.text();
}

void write(Writer& out, const ChangedFrame& frame) {
  out.text(frame.resource);
}

void read(Reader& in, ChangedFrame& frame) {
  frame.resource = in.text();
}

void write(Writer& out, const AttributeFrame& frame) {
  const model::AttributeUpdate& update = frame.update;
  out.text(update.name);
  out.number(std::int64_t{update.value ? 1 : 0});
  out.text(update.value.value_or(""));
  out.number(update.dampening.count());
}

void read(Reader& in, AttributeFrame& frame) {
  model::AttributeUpdate& update = frame.update;
  update.name = in.text();
  const bool has_value = in.number() != 0;
  std::string value = in.text();
  if (has_value) {
    update.value = std::move(value);
  }
  update.dampening = in.duration();
  if (const std::string wrong = defect(update); !wrong.empty()) {
    in.refuse("invalid attribute");
  }
}

void write(Writer& out, const CancelFrame& frame) {
  out.number(frame.id);
}

void read(Reader& in, CancelFrame& frame) {
  frame.id = in.number();
}

void write(Writer& out, const ReportFrame& frame) {
  out.number(frame.id);
  out.number(static_cast<std::int64_t>(frame.kind));
  out.number(static_cast<std::uint64_t>(frame.lines.size()));
  for (const std::string& line : frame.lines) {
    out.text(line);
  }
}

void read(Reader& in, ReportFrame& frame) {
  frame.id = in.number();
  const std::uint64_t kind = in.number();
  const std::uint64_t count = in.number();
  if (kind > static_cast<std::uint64_t>(model::AgentReport::Kind::output) ||
      count > kMaxReportLines) {
    in.refuse("invalid report");
    return;
  }
  frame.kind = static_cast<model::AgentReport::Kind>(kind);
  while (frame.lines.size() < count) {
    frame.lines.push_back(in.text().substr(0, kMaxReason));
  }
}

/// `frame` becomes one of the kind that a number stands for.
template <std::size_t index = 0>
void read(Reader& in, std::size_t kind, Frame& frame) {
  if constexpr (index == std::variant_size_v<Frame>) {
    in.refuse("unknown frame type");
  } else if (kind == index) {
    read(in, frame.emplace<index>());
  } else {
    read<index + 1>(in, kind, frame);
  }
}

}  // namespace

Result<std::string> encode(const Frame& frame) {
  Writer out;
  out.kind(frame.index());
  std::visit([&out](const auto& item) { write(out, item); }, frame);
  std::string bytes = out.take();
  if (bytes.size() > kMaxFrame) {
    return fail(Errc::limit_exceeded, "a frame of " + std::to_string(bytes.size()) +
                                          " bytes exceeds the limit of " +
                                          std::to_string(kMaxFrame) + " bytes per packet");
  }
  return bytes;
}

Result<Frame> decode(std::string_view bytes) {
  if (bytes.size() > kMaxFrame) {
    return fail(Errc::limit_exceeded,
                "mainstayd and its agent host exchanged a message that exceeds the size limit. "
                "Check for very large resource parameters");
  }
  Reader in(bytes);
  Result<Frame> frame{Frame()};
  const std::size_t kind = in.kind();
  read(in, kind, *frame);
  if (const std::string_view fault = in.fault(); !fault.empty()) {
    return fail(Errc::invalid_input, "a malformed frame: " + std::string(fault));
  }
  return frame;
}

}  // namespace mainstay::executor
