// SPDX-License-Identifier: Apache-2.0
// `mainstay events`: what happened in the cluster, told once, from the logs of all its hosts.
#pragma once

#include <map>
#include <string>

#include "core/base/time.h"
#include "core/cib_edit/words.h"

namespace mainstay::report {

/// A moment as people say it, in journalctl's words: "yesterday 22:00" is a date and a time. What
/// it knows itself stays.
std::string journal_moment(const std::string& output, LocalTime now);

/// `journals`: the output of the order "journal", by host. `about`: only what mentions one of these
/// words.
std::string events_text(const std::map<std::string, std::string>& journals, const Strings& about);
std::string events_json(const std::map<std::string, std::string>& journals, const Strings& about);

}  // namespace mainstay::report
