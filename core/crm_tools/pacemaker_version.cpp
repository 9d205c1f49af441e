// SPDX-License-Identifier: Apache-2.0
#include "core/crm_tools/pacemaker_version.h"

#include <unistd.h>

#include <fstream>

#include "core/base/own_program.h"
#include "core/crm_tools/answer.h"

namespace mainstay::cli::crm {

const PacemakerVersion& pacemaker_version() {
  static constexpr PacemakerVersion kVersion2{2, "2.1.5", "3.16.2",
                                              report::ResultFormat{}.api_version};
  static constexpr PacemakerVersion kVersion3{3, "3.0.0", "3.20.0", "2.38"};
  static const int major = [] {
    int number = 0;
    std::ifstream(libexec_program("pacemaker-version")) >> number;
    return number;
  }();
  return major == kVersion3.major ? kVersion3 : kVersion2;
}

report::ResultFormat result_format() {
  const std::string configured = environment("PCMK_schema_directory");
  const auto has_schema = [&](const char* name) {
    const std::string directory = configured.empty() ? "/usr/share/pacemaker" : configured;
    return ::access((directory + "/api/" + name).c_str(), F_OK) == 0;
  };
  return {pacemaker_version().api, !has_schema("api-result.rng") || has_schema("crm_mon-2.42.rng")};
}

void adapt_to_version(model::ClusterState& state) {
  if (pacemaker_version().major < 3) {
    for (model::Resource& resource : state.resources) {
      resource.maintenance = false;
    }
  }
}

}  // namespace mainstay::cli::crm
