// SPDX-License-Identifier: Apache-2.0
// The usable speed of a network interface, from sysfs.
#pragma once

#include <string>

namespace mainstay::ifspeed {

/// The speed in Mbit/s: 0 for an interface that is missing or down, and -1 if its driver reports an
/// unknown speed. A bridge, a bond and a VLAN get their speed from the underlying interfaces.
/// `bridge_ports` lists the ports of a bridge that count, or is "detect" for its upstream ports.
long link_speed(const std::string& name, const std::string& bridge_ports);

}  // namespace mainstay::ifspeed
