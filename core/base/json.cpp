// SPDX-License-Identifier: Apache-2.0
#include "core/base/json.h"

namespace mainstay {
namespace {

/// Parsed values may be copied and written by recursive functions.
constexpr int kMaxDepth = 64;

class TooDeep : public Json::exception {
 public:
  TooDeep() : Json::exception(0, "JSON is nested deeper than 64 levels") {}
};

}  // namespace

Json parse_json(std::string_view text) {
  return Json::parse(text, [](int depth, Json::parse_event_t event, const Json& /*value*/) {
    const bool begins =
        event == Json::parse_event_t::object_start || event == Json::parse_event_t::array_start;
    if (begins && depth >= kMaxDepth) {
      throw TooDeep();
    }
    return true;
  });
}

std::string to_line(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string to_document(const OrderedJson& json) {
  return json.dump(2, ' ', false, OrderedJson::error_handler_t::replace) + "\n";
}

}  // namespace mainstay
