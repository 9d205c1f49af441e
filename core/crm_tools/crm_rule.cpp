// SPDX-License-Identifier: Apache-2.0
// crm_rule: whether rules are in effect.
#include <optional>
#include <string>

#include "core/base/clock.h"
#include "core/base/format.h"
#include "core/cib/date.h"
#include "core/client/cib_file.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/tool.h"
#include "core/report/config/rule_state.h"

namespace mainstay::cli::crm {
namespace {

using report::RuleState;

/// The one that is given, or the cluster's.
Result<cib::Document> given_cib(const Run& run, const std::string& xml) {
  if (xml.empty()) {
    auto snapshot = run.cib().load();
    return snapshot ? Result<cib::Document>(std::move(snapshot->cib)) : snapshot.error();
  }
  auto text = xml == "-" ? read_cib_text(xml) : Result<std::string>(xml);
  return text ? cib::Document::parse(std::move(*text), "the given XML") : text.error();
}

/// Empty if it can be determined whether the rule is in effect.
const char* obstacle(RuleState state) {
  return state == RuleState::unknown_rule  ? "Rule not found"
         : state == RuleState::too_complex ? "Rule does not consist of one date expression"
                                           : "";
}

int write_output(Run& run, const std::string& rule, RuleState state) {
  const int code = static_cast<int>(state);
  if (run.as_xml()) {
    run.xml().add("rule-check", {{"rule-id", rule}, {"rc", std::to_string(code)}});
  }
  if (const std::string why = obstacle(state); !why.empty()) {
    return run.print_error(
        code, formatted("Could not determine whether rule {} is in effect: {}", rule, why));
  }
  run.print(formatted("Rule {} {}\n", rule,
                      state == RuleState::in_effect ? "is still in effect"
                      : state == RuleState::expired ? "is expired"
                      : state == RuleState::not_yet ? "has not yet taken effect"
                                                    : "is not in effect now"));
  return code;
}

}  // namespace

int crm_rule(int argc, char** argv) {
  Run run("crm_rule");
  Strings rules;
  std::string date;
  std::string xml;
  bool check = false;
  run.offer_xml();
  run.grammar().add_flag("-c,--check", check,
                         "Check whether the rule is in effect; the exit code gives the result");
  run.grammar()
      .add_option(
          "-r,--rule", [&](const std::string& id) { rules.push_back(id); },
          "ID of the rule to check")
      .may_repeat();
  run.grammar().add_option("-d,--date", date,
                           "Check the rule at this date and time instead of now");
  run.grammar().add_option("-X,--xml-text", xml, "Use this XML string as the CIB ('-' for stdin)");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (!check || rules.empty()) {
    return run.end(run.print_error(
        kUsage, check ? "--check requires use of --rule=" : "No mode operation given"));
  }
  const auto now = date.empty() ? std::optional(local_now()) : cib::parse_date(date, local_now());
  if (!now) {
    return run.end(run.print_error(kDataError, "Invalid date specified: '" + date + "'"));
  }
  const auto cib = given_cib(run, xml);
  if (!cib) {
    return run.end(
        run.print_error(xml.empty() ? code_of(cib.error()) : kDataError, cib.error().context));
  }
  int code = kOk;
  for (const std::string& rule : rules) {
    code = write_output(run, rule, report::rule_state(*cib, rule, *now));
  }
  return run.end(code);
}

}  // namespace mainstay::cli::crm
