// SPDX-License-Identifier: Apache-2.0
// Separates the configuration from the state that agents, operators and the cluster set at run
// time.
#pragma once

#include "core/cib/document.h"
#include "core/config_yaml/element.h"

namespace mainstay::config_yaml {

/// The configuration of a CIB, with the ownership of each element.
Element configuration_of(const cib::Document& cib);

/// Whether a file must give the set's ID to change it, because it belongs to an agent or to
/// `cluster setup`.
bool is_reserved_set(const Element& set);

/// Whether the cluster, an agent or an operator sets this cluster property at run time.
bool is_run_time_property(std::string_view name);

}  // namespace mainstay::config_yaml
