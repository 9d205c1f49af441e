// SPDX-License-Identifier: Apache-2.0
// crm_diff: the patch that makes one CIB of another, or what a patch makes of one.
#include <string>

#include "core/cib/patch.h"
#include "core/client/cib_file.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/tool.h"

namespace mainstay::cli::crm {
namespace {

/// A text, or what is in a file ("-": stdin).
struct XmlSource {
  std::string text;
  std::string file;

  Result<std::string> read() const { return text.empty() ? read_cib_text(file) : text; }
  Result<cib::Document> parse() const {
    auto xml = read();
    return xml ? cib::Document::parse(std::move(*xml), text.empty() ? file : "the given XML")
               : xml.error();
  }
  bool is_given() const { return !text.empty() || !file.empty(); }
};

int show_patched(Run& run, const cib::Document& original, const XmlSource& patch) {
  const auto text = patch.read();
  const auto result = text ? cib::patched(original, *text) : text.error();
  if (!result) {
    run.print_error(result.error());
    return kDataError;
  }
  run.print_document("updated", result->text());
  return kOk;
}

/// The exit code shows whether there is a difference.
int show_difference(Run& run, const cib::Document& original, const XmlSource& other,
                    bool no_version) {
  auto changed = other.parse();
  if (!changed) {
    run.print_error(changed.error());
    return kDataError;
  }
  if (no_version) {
    changed->set_version(original.version());
  }
  const std::string patch = cib::patch_between(original, *changed);
  run.print_document("patchset", patch);
  return patch.empty() ? kOk : kError;
}

}  // namespace

int crm_diff(int argc, char** argv) {
  Run run("crm_diff");
  XmlSource original;
  XmlSource changed;
  XmlSource patch;
  bool no_version = false;
  bool as_cib = false;
  const Grammar app = run.grammar();
  app.add_option("-o,--original", original.file, "Read the original CIB from this file");
  app.add_option("-O,--original-string", original.text, "Original CIB as an XML string");
  app.add_option("-n,--new", changed.file, "Read the changed CIB from this file ('-' for stdin)");
  app.add_option("-N,--new-string", changed.text, "Changed CIB as an XML string");
  app.add_option("-p,--patch", patch.file, "Apply the patch in this file to the original");
  app.add_flag("-u,--no-version", no_version, "Ignore the CIB version numbers");
  app.add_flag("-c,--cib", as_cib, "Has no effect: the input is always treated as a CIB");
  run.offer_xml();
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (!original.is_given() || !(changed.is_given() || patch.is_given())) {
    return run.end(run.print_error(
        fail(Errc::invalid_input, "both --original and either --new or --patch are required")));
  }
  const auto document = original.parse();
  if (!document) {
    run.print_error(document.error());
    return run.end(kDataError);
  }
  return run.end(patch.is_given() ? show_patched(run, *document, patch)
                                  : show_difference(run, *document, changed, no_version));
}

}  // namespace mainstay::cli::crm
