// SPDX-License-Identifier: Apache-2.0
// `mainstay completion`: the functions by which shells complete, and the answers to them.
#include "core/client/invocation.h"
#include "core/commands/completion.h"
#include "core/commands/groups.h"

namespace mainstay::cli {
namespace {

/// Bash replaces only what stands behind the last "=" or ":" of a word.
constexpr const char* kBash = R"(_mainstay() {
    local line="${COMP_LINE:0:COMP_POINT}" IFS=$'\n'
    local typed="${line##*[[:space:]]}"
    COMPREPLY=($("${COMP_WORDS[0]}" completion "$line" 2>/dev/null))
    COMPREPLY=("${COMPREPLY[@]#"${typed%"${typed##*[=:]}"}"}")
    [[ ${COMPREPLY[*]} == *= ]] && compopt -o nospace
}
complete -F _mainstay mainstay
)";

constexpr const char* kZsh = R"(_mainstay() {
    local -a found
    found=("${(@f)$("${words[1]}" completion "${(j: :)words[1,CURRENT-1]} $PREFIX" 2>/dev/null)}")
    compadd -S '' -- ${(M)found:#*=}
    compadd -- ${found:#*=}
}
(( $+functions[compdef] )) && compdef _mainstay mainstay
)";

constexpr const char* kFish =
    "complete -c mainstay -f -a '(mainstay completion (commandline -cp) 2>/dev/null)'\n";

/// Bash where none is named.
const char* script_for(const std::string& shell) {
  return shell.empty() || shell == "bash" ? kBash
         : shell == "zsh"                 ? kZsh
         : shell == "fish"                ? kFish
                                          : nullptr;
}

int complete(const Invocation& invocation) {
  const std::string request = invocation.args.empty() ? "" : invocation.args.front();
  if (const char* const script = script_for(request)) {
    print(script);
    return kDone;
  }
  const auto known =
      invocation.cib().load_now();  // No completions from the cluster if it is unreachable.
  const AgentDescriptions agents = invocation.agents();
  const AgentLookup lookup{.names = [&] { return agents.list("ocf").value_or({}); },
                           .describe = [&](const std::string& agent) -> Result<agent::AgentInfo> {
                             const auto name = agents.complete(agent);
                             return name ? agents.describe(*name) : name.error();
                           }};
  for (const std::string& word :
       completions(known ? *known : Snapshot{.cib = {}}, lookup, request)) {
    print(word + "\n");
  }
  return kDone;
}

}  // namespace

Command completion_command() {
  return {.names = "completion",
          .text =
              "Print a shell completion script\nThe packages install the scripts. To load one by "
              "hand, run: source <(mainstay completion bash)\nThe scripts call this command with a "
              "partial command line, and it prints the completions of the last word.",
          .args = "[bash|zsh|fish]\nLINE",
          .example = "mainstay completion bash",
          .run = complete};
}

}  // namespace mainstay::cli
