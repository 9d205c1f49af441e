// SPDX-License-Identifier: Apache-2.0
// crm_shadow: copies of the CIB in files, on which all tools work where CIB_shadow names one.
#include <cstdio>
#include <filesystem>
#include <string>

#include "core/base/format.h"
#include "core/base/write_file.h"
#include "core/cib/patch.h"
#include "core/cib_edit/replacement.h"
#include "core/cli/context/cib_file.h"
#include "core/cli/crm/answer.h"
#include "core/cli/crm/tool.h"

namespace mainstay::cli::crm {
namespace {

constexpr mode_t kShadowMode = 0600;  // there are passwords in it

struct ShadowRequest {
  std::string name;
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
  print_to(stdout, "To work on it: export CIB_shadow={}\n", request.name);
  return kOk;
}

int create_shadow_of(Run& run, const ShadowRequest& request, const Result<Snapshot>& snapshot) {
  if (!request.force && std::filesystem::exists(shadow_file(request.name))) {
    return run.print_error(fail(Errc::conflict, "A shadow instance '" + request.name +
                                                    "' already exists. To overwrite it: --force"));
  }
  return keep_shadow(run, request, snapshot);
}
int create_shadow(Run& run, const ShadowRequest& request) {
  return create_shadow_of(run, request, run.cluster().load());
}
int create_empty_shadow(Run& run, const ShadowRequest& request) {
  return create_shadow_of(run, request, Snapshot{.cib = {}});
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
    return run.print_error(fail(Errc::invalid_input,
                                "The cluster's configuration will be replaced: --force is needed"));
  }
  const Status done = run.cluster().overwrite(*shadow);
  return done ? kOk : run.print_error(done.error());
}

int delete_shadow(Run& run, const ShadowRequest& request) {
  if (!request.force) {
    return run.print_error(
        fail(Errc::invalid_input, "It will be gone for good: --force is needed"));
  }
  const std::string file = shadow_file(request.name);
  return std::remove(file.c_str()) == 0 || errno == ENOENT
             ? kOk
             : run.print_error(fail_errno("remove " + file));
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
  on_named("-c,--create", create_shadow, "Copy the cluster's CIB");
  on_named("-e,--create-empty", create_empty_shadow, "Begin with an empty CIB");
  on_named("-r,--reset", reset_shadow, "Copy the cluster's CIB once more");
  on_named("-C,--commit", commit_shadow, "Put it in the place of the cluster's configuration");
  on_named("-D,--delete", delete_shadow, "Remove it");
  on_active("-w,--which", name_shadow, "The name of the active copy");
  on_active("-F,--file", name_shadow_file, "The file of the active copy");
  on_active("-p,--display", display_shadow, "The active copy");
  on_active("-d,--diff", show_shadow_difference, "What was changed in the active copy");
  bool of_no_effect = false;
  app.add_flag("-f,--force", request.force, "Do it");
  app.add_flag("-b,--batch,-a,--all", of_no_effect, "Of no effect: no shell is started");
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (chosen == nullptr) {
    return run.print_error(fail(Errc::invalid_input, "no command is given"));
  }
  if (needs_active && environment("CIB_shadow").empty()) {
    return run.print_error(fail(Errc::not_found, "No active shadow copy: CIB_shadow is not set"));
  }
  return chosen(run, request);
}

}  // namespace mainstay::cli::crm
