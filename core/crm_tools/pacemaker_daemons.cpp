// SPDX-License-Identifier: Apache-2.0
// pacemaker-based, -controld, -fenced, -schedulerd: only the metadata of the cluster's options,
// which other tools request from them.
#include <unistd.h>

#include <string>
#include <string_view>

#include "core/base/format.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/daemon_metadata.h"
#include "core/crm_tools/pacemaker_version.h"
#include "core/crm_tools/tool.h"

namespace mainstay::cli::crm {

int pacemaker_daemon(int argc, char** argv) {
  const std::string_view path = argv[0];
  const std::string name(path.substr(path.rfind('/') + 1));
  const std::string_view word = argc == 2 ? argv[1] : "";  // NOLINT(*-pointer-arithmetic)
  if (word == "metadata") {
    print_to(stdout, "{}", daemon_metadata(name));
    return kOk;
  }
  if (word == "version") {
    print_to(stdout, "CRM Version: {}\n", pacemaker_version().release);
    return kOk;
  }
  if (word == "placeholder") {
    // The process of pacemaker.service. Checkmk's agent runs crm_mon only if this name is in use.
    ::pause();
    return kOk;
  }
  print_to(
      stderr,
      "{}: mainstayd replaces this daemon; this command only supports 'metadata' and 'version'\n",
      name);
  return kUsage;
}

}  // namespace mainstay::cli::crm
