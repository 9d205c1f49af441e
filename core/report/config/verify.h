// SPDX-License-Identifier: Apache-2.0
// `verify`: what is wrong with a configuration, in crm_verify's words.
#pragma once

#include "core/cib/document.h"
#include "core/cib_edit/words.h"
#include "core/model/cluster_state.h"
#include "core/model/view.h"

namespace mainstay::report {

struct Verdict {
  Strings lines;
  bool errors = false;
  bool warnings = false;
};

/// For a problem that the CIB alone does not show. `topic` begins the line.
void add_warning(Verdict& verdict, const char* topic, const std::string& text);
/// A warning about a valid configuration. It does not change the exit code.
void add_advice(Verdict& verdict, const char* topic, const std::string& text);

/// For a valid setting that is likely to do harm. It does not change the exit code.
void add_hazard(Verdict& verdict, const std::string& text);

/// `source` names the text in errors with a line number. `hosts`: of the cluster that will use it,
/// if there is one.
Verdict verify_cib(const cib::Document& cib, const std::string& source, LocalTime now,
                   const std::vector<model::Member>& hosts = {});
/// The same for a caller that has already read the state of `cib`.
Verdict verify_state(const cib::Document& cib, const std::string& source,
                     const Result<model::ClusterState>& state,
                     const std::vector<model::Member>& hosts = {});

}  // namespace mainstay::report
