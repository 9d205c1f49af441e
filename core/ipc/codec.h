// SPDX-License-Identifier: Apache-2.0
// The codec of the JSON messages on local sockets.
#pragma once

#include "core/ipc/json_fields.h"

namespace mainstay::ipc {

struct JsonText;
using Codec = JsonCodec<JsonText>;

/// Errors: invalid_input, which names `what` and the field.
template <class Message>
Result<Message> decode_message(std::string_view json, const char* what) {
  return decode<Message>(json, what, Codec::read<Message>);
}

}  // namespace mainstay::ipc
