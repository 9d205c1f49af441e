// SPDX-License-Identifier: Apache-2.0
// Dates of rules: ISO 8601 as Pacemaker reads it, date_spec and duration. What is written without a
// zone is meant in the zone of the moment that is judged. Pacemaker Explained, "Rules".
#pragma once

#include <optional>
#include <string>

#include <pugixml.hpp>

#include "core/base/time.h"

namespace mainstay::cib {

/// YYYY-MM-DD, YYYYMMDD, YYYY-DDD or YYYY-Www-D, perhaps with a time after a "T" or a blank; a time
/// alone (of `now`'s day); "epoch". Times are hh:mm:ss, hhmmss or less of it, with "Z" or a zone
/// such as "+01:30"; without one they are in the zone of `now`. As in Pacemaker, a day alone begins
/// at midnight UTC. Nothing if it is none of these.
std::optional<LocalTime> parse_date(const std::string& text, const LocalTime& now);

/// Whether every field of a <date_spec> has one of its values at that moment, in its zone.
bool matches_date_spec(pugi::xml_node spec, const LocalTime& moment);

/// The first moment after this one at which that may be otherwise, never a later one; nothing: it
/// stays.
std::optional<LocalTime> next_change_of(pugi::xml_node date_spec, const LocalTime& moment);

LocalTime next_midnight(const LocalTime& moment);

/// `start` and what a <duration> adds to it. As in Pacemaker, years keep the day of the year, and
/// months the day of the month as far as there is one.
LocalTime add_duration(const LocalTime& start, pugi::xml_node duration);

}  // namespace mainstay::cib
