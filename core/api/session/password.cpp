// SPDX-License-Identifier: Apache-2.0
#include "core/api/session/password.h"

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <security/pam_appl.h>
#include <unistd.h>

#include <algorithm>
#include <climits>
#include <cstdlib>
#include <cstring>
#include <span>
#include <vector>

#include "core/base/unique_fd.h"

namespace mainstay::api {
namespace {

constexpr const char* kService = "mainstay";
constexpr const char* kGroup = "haclient";

/// Every question without an echo is for the password. PAM frees the answers.
int converse(int count, const pam_message** messages, pam_response** responses, void* password) {
  auto* const answers = static_cast<pam_response*>(
      std::calloc(static_cast<std::size_t>(count), sizeof(pam_response)));
  if (answers == nullptr) {
    return PAM_BUF_ERR;
  }
  for (int i = 0; i < count; ++i) {
    if (messages[i]->msg_style == PAM_PROMPT_ECHO_OFF) {
      answers[i].resp = ::strdup(static_cast<const std::string*>(password)->c_str());
    }
  }
  *responses = answers;
  return PAM_SUCCESS;
}

std::string sentence_for(int result) {
  switch (result) {
    case PAM_NEW_AUTHTOK_REQD:
    case PAM_AUTHTOK_EXPIRED:
      return "the password has expired. Log in to this host on a terminal to change it";
    case PAM_ACCT_EXPIRED:
    case PAM_PERM_DENIED:
      return "this account is not permitted to log in";
    case PAM_AUTHINFO_UNAVAIL:
      return "PAM cannot reach the authentication service";
    default:
      return "incorrect user name or password";
  }
}

class Pam {
 public:
  Pam(const Login& login, const std::string& directory)
      : conversation_{converse, const_cast<std::string*>(&login.password)} {  // NOLINT: PAM's type
    // NOLINTNEXTLINE(cppcoreguidelines-prefer-member-initializer): it writes handle_
    result_ = ::pam_start_confdir(kService, login.user.c_str(), &conversation_,
                                  directory.empty() ? nullptr : directory.c_str(), &handle_);
    if (result_ == PAM_SUCCESS) {
      ::pam_set_item(handle_, PAM_RHOST, login.from.c_str());
    }
  }
  Pam(const Pam&) = delete;
  Pam& operator=(const Pam&) = delete;
  ~Pam() { ::pam_end(handle_, result_); }

  Result<std::string> check() {
    if (result_ == PAM_SUCCESS) {
      result_ = ::pam_authenticate(handle_, PAM_SILENT | PAM_DISALLOW_NULL_AUTHTOK);
    }
    if (result_ == PAM_SUCCESS) {
      result_ = ::pam_acct_mgmt(handle_, PAM_SILENT | PAM_DISALLOW_NULL_AUTHTOK);
      // Debian's list of checks ends with pam_deny, whose result does not identify the account.
      result_ = result_ == PAM_AUTH_ERR ? PAM_PERM_DENIED : result_;
    }
    const void* user = nullptr;
    if (result_ != PAM_SUCCESS || ::pam_get_item(handle_, PAM_USER, &user) != PAM_SUCCESS ||
        user == nullptr) {
      return fail(Errc::permission_denied, sentence_for(result_));
    }
    return std::string(static_cast<const char*>(user));
  }

  bool admits_account() {
    result_ = result_ == PAM_SUCCESS ? ::pam_acct_mgmt(handle_, PAM_SILENT) : result_;
    return result_ == PAM_SUCCESS;
  }

 private:
  pam_conv conversation_;
  pam_handle_t* handle_ = nullptr;
  int result_ = PAM_SUCCESS;
};

bool may_use_cluster(const passwd& user) {
  const group* const allowed = ::getgrnam(kGroup);  // NOLINT(concurrency-mt-unsafe): one thread
  if (user.pw_uid == 0 || allowed == nullptr) {
    return user.pw_uid == 0;
  }
  const gid_t wanted = allowed->gr_gid;
  int count = NGROUPS_MAX;
  std::vector<gid_t> groups(NGROUPS_MAX);
  ::getgrouplist(user.pw_name, user.pw_gid, groups.data(), &count);
  groups.resize(static_cast<std::size_t>(std::clamp(count, 0, NGROUPS_MAX)));
  return std::ranges::contains(groups, wanted);
}

/// mainstayd logs it with what he does later. Only a kernel with audit has it.
void remember_login(uid_t user) {
  const UniqueFd file(::open("/proc/self/loginuid", O_WRONLY | O_CLOEXEC));
  const std::string text = std::to_string(user);
  if (!file || ::write(file.get(), text.data(), text.size()) < 0) {
    return;
  }
}

}  // namespace

Result<std::string> check_password(const Login& login, const std::string& directory) {
  return Pam(login, directory).check();
}

bool is_account_valid(const Login& login, const std::string& directory) {
  return Pam(login, directory).admits_account();
}

Status check_membership(const std::string& name) {
  const passwd* const user = ::getpwnam(name.c_str());  // NOLINT(concurrency-mt-unsafe): one thread
  return user != nullptr && may_use_cluster(*user)
             ? Status(Done{})
             : fail(Errc::permission_denied,
                    "only root and members of the group haclient have permission to access the "
                    "cluster");
}

Status become(const std::string& name) {
  if (Status allowed = check_membership(name); !allowed) {
    return allowed;
  }
  const passwd* const user = ::getpwnam(name.c_str());  // NOLINT(concurrency-mt-unsafe): one thread
  if (user == nullptr) {
    return fail(Errc::permission_denied, "no such user on this host: " + name);
  }
  if (::geteuid() == 0) {
    remember_login(user->pw_uid);
    if (::initgroups(user->pw_name, user->pw_gid) != 0 || ::setgid(user->pw_gid) != 0 ||
        ::setuid(user->pw_uid) != 0) {
      return fail_errno("cannot switch to user " + name);
    }
  }
  if (::geteuid() != user->pw_uid) {
    return fail(Errc::permission_denied,
                "cannot switch to another user: mainstay-session is not running as root");
  }
  for (const auto& [variable, value] :
       {std::pair{"HOME", user->pw_dir}, std::pair{"USER", user->pw_name},
        std::pair{"LOGNAME", user->pw_name}}) {
    ::setenv(variable, value, 1);  // NOLINT(concurrency-mt-unsafe): one thread
  }
  return Done{};
}

}  // namespace mainstay::api
