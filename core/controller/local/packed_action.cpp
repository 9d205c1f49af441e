// SPDX-License-Identifier: Apache-2.0
#include "core/controller/local/packed_action.h"

#include <string>

#include "core/controller/wire/packing.h"

namespace mainstay::controller {

PackedAction::PackedAction(const DispatchedAction& action)
    : interval_(action.interval), timeout_(action.timeout) {
  std::string bytes;
  packing::Packer{bytes}(action);
  texts_.assign(bytes.begin(), bytes.end());
}

DispatchedAction PackedAction::unpacked() const {
  DispatchedAction action;
  packing::Unpacker({texts_.data(), texts_.size()})(action);
  return action;
}

std::string_view PackedAction::resource() const {
  return packing::Unpacker({texts_.data(), texts_.size()}).text();
}

std::string_view PackedAction::task() const {
  packing::Unpacker unpack({texts_.data(), texts_.size()});
  unpack.text();
  return unpack.text();
}

}  // namespace mainstay::controller
