// SPDX-License-Identifier: Apache-2.0
#include "core/controller/wire/cbor.h"

#include <cstring>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace mainstay::controller {
namespace {

/// The library reads a string byte by byte, which is slow for a snapshot. So it receives the input
/// with an empty byte string in place of each large one.
struct Outline {
  std::string bytes;                              ///< empty if `large` is
  std::map<std::size_t, std::string_view> large;  ///< by their number among the byte strings
};

/// Takes what the library's reader finds, and ends it at deep nesting: it calls itself for each
/// level. Json::from_cbor() has no such limit.
class ShallowJson final : public nlohmann::json_sax<Json> {
 public:
  ShallowJson(Json& whole, const Outline& outline) : outline_(outline), next_(&whole) {}

  bool null() override { return put(nullptr); }
  bool boolean(bool value) override { return put(value); }
  bool number_integer(number_integer_t value) override { return put(value); }
  bool number_unsigned(number_unsigned_t value) override { return put(value); }
  bool number_float(number_float_t value, const string_t&) override { return put(value); }
  bool string(string_t& value) override { return put(std::move(value)); }
  bool binary(binary_t& value) override {
    if (const auto large = outline_.large.find(byte_strings_++); large != outline_.large.end()) {
      value.resize(large->second.size());
      std::memcpy(value.data(), large->second.data(), value.size());
    }
    return put(Json::binary(std::move(value)));
  }
  bool key(string_t& name) override {
    next_ = &open_.back()->get_ref<Json::object_t&>()[std::move(name)];
    return true;
  }
  bool start_object(std::size_t) override { return enter(Json::value_t::object); }
  bool start_array(std::size_t) override { return enter(Json::value_t::array); }
  bool end_object() override { return leave(); }
  bool end_array() override { return leave(); }
  bool parse_error(std::size_t, const std::string&, const nlohmann::detail::exception&) override {
    return false;
  }

 private:
  Json& place() {
    return !open_.empty() && open_.back()->is_array() ? open_.back()->emplace_back() : *next_;
  }
  bool put(Json value) {
    place() = std::move(value);
    return true;
  }
  bool enter(Json::value_t kind) {
    open_.push_back(&(place() = Json(kind)));
    return open_.size() <= kMaxWireDepth;
  }
  bool leave() {
    open_.pop_back();
    return true;
  }

  const Outline& outline_;
  std::size_t byte_strings_ = 0;
  std::vector<Json*> open_;
  Json* next_;  ///< where a value goes that is in no array
};

/// None unless the bytes contain only items that this module writes: none has an indefinite length
/// or a tag. The library recurses into nested indefinite-length strings without calling
/// ShallowJson, so they must be refused first. Items follow each other in prefix order, so one flat
/// scan sees all.
std::optional<Outline> outline_of(std::string_view bytes) {
  constexpr unsigned kByteString = 2;
  constexpr unsigned kTextString = 3;
  constexpr unsigned kTag = 6;
  constexpr unsigned kOneByteFollows = 24;
  constexpr unsigned kEightBytesFollow = 27;
  constexpr std::uint64_t kLarge = 4096;
  Outline outline;
  std::size_t byte_strings = 0;
  std::string_view uncopied = bytes;
  while (!bytes.empty()) {
    const std::string_view item = bytes;
    const unsigned head = static_cast<unsigned char>(bytes.front());
    const unsigned major = head >> 5U;
    const unsigned minor = head & 0x1FU;
    if (major == kTag || minor > kEightBytesFollow) {
      return std::nullopt;
    }
    const std::size_t width = minor < kOneByteFollows ? 0 : 1U << (minor - kOneByteFollows);
    if (width >= bytes.size()) {
      return std::nullopt;
    }
    std::uint64_t length = width == 0 ? minor : 0;
    for (const char byte : bytes.substr(1, width)) {
      length = length << 8U | static_cast<unsigned char>(byte);
    }
    bytes.remove_prefix(1 + width);
    if (major != kByteString && major != kTextString) {
      continue;
    }
    if (length > bytes.size()) {
      return std::nullopt;
    }
    if (major == kByteString && length >= kLarge) {
      outline.large[byte_strings] = bytes.substr(0, length);
      outline.bytes += uncopied.substr(0, uncopied.size() - item.size());
      outline.bytes += static_cast<char>(kByteString << 5U);
      uncopied = bytes.substr(length);
    }
    byte_strings += major == kByteString ? 1 : 0;
    bytes.remove_prefix(length);
  }
  outline.bytes += outline.large.empty() ? "" : uncopied;
  return outline;
}

}  // namespace

Result<Json> parse_cbor(std::string_view bytes) {
  if (const std::optional<Outline> outline = outline_of(bytes)) {
    Json json;
    ShallowJson reader(json, *outline);
    if (Json::sax_parse(outline->large.empty() ? bytes : outline->bytes, &reader,
                        Json::input_format_t::cbor)) {
      return json;
    }
  }
  return fail(Errc::invalid_input, "malformed or too deeply nested CBOR");
}

std::string to_cbor(const Json& json) {
  std::string bytes;
  Json::to_cbor(json, bytes);
  return bytes;
}

}  // namespace mainstay::controller
