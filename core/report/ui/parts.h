// SPDX-License-Identifier: Apache-2.0
// Parts that several pages of the web UI share.
#pragma once

#include <map>
#include <string>

#include "core/base/json.h"
#include "core/cib/options.h"
#include "core/cib/settings.h"
#include "core/forecast/fencing_forecast.h"
#include "core/report/status/resource_tree.h"
#include "core/report/status/status_view.h"

namespace mainstay::report {

using FencingForecasts = std::map<std::string, forecast::FencingForecast>;  ///< by node

/// The current problems with their remedies, the most severe first. Resources that are down for
/// the same root cause are one problem.
Json problem_rows(const StatusView& view, const ResourceTree& tree,
                  const FencingForecasts& forecasts);

/// A constraint as a sentence, and as the values of its form.
Json constraint_row(const pugi::xml_node& constraint, LocalTime now);

/// The values in the sets of `owner` that have this tag. The result is marked as incomplete if
/// rules, references, a template or a repeated name also determine the values.
Json settings_of(const cib::Settings& settings, const pugi::xml_node& owner, const char* set_tag);

/// The names, types, defaults and descriptions of the options.
Json option_rows(cib::OptionOwner owner);

/// All attributes except the ID.
Json attribute_values(const pugi::xml_node& element);

/// "ok", "busy", "off", "warning" or "critical".
const char* severity_of(RunState state);

}  // namespace mainstay::report
