// SPDX-License-Identifier: Apache-2.0
// Every option that a configuration may set, once: what commands check, list and describe, and the
// manual (docs/reference/options.md), come from here.
#pragma once

#include <span>
#include <string_view>

#include "core/cib/value_kind.h"

namespace mainstay::cib {

enum class OptionOwner {
  cluster,    ///< a property: crm_config
  resource,   ///< a meta attribute of a resource, a group, a clone, or of rsc_defaults
  operation,  ///< of an operation, or of op_defaults
  node,       ///< an attribute of a node that the cluster itself looks at
};

enum class ReadBy {
  nobody,  ///< accepted, as Pacemaker has it, and of no effect
  scheduler,
  controller,
  agents,  ///< those who run them
};

struct Option {
  OptionOwner owner;
  std::string_view name;
  ValueKind kind;
  std::string_view fallback;  ///< the default; empty if there is none
  ReadBy reader;
  std::string_view text;        ///< the description, without a final period
  std::string_view older = {};  ///< an older name, which counts where the name is not set
  std::string_view since = "0.1";
};

/// By owner, then by name.
std::span<const Option> options();
std::span<const Option> options_of(OptionOwner owner);

/// By either of its names; null: there is none.
const Option* find_option(OptionOwner owner, std::string_view name);

}  // namespace mainstay::cib
