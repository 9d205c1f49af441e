// SPDX-License-Identifier: Apache-2.0
// Lets a header name the codec without the JSON library. See codec.h.
#pragma once

namespace mainstay {
template <class Format>
class JsonCodec;
}

namespace mainstay::controller {

struct Cbor;
using Codec = JsonCodec<Cbor>;

}  // namespace mainstay::controller
