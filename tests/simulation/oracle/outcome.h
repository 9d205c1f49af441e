// SPDX-License-Identifier: Apache-2.0
// What a run has led to, so that restarts.py can compare two runs.
#pragma once

#include <string>

namespace mainstay::simulation {

struct World;

/// Words of the form KIND:SUBJECT=NUMBER: the services, the failures and blocked resources that the
/// DC's CIB shows, and the counted events.
std::string outcome_text(World& world);

}  // namespace mainstay::simulation
