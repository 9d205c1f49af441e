// SPDX-License-Identifier: Apache-2.0
#include "core/agent_kit/project.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <sstream>
#include <vector>

#include "core/base/format.h"
#include "core/base/text.h"

namespace mainstay::cli {
namespace {

constexpr std::size_t kMaxName = 64;

struct TemplateLanguage {
  std::string_view name;
  std::string_view source;
  std::string_view kind;
  std::string_view dependencies;  ///< The package names are the same for deb and RPM.
};

constexpr auto kTemplateLanguages = std::to_array<TemplateLanguage>({
    {"c++", "agent.cpp", "native", "mainstay"},
    {"c", "agent.c", "native", "mainstay"},
    {"sh", "agent.sh", "script", "mainstay"},
    {"python", "agent.py", "script", "mainstay, python3"},
});

bool is_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}
bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

/// It becomes part of file names, of an agent's name and of a build target's.
Status check_name(const std::string& name, const std::string& what) {
  const bool fits = !name.empty() && name.size() <= kMaxName && is_letter(name.front()) &&
                    std::all_of(name.begin(), name.end(), [](char c) {
                      return is_letter(c) || is_digit(c) || c == '-' || c == '_';
                    });
  if (!fits) {
    return fail(Errc::invalid_input,
                formatted("'{}' is not a valid name for {}. Use letters, digits, '-' and '_', "
                          "begin with a letter, and use at most {} characters",
                          name, what, kMaxName));
  }
  return Done{};
}

/// "web-cache" -> "WebCacheAgent".
std::string class_name(const std::string& name) {
  std::string out;
  bool upper = true;
  for (const char c : name) {
    if (c == '-' || c == '_') {
      upper = true;
      continue;
    }
    out += upper ? static_cast<char>(std::toupper(static_cast<unsigned char>(c))) : c;
    upper = false;
  }
  return out + "Agent";
}

/// Debian allows neither capital letters nor underscores in a package name.
std::string package_name(const std::string& name) {
  std::string out = "mainstay-agent-" + lower_case(name);
  std::ranges::replace(out, '_', '-');
  return out;
}

std::string lines_with_tags(std::string_view text, const std::vector<std::string_view>& tags) {
  constexpr std::string_view kCondition = "@if ";
  std::istringstream lines{std::string(text)};
  std::string out;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with(kCondition)) {
      const std::size_t end = line.find('@', kCondition.size());
      const std::string tag = line.substr(kCondition.size(), end - kCondition.size());
      if (std::find(tags.begin(), tags.end(), tag) == tags.end()) {
        continue;
      }
      line.erase(0, end + 1);
    }
    out += line + '\n';
  }
  return out;
}

std::string filled(std::string_view text,
                   const std::vector<std::pair<std::string_view, std::string>>& places) {
  std::string out(text);
  for (const auto& [place, value] : places) {
    for (std::size_t at = out.find(place); at != std::string::npos;
         at = out.find(place, at + value.size())) {
      out.replace(at, place.size(), value);
    }
  }
  return out;
}

}  // namespace

Result<std::map<std::string, std::string>> agent_project(const AgentProject& project) {
  const std::string& name = project.name;
  const std::string& provider = project.provider;
  for (const auto& [word, what] :
       {std::pair{name, "an agent"}, std::pair{provider, "a provider"}}) {
    if (const Status fits = check_name(word, what); !fits) {
      return fits.error();
    }
  }
  if (name == "test" || name == "install" || name == "all" || name == "clean") {
    return fail(Errc::invalid_input, formatted("'{}' is not a valid name for an agent: it is a "
                                               "reserved make target. Choose another name",
                                               name));
  }
  const auto* const language =
      std::find_if(kTemplateLanguages.begin(), kTemplateLanguages.end(),
                   [&](const TemplateLanguage& each) { return each.name == project.language; });
  if (language == kTemplateLanguages.end()) {
    return fail(Errc::invalid_input,
                formatted("'{}' is not a supported language for an agent. Use c++, c, sh or python",
                          project.language));
  }
  const std::vector<std::string_view> tags = {language->name, language->kind,
                                              project.promotable ? "promotable" : "plain"};
  std::map<std::string, std::string> files;
  for (const std::string_view file :
       std::to_array<std::string_view>({language->source, "CMakeLists.txt", "README.md"})) {
    files[std::string(file)] = filled(lines_with_tags(kAgentTemplate.at(file), tags),
                                      {{"@NAME@", name},
                                       {"@PROVIDER@", provider},
                                       {"@CLASS@", class_name(name)},
                                       {"@PACKAGE@", package_name(name)},
                                       {"@SOURCE@", std::string(language->source)},
                                       {"@DEPENDS@", std::string(language->dependencies)}});
  }
  return files;
}

}  // namespace mainstay::cli
