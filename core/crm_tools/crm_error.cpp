// SPDX-License-Identifier: Apache-2.0
// crm_error: what an exit code of these commands means, or an error number.
#include <string>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/tool.h"
#include "core/report/status/crm_codes.h"

namespace mainstay::cli::crm {
namespace {

using report::CodeKind;
using report::CodeMeaning;

CodeMeaning unknown(CodeKind kind, int number) {
  return kind == CodeKind::exit_status
             ? CodeMeaning{number, "CRM_EX_UNKNOWN", report::exit_text(number)}
             : CodeMeaning{number, "Unknown", number < 0 ? "Error" : "Unknown error"};
}

void write_output(Run& run, const CodeMeaning& code, bool names, bool listed) {
  if (run.as_xml()) {
    report::XmlLines::Attributes attributes = {{"code", std::to_string(code.number)}};
    if (names) {
      attributes.emplace_back("name", code.name);
    }
    attributes.emplace_back("description", code.text);
    run.xml().add("result-code", attributes);
  } else if (listed) {
    run.print(formatted("{:5}: {}{}\n", code.number, names ? formatted("{:<26}  ", code.name) : "",
                        code.text));
  } else {
    run.print(formatted("{}{}\n", names ? std::string(code.name) + " - " : "", code.text));
  }
}

int print_all(Run& run, CodeKind kind, const Strings& numbers, bool names) {
  for (const std::string& word : numbers) {
    const std::optional<int> parsed = parse_number<int>(word);
    int number = parsed.value_or(0);
    if (!parsed) {
      return run.print_error(fail(Errc::invalid_input, "'" + word + "' is not a valid number"));
    }
    if (kind == CodeKind::older && number < 0) {
      number = -number;
    }
    write_output(run, report::meaning_of(kind, number).value_or(unknown(kind, number)), names,
                 false);
  }
  return kOk;
}

int list(Run& run, CodeKind kind, bool names) {
  const auto [first, last] = report::range_of(kind);
  for (int number = first; number <= last; ++number) {
    if (const auto known = report::meaning_of(kind, number)) {
      write_output(run, *known, names, true);
    }
  }
  return kOk;
}

}  // namespace

int crm_error(int argc, char** argv) {
  Run run("crm_error");
  bool exits = false;
  bool returned = false;
  bool names = false;
  bool all = false;
  Strings numbers;
  const Grammar app = run.grammar();
  run.offer_xml();
  app.add_flag("-X,--exit", exits, "Interpret the codes as exit codes of Pacemaker commands");
  app.add_flag("-r,--rc", returned, "Interpret the codes as return codes of Pacemaker functions");
  app.add_flag("-n,--name", names, "Also show the name of each code");
  app.add_flag("-l,--list", all, "List all known codes");
  app.add_words(numbers, "Codes to look up");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  const CodeKind kind = exits      ? CodeKind::exit_status
                        : returned ? CodeKind::returned
                                   : CodeKind::older;
  return run.end(all || numbers.empty() ? list(run, kind, names)
                                        : print_all(run, kind, numbers, names));
}

}  // namespace mainstay::cli::crm
