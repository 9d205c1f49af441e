// SPDX-License-Identifier: Apache-2.0
// Remedies for common mistakes in the names and values of options.
#pragma once

#include <string>

#include "core/agent/agent_info.h"
#include "core/cib/options.h"
#include "core/cib_edit/words.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib_edit {

/// Whether the meta attribute has an effect only on a clone.
bool is_only_for_clones(const std::string& name);

/// The known name that the user most likely meant: a near one, or the shortest that begins or ends
/// with `typed` as a word. Empty if there is none.
std::string likely_name(const std::string& typed, const Strings& known);

/// "invalid WHAT 'x'. Did you mean 'y'?", or else pcs's message with all known names.
std::string unknown_option_text(const std::string& what, const std::string& name,
                                const Strings& known);

/// The same for the options of `owner`. It also names the proper place of another owner's option.
std::string unknown_option_text(cib::OptionOwner owner, const std::string& what,
                                const std::string& name, const std::string& value);

/// For a name that is not a parameter of the agent: where it belongs, or the parameter that was
/// meant. Empty if there is no suggestion.
std::string parameter_remedy(const std::string& name, const std::string& value,
                             const Strings& parameters);

/// Joins errors that --force overrides. An error with a remedy does not recommend --force.
std::string overridable_errors(const Strings& errors);

/// A warning for each value that the agent's metadata does not list.
Strings doubtful_values(const agent::AgentInfo& metadata, const Options& parameters);
/// A warning for each meta attribute that is a parameter of the agent.
Strings misplaced_parameters(const agent::AgentInfo& metadata, const Options& meta);
/// A warning for each meta attribute that belongs to the clone around the resource.
Strings misplaced_clone_options(const pugi::xml_node& resource, const Options& meta);

}  // namespace mainstay::cib_edit
