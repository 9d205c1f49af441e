// SPDX-License-Identifier: Apache-2.0
// The fields of the values that several messages, snapshots and records have in common.
#pragma once

#include <string>
#include <string_view>

#include "core/base/json_codec.h"
#include "core/controller/wire/cbor.h"
#include "core/controller/wire/codec_fwd.h"
#include "core/controller/wire/messages.h"

namespace mainstay::controller {

void fields(Codec& codec, model::Node& node);
void fields(Codec& codec, cib::Accepted& accepted);
void fields(Codec& codec, cib::Branch& branch);
void fields(Codec& codec, DispatchedAction& action);
void fields(Codec& codec, QuorumInfo& quorum_info);
void fields(Codec& codec, PlanReport& report);
void fields(Codec& codec, fencing::Attempt& attempt);
void fields(Codec& codec, fencing::Timing& timing);
void fields(Codec& codec, fencing::Fencing& fencing);
void fields(Codec& codec, fencing::PastFencing& past);
void fields(Codec& codec, LinkFault& fault);
void fields(Codec& codec, Welcome& welcome);
void fields(Codec& codec, IdleRemotes& idle);
void fields(Codec& codec, FailuresOfRemote& failures);
void fields(Codec& codec, Migration& migration);
void fields(Codec& codec, records::Copy& copy);
void fields(Codec& codec, records::Standing& standing);
void fields(Codec& codec, RecordMessage& message);

template <class Value>
std::string encode_cbor(const Value& value) {
  return to_cbor(Codec::write(value));
}

/// Calls `read(json)`, which returns a Result and may throw Malformed. Errors: invalid_input, which
/// begins with `context`.
template <class Read>
auto decode_cbor(std::string_view bytes, const std::string& context, Read read)
    -> decltype(read(Json())) {
  const Result<Json> json = parse_cbor(bytes);
  try {
    if (!json) {
      throw Malformed{json.error().context};
    }
    return read(*json);
  } catch (const Malformed& malformed) {
    return fail(Errc::invalid_input, context + ": " + malformed.what);
  }
}

template <class Value>
Result<Value> decode_cbor(std::string_view bytes) {
  return decode_cbor(bytes, "cannot decode the data",
                     [](const Json& json) { return Result<Value>(Codec::read<Value>(json)); });
}

}  // namespace mainstay::controller
