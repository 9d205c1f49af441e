// SPDX-License-Identifier: Apache-2.0
// Notices that the account of a session was locked, has expired or has another password. Only root
// can read that, so a child process keeps its privileges and answers nothing else.
#pragma once

#include <string>

#include "core/api/session/messages.h"
#include "core/base/result.h"
#include "core/base/unique_fd.h"

namespace mainstay::api {

class AccountWatch {
 public:
  /// Call it before become(). The child ends with this process.
  Status start(const Login& login, const std::string& pam_directory);
  /// Blocks while PAM works.
  bool is_valid() const;

 private:
  UniqueFd child_;
};

}  // namespace mainstay::api
