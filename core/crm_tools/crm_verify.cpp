// SPDX-License-Identifier: Apache-2.0
// crm_verify: what is wrong with a configuration.
#include <string>

#include "core/base/format.h"
#include "core/client/cib_file.h"
#include "core/client/invocation.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/tool.h"
#include "core/report/config/verify.h"

namespace mainstay::cli::crm {
namespace {

struct VerifyOptions {
  std::string file;
  std::string xml;
  std::string saved;
  bool live = false;
};

Result<Snapshot> given_cib(const Run& run, const VerifyOptions& request) {
  if (request.live) {
    return run.cib().load();
  }
  auto text = request.xml.empty() ? read_cib_text(request.file) : Result<std::string>(request.xml);
  auto parsed = text ? cib::Document::parse(std::move(*text), "cib") : text.error();
  return parsed ? Result<Snapshot>(Snapshot{.cib = std::move(*parsed)}) : parsed.error();
}

void print_findings(Run& run, const report::Verdict& verdict) {
  for (const std::string& line : verdict.lines) {
    run.print_diagnostic(line);
  }
  if (verdict.errors) {
    run.print_diagnostic("Errors found during check: config not valid");
  } else if (verdict.warnings) {
    run.print_diagnostic("Warnings found during check: config may not be valid");
  }
}

/// Lines on stderr; the exit code.
int verify(Run& run, const VerifyOptions& request) {
  const auto snapshot = given_cib(run, request);
  if (!snapshot) {
    const int code = code_of(snapshot.error());
    run.print_error(snapshot.error());
    return request.live ? code : (code == kUsage ? kConfig : kError);
  }
  if (!request.saved.empty()) {
    if (const Status saved = overwrite_file(request.saved, snapshot->cib.text()); !saved) {
      run.print_error(saved.error());
      return kCannotCreate;
    }
  }
  const report::Verdict verdict = report::verify_cib(
      snapshot->cib, "cib", local_now(),
      snapshot->cluster ? snapshot->cluster->view.members : std::vector<model::Member>());
  if (!run.quiet) {
    print_findings(run, verdict);
  }
  return verdict.errors || verdict.warnings ? kConfig : kOk;
}

}  // namespace

int crm_verify(int argc, char** argv) {
  Run run("crm_verify");
  VerifyOptions request;
  bool piped = false;
  const Grammar app = run.grammar();
  run.offer_xml();
  app.add_flag("-L,--live-check", request.live, "Check the configuration of the running cluster");
  app.add_option("-x,--xml-file", request.file, "Check the configuration in this file");
  app.add_flag("-p,--xml-pipe", piped, "Check the configuration read from stdin");
  app.add_option("-X,--xml-text", request.xml, "Check the configuration in this XML string");
  app.add_option("-S,--save-xml", request.saved, "Write the checked CIB to this file");
  app.add_flag("-q,--quiet", run.quiet, "Report the result only through the exit code");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (piped) {
    request.file = "-";
  }
  if (!request.live && request.file.empty() && request.xml.empty()) {
    return run.end(run.print_error(
        kError, "No configuration source specified.  Use --help for usage information."));
  }
  return run.end(verify(run, request));
}

}  // namespace mainstay::cli::crm
