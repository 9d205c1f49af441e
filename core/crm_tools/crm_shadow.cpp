// SPDX-License-Identifier: Apache-2.0
// crm_shadow: copies of the CIB in files, on which all tools work where CIB_shadow names one.
#include <cstdio>
#include <filesystem>
#include <string>

#include "core/base/format.h"
#include "core/base/write_file.h"
#include "core/cib/patch.h"
#include "core/cib_edit/replacement.h"
#include "core/client/cib_file.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/tool.h"

namespace mainstay::cli::crm {
namespace {

constexpr mode_t kShadowMode = 0600;  // there are passwords in it

struct ShadowRequest {
  std::string name;
  std::string schema;  ///< of an empty copy
  bool force = false;
};

using ShadowAction = int (*)(Run&, const ShadowRequest&);

/// The configuration and status of the cluster, in a file.
int keep_shadow(Run& run, const ShadowRequest& request, const Result<Snapshot>& snapshot) {
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  const Status written = write_file(shadow_file(request.name), snapshot->cib.text(), kShadowMode);
  if (!written) {
    return run.print_error(written.error());
  }
  print_to(stdout, "To use the shadow copy, run: export CIB_shadow={}\n", request.name);
  return kOk;
}

int create_shadow_of(Run& run, const ShadowRequest& request, const Result<Snapshot>& snapshot) {
  if (!request.force && std::filesystem::exists(shadow_file(request.name))) {
    return run.print_error(fail(
        Errc::conflict,
        "A shadow instance '" + request.name + "' already exists. Use --force to overwrite it"));
  }
  return keep_shadow(run, request, snapshot);
}
int create_shadow(Run& run, const ShadowRequest& request) {
  return create_shadow_of(run, request, run.cluster().load());
}
int create_empty_shadow(Run& run, const ShadowRequest& request) {
  Snapshot empty{.cib = {}};
  if (!request.schema.empty()) {
    empty.cib.set_attribute("validate-with", request.schema);
  }
  return create_shadow_of(run, request, empty);
}
int reset_shadow(Run& run, const ShadowRequest& request) {
  return keep_shadow(run, request, run.cluster().load());
}

int commit_shadow(Run& run, const ShadowRequest& request) {
  const std::string file = shadow_file(request.name);
  const auto text = read_cib_text(file);
  const auto shadow = text ? cib_edit::parse_replacement(*text, file) : text.error();
  if (!shadow) {
    return run.print_error(shadow.error());
  }
  if (!request.force) {
    return run.print_error(
        fail(Errc::invalid_input,
             "--commit replaces the cluster's configuration. Use --force to confirm"));
  }
  const Status done = run.cluster().overwrite(*shadow);
  return done ? kOk : run.print_error(done.error());
}

int delete_shadow(Run& run, const ShadowRequest& request) {
  if (!request.force) {
    return run.print_error(
        fail(Errc::invalid_input,
             "--delete removes the shadow copy permanently. Use --force to confirm"));
  }
  const std::string file = shadow_file(request.name);
  return std::remove(file.c_str()) == 0 || errno == ENOENT
             ? kOk
             : run.print_error(fail_errno("cannot remove " + file));
}

int show_shadow_difference(Run& run, const ShadowRequest& /*asked*/) {
  const auto shadow = run.cib().load();
  const auto live = run.cluster().load();
  if (!shadow || !live) {
    return run.print_error(shadow ? live.error() : shadow.error());
  }
  const std::string patch = cib::patch_between(live->cib, shadow->cib);
  print_to(stdout, "{}", patch);
  return patch.empty() ? kOk : kError;
}

int display_shadow(Run& run, const ShadowRequest& /*asked*/) {
  const auto shadow = run.cib().load();
  if (!shadow) {
    return run.print_error(shadow.error());
  }
  print_to(stdout, "{}", shadow->cib.text());
  return kOk;
}

int name_shadow(Run& /*run*/, const ShadowRequest& /*asked*/) {
  print_to(stdout, "{}\n", environment("CIB_shadow"));
  return kOk;
}
int name_shadow_file(Run& /*run*/, const ShadowRequest& /*asked*/) {
  print_to(stdout, "{}\n", shadow_file(environment("CIB_shadow")));
  return kOk;
}

}  // namespace

int crm_shadow(int argc, char** argv) {
  Run run("crm_shadow");
  ShadowRequest request;
  ShadowAction chosen = nullptr;
  bool needs_active = false;
  const Grammar app = run.grammar();
  const auto on_named = [&](const char* names, ShadowAction action, const char* text) {
    app.add_option(
        names,
        [&request, &chosen, action](const std::string& name) {
          request.name = name;
          chosen = action;
        },
        text);
  };
  const auto on_active = [&](const char* names, ShadowAction action, const char* text) {
    app.add_flag(
        names,
        [&needs_active, &chosen, action] {
          needs_active = true;
          chosen = action;
        },
        text);
  };
  on_named("-c,--create", create_shadow,
           "Create a shadow copy of the cluster's CIB with this name");
  on_named("-e,--create-empty", create_empty_shadow, "Create an empty shadow copy with this name");
  on_named("-r,--reset", reset_shadow, "Overwrite this shadow copy with the cluster's current CIB");
  on_named("-C,--commit", commit_shadow,
           "Replace the cluster's configuration with this shadow copy");
  on_named("-D,--delete", delete_shadow, "Delete this shadow copy");
  on_active("-w,--which", name_shadow, "Show the name of the active shadow copy");
  on_active("-F,--file", name_shadow_file, "Show the path of the active shadow copy");
  on_active("-p,--display", display_shadow, "Show the contents of the active shadow copy");
  on_active("-d,--diff", show_shadow_difference,
            "Show the differences between the cluster's CIB and the active shadow copy");
  bool of_no_effect = false;
  app.add_option("-v,--validate-with", request.schema, "With --create-empty: name of the schema");
  app.add_flag("-f,--force", request.force,
               "Confirm --commit, --delete or the overwriting of a shadow copy");
  app.add_flag("-b,--batch,-a,--all", of_no_effect, "Has no effect: no shell is started");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (chosen == nullptr) {
    return run.print_error(
        fail(Errc::invalid_input, "no command specified. Use --help for usage information"));
  }
  if (needs_active && environment("CIB_shadow").empty()) {
    return run.print_error(fail(Errc::not_found, "No active shadow copy: CIB_shadow is not set"));
  }
  return chosen(run, request);
}

}  // namespace mainstay::cli::crm
