// SPDX-License-Identifier: Apache-2.0
// An IPMI 2.0 session (RMCP+, cipher suite 3) with a BMC, through OpenIPMI.
#pragma once

#include <memory>
#include <string>

#include "plugins/shared/power/power_agent.h"

namespace mainstay::ipmi {

struct Login {
  std::string address;  ///< numeric
  std::string port;
  std::string user;
  std::string password;
  unsigned privilege = 0;  ///< as in the IPMI specification
};

/// Threading: any thread; a BMC that does not answer delays no other session.
Result<std::unique_ptr<power::PowerSwitch>> open_session(Login login,
                                                         power::Clock::time_point deadline);

}  // namespace mainstay::ipmi
