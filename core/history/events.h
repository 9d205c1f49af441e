// SPDX-License-Identifier: Apache-2.0
// `mainstay events`: the cluster's events from the logs of all nodes, without duplicates.
#pragma once

#include <string>

#include "core/base/time.h"
#include "core/cib_edit/words.h"
#include "core/history/chronicle.h"

namespace mainstay::report {

/// Converts a colloquial time for journalctl: "yesterday 22:00" becomes a date and a time. Forms
/// that journalctl accepts are unchanged.
std::string journal_moment(const std::string& output, LocalTime now);

/// The incidents, and between them the events that belong to none.
std::string events_text(const history::Chronicle& chronicle);
std::string incidents_text(const history::Chronicle& chronicle);
/// All events as one list.
std::string events_json(const history::Chronicle& chronicle);

/// One line of text or JSON for each event in `lines`, which are new in the journal of `host`.
std::string followed_events(const std::string& host, const std::string& lines,
                            const history::Query& query, bool as_json);

}  // namespace mainstay::report
