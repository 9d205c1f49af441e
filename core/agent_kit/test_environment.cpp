// SPDX-License-Identifier: Apache-2.0
#include "core/agent_kit/test_environment.h"

#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "core/base/format.h"
#include "core/base/own_program.h"
#include "core/base/shell_quote.h"
#include "ocf-compat/environment.h"

namespace mainstay::cli {
namespace {

// Replaces crm_attribute and crm_master. Calls that change no promotion score reach the real tool.
constexpr const char* kScoreRecorder = R"(
score= change=
[ "${0##*/}" = crm_master ] && score=yes
for word; do
  case $word in
    -p*|--promotion*|master-*|--name=master-*) score=yes ;;
    -v*|--update*|--attr-value*) change=update ;;
    -D|--delete*) change=delete ;;
  esac
done
case $score$change in
  yesupdate) : >"$directory/score-$OCF_RESOURCE_INSTANCE" ;;
  yesdelete) rm -f "$directory/score-$OCF_RESOURCE_INSTANCE" ;;
  *) exec "$tools/${0##*/}" "$@" ;;
esac
)";

Status write_staged(const std::filesystem::path& path, const std::string& text) {
  std::error_code failure;
  std::filesystem::create_directories(path.parent_path(), failure);
  if (!(std::ofstream(path) << text << std::flush)) {
    return fail(Errc::unavailable, "cannot write " + path.string());
  }
  return Done{};
}

Status write_shell_script(const std::filesystem::path& path, const std::string& body) {
  if (const Status written = write_staged(path, "#!/bin/sh\n" + body); !written) {
    return written;
  }
  std::error_code failure;
  std::filesystem::permissions(path, std::filesystem::perms::owner_all, failure);
  if (::access(path.c_str(), X_OK) != 0) {
    return fail(Errc::unavailable,
                "cannot execute programs in the temporary directory. Set TMPDIR to a directory on "
                "a file system that is mounted without noexec");
  }
  return Done{};
}

Status stage_tools(const std::string& directory, const std::filesystem::path& staged) {
  const std::string tools = tools_directory();
  const std::string recorder = formatted("directory={} tools={}{}", shell_quote(directory),
                                         shell_quote(tools), kScoreRecorder);
  for (const char* tool : {"crm_attribute", "crm_master"}) {
    if (const Status written = write_shell_script(staged / tool, recorder); !written) {
      return written;
    }
  }
  std::error_code failure;
  for (const auto& tool : std::filesystem::directory_iterator(tools, failure)) {
    // This fails for the two recorders, which therefore stay in place.
    std::filesystem::create_symlink(tool.path(), staged / tool.path().filename(), failure);
  }
  return Done{};
}

}  // namespace

Status stage_script(const std::string& directory, const model::AgentName& name,
                    const std::string& file) {
  const std::filesystem::path root(directory);
  if (const Status staged = stage_tools(directory, root / "tools"); !staged) {
    return staged;
  }
  const std::string tools = shell_quote(root / "tools");
  return write_shell_script(
      root / "resource.d" / name.provider / name.type,
      formatted("export OCF_ROOT={} HA_SBIN_DIR={} PATH={}:\"$PATH\"\nexec {} \"$@\"\n",
                shell_quote(ocf::Installation().root), tools, tools, shell_quote(file)));
}

bool has_staged_score(const std::string& directory, const std::string& resource) {
  return ::access((directory + "/score-" + resource).c_str(), F_OK) == 0;
}

Result<std::string> stage_cib(const std::string& directory, const std::string& node) {
  const std::string path = directory + "/test-cib.xml";
  const Status written = write_staged(
      path,
      formatted(R"(<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
<configuration><crm_config/><nodes><node id="1" uname="{}"/></nodes><resources/><constraints/>
</configuration><status/></cib>
)",
                node));
  if (!written) {
    return written.error();
  }
  return path;
}

}  // namespace mainstay::cli
