// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host_setup.h"

#include <gtest/gtest.h>

namespace mainstay::executor {
namespace {

/// The host of the scripts ends them by itself, with SIGTERM and then SIGKILL.
TEST(HostSetup, ScriptsHaveMoreTimeAfterATimeoutThanPlugins) {
  EXPECT_GT(host_setup({}, {}, "").grace, host_setup({}, {}, "/agents/dummy.so").grace);
}

}  // namespace
}  // namespace mainstay::executor
