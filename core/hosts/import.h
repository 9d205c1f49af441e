// SPDX-License-Identifier: Apache-2.0
// `mainstay import --take-over`: mainstay in the place of Pacemaker, while the resources run on.
#pragma once

#include "core/hosts/procedure.h"

namespace mainstay::cli {

/// Both cluster managers are in maintenance mode meanwhile; `cib` must set it for mainstay.
Procedure take_over(const Strings& hosts, const HostFile& cib);

}  // namespace mainstay::cli
