// SPDX-License-Identifier: Apache-2.0
// The parts of the operating system that most components of a node need.
#pragma once

#include "core/base/files.h"
#include "core/os/loop.h"
#include "core/os/processes.h"

namespace mainstay::os {

/// The three objects outlive every component that has received them.
struct System {
  Loop& loop;
  Files& files;
  Processes& processes;
};

}  // namespace mainstay::os
