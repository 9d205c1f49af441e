// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/proposal.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/cib_edit/instance_limits.h"
#include "core/config_yaml/checks.h"
#include "core/config_yaml/edits.h"
#include "core/config_yaml/lost_state.h"
#include "core/config_yaml/merge.h"
#include "core/config_yaml/overridden_values.h"
#include "core/config_yaml/run_time_state.h"

namespace mainstay::config_yaml {
namespace {

/// Adds the lines of the file to the errors of the CIB's validation, which name their elements.
void locate_errors(std::string_view errors, const Element& target, Problems& problems) {
  while (!errors.empty()) {
    const std::string message(take_until(errors, '\n'));
    std::string_view rest = message;
    take_until(rest, '\'');
    const std::string_view id = take_until(rest, '\'');
    int line = 0;
    for_each_element(target, [&](const Element& element) {
      if (!id.empty() && element.kind->shorthand != "id" &&
          element.get(message.starts_with('<') ? "id-ref" : "id") == id) {
        line = std::max(line, element.line);
      }
    });
    problems.error(line, message);
  }
}

void list_primitives(const Element& target, Proposal& proposal, Problems& problems) {
  const ResourceIndex remaining = index_resources(target);
  for_each_element(*target.before, [&](const Element& old) {
    if (old.is("primitive") &&
        !(remaining.contains(old.id()) && remaining.at(old.id())->is("primitive"))) {
      proposal.deleted.push_back(old.id());
    }
  });
  for_each_element(target, [&](const Element& element) {
    if (element.is("primitive") && has_new_definition(element)) {
      proposal.redefined[element.id()] = element.line;
      if (element.before == nullptr) {
        proposal.created.push_back(element.id());
      }
    }
  });
  if (remaining.empty() && !proposal.deleted.empty()) {
    problems.overridable(0, "the file deletes all resources. Check that it is complete");
  }
}

/// What a partial export lacks may only have been hidden from its author.
void refuse_removals(const ConfigFile& file, const Differences& differences, Problems& problems) {
  const auto removal = std::ranges::find_if(differences, [](const Difference& each) {
    return each.action == Difference::Action::remove || (each.before && !each.after);
  });
  if (removal != differences.end()) {
    problems.error(
        0, formatted("the file has only the part of the configuration that {0} may read, "
                     "so it cannot delete '{1}'. Apply it as {0}, or edit a complete export",
                     file.partial_for, join(removal->path, "/")));
  }
}

}  // namespace

Result<Proposal> propose(const cib::Document& cib, const ConfigFile& file,
                         const AgentLookup& lookup, const ProposalOptions& options) {
  Problems problems(file.name, options.force);
  Element current = configuration_of(cib);
  Element target = file.root;
  add_agent_defaults(target, current, lookup);
  merge(target, current, problems);
  Proposal proposal;
  if (!file.partial_for.empty() && file.partial_for != options.restricted_user) {
    refuse_removals(file, differences_of(target), problems);
  }
  if (target.is_changed && !problems.has_errors()) {
    proposal.lost_state = lost_state(target);
    check_agents(target, lookup, problems);
    check_values(target, options.may_add_nodes, problems);
    list_primitives(target, proposal, problems);
  }
  if (target.is_changed && !problems.has_errors()) {
    proposal.change.edits = edits_between(current, target, options.may_be_partial);
    proposal.result = cib;
    if (const Status valid = proposal.result.apply(proposal.change.edits, {}, {}); !valid) {
      locate_errors(valid.error().context, target, problems);
    } else if (const Status fits = cib_edit::check_instance_limits(cib, proposal.result); !fits) {
      return within(file.name, fits.error());
    }
  }
  if (!problems.has_errors()) {
    check_overrides(target, target.is_changed ? proposal.result : cib, options.cluster, problems);
  }
  if (problems.has_errors()) {
    return problems.failure();
  }
  mark_values_for_agents(current);
  mark_values_for_agents(target);
  proposal.differences = differences_of(target);
  proposal.change.warnings = problems.warnings();
  return proposal;
}

}  // namespace mainstay::config_yaml
