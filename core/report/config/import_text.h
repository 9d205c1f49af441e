// SPDX-License-Identifier: Apache-2.0
// `mainstay import`: what a cluster of Pacemaker will be like here.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::report {

struct ImportFindings {
  Strings differences;  ///< sentences about what has no effect here, or another one
  Strings obstacles;    ///< the parts that would stop working
};

/// A variable in Pacemaker's environment file. Its value may be a secret, so it is left out.
struct PacemakerSetting {
  std::string file;
  int line = 0;
  std::string name;
  bool is_valid = true;
  bool reaches_agents = true;
};

/// Pacemaker's settings outside the CIB on one host.
struct PacemakerHost {
  Strings drop_ins;  ///< paths of the files that change pacemaker.service
  std::vector<PacemakerSetting> settings;
};

/// Sentences for ImportFindings::differences.
Strings settings_left_behind(const PacemakerHost& host);

/// `unknown_agents`: what is wrong with an agent that this host cannot describe, by its name.
Result<ImportFindings> judge_import(const cib::Document& cib,
                                    const std::map<std::string, std::string>& unknown_agents,
                                    LocalTime now);

std::string import_text(const cib::Document& cib, const Strings& hosts,
                        const ImportFindings& findings);

}  // namespace mainstay::report
