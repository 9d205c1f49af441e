// SPDX-License-Identifier: Apache-2.0
// The values that the generator draws for the options in core/cib/options.h. They follow from an
// option's type, unless the table of limits states a reason for others.
#pragma once

#include <span>
#include <string_view>

#include "core/cib/options.h"
#include "tests/simulation/generator/scenario.h"

namespace mainstay::simulation {

struct OptionLimit {
  cib::OptionOwner owner;
  std::string_view name;
  std::string_view values;  ///< Separated by spaces. Without any, the option is left out.
  std::string_view reason;
};

std::span<const OptionLimit> option_limits();

/// Never contains the default, which every scenario without the option has.
Args values_of(const cib::Option& option);

}  // namespace mainstay::simulation
