// SPDX-License-Identifier: Apache-2.0
#include "core/base/command_line.h"

#include <algorithm>
#include <cstdio>
#include <sstream>
#include <string_view>

#include <CLI/CLI.hpp>

#include "core/base/nearest_word.h"
#include "core/base/words.h"

namespace mainstay {
namespace {

const CLI::App& deepest(const CLI::App& app) {
  const auto chosen = app.get_subcommands();
  return chosen.empty() ? app : deepest(*chosen.front());
}

std::vector<std::string> chosen_path(const CLI::App& app) {
  std::vector<std::string> path;
  for (const CLI::App* each = &deepest(app); each != &app; each = each->get_parent()) {
    path.insert(path.begin(), each->get_name());
  }
  return path;
}

std::string option_suggestion(const CLI::App& command, const std::string& word) {
  std::vector<std::string> known;
  for (const CLI::App* each = &command; each != nullptr; each = each->get_parent()) {
    for (const CLI::Option* option : each->get_options()) {
      known.insert(known.end(), option->get_lnames().begin(), option->get_lnames().end());
    }
  }
  const std::string name = word.substr(2, word.find('=') - 2);
  const std::string meant = nearest_word(name, known);
  return meant.empty() || meant == name ? "" : "; did you mean '--" + meant + "'?";
}

/// The library reports "a subcommand is required" even if an unknown one was given.
std::string describe(const CLI::App& group, const std::vector<std::string>& words,
                     const CLI::ParseError& error) {
  std::vector<std::string> known;
  for (const CLI::App* command : group.get_subcommands(nullptr)) {
    known.push_back(command->get_name());
  }
  if (words.empty()) {
    return error.what();
  }
  const std::string suggestion =
      words.front().starts_with("--") ? option_suggestion(group, words.front()) : "";
  if (known.empty()) {
    return error.what() + suggestion;
  }
  if (words.front().starts_with("--")) {
    return "unknown option '" + words.front() + "'" + suggestion;
  }
  const std::string meant = nearest_word(words.front(), known);
  return "unknown command '" + words.front() + "'" +
         (meant.empty() ? "" : "; did you mean '" + meant + "'?");
}

/// The library's parser of configuration files, behind a filter of their content.
class FilteredConfig : public CLI::ConfigTOML {
 public:
  FilteredConfig(const CLI::App& app, std::function<std::string(const std::string&)> filter)
      : app_(app), filter_(std::move(filter)) {}

  std::vector<CLI::ConfigItem> from_config(std::istream& input) const override {
    std::ostringstream content;
    content << input.rdbuf();
    std::istringstream filtered(filter_(content.str()));
    std::vector<CLI::ConfigItem> known = CLI::ConfigTOML::from_config(filtered);
    // CLI11 2.4 would reject the values of unknown settings as extra arguments.
    std::erase_if(known, [this](const CLI::ConfigItem& item) {
      return app_.get_option_no_throw("--" + item.name) == nullptr;
    });
    return known;
  }

 private:
  const CLI::App& app_;
  std::function<std::string(const std::string&)> filter_;
};

}  // namespace

OptionRule OptionRule::required() const {
  option_->required();
  return *this;
}

OptionRule OptionRule::one_of(std::initializer_list<const char*> values) const {
  option_->check(CLI::IsMember(std::vector<std::string>(values.begin(), values.end())));
  return *this;
}

OptionRule OptionRule::from_environment(const char* variable) const {
  option_->envname(variable);
  return *this;
}

OptionRule OptionRule::value_is_optional() const {
  option_->expected(0, 1);
  return *this;
}

OptionRule OptionRule::may_repeat() const {
  option_->trigger_on_parse();
  return *this;
}

OptionRule OptionRule::last_counts() const {
  option_->take_last();
  return *this;
}

bool OptionRule::was_given() const {
  return option_->count() > 0;
}

OptionRule Grammar::add_option(const char* names, std::string& value, const char* text) const {
  CLI::Option& option = *app_->add_option(names, value, text);
  return OptionRule(value.empty() ? option : *option.capture_default_str());
}

OptionRule Grammar::add_option(const char* names, std::optional<std::string>& value,
                               const char* text) const {
  return OptionRule(*app_->add_option(names, value, text));
}

OptionRule Grammar::add_option(const char* names, std::uint32_t& value, const char* text) const {
  return OptionRule(*app_->add_option(names, value, text));
}

OptionRule Grammar::add_option(const char* names, std::uint64_t& value, const char* text) const {
  return OptionRule(*app_->add_option(names, value, text));
}

OptionRule Grammar::add_option(const char* names, int& value, const char* text) const {
  return OptionRule(*app_->add_option(names, value, text));
}

OptionRule Grammar::add_number(const char* names, const std::map<std::string, int>& words,
                               std::function<void(int)> set, const char* text) const {
  CLI::Option* const option = app_->add_option_function<int>(
      names, [set = std::move(set)](const int& number) { set(number); }, text);
  option->transform(CLI::CheckedTransformer(words, CLI::ignore_case));
  option->type_name("ENUM");
  return OptionRule(*option);
}

OptionRule Grammar::add_option(const char* names,
                               std::function<void(const std::string&)> when_given,
                               const char* text) const {
  // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): CLI11 owns the function
  return OptionRule(*app_->add_option_function<std::string>(
      names, [keep = std::move(when_given)](const std::string& value) { keep(value); }, text));
}

void Grammar::add_words(std::vector<std::string>& words, const char* text) const {
  app_->add_option("words", words, text)->option_text(" ")->expected(0, -1);
}

void Grammar::add_flag(const char* names, bool& value, const char* text) const {
  app_->add_flag(names, value, text);
}

void Grammar::add_flag(const char* names, std::string& value, const char* text) const {
  app_->add_flag(names, value, text);
}

void Grammar::add_flag(const char* names, std::function<void()> when_given,
                       const char* text) const {
  app_->add_flag_callback(names, std::move(when_given), text);
}

void Grammar::set_help_flag(const char* names) const {
  app_->set_help_flag(names, "Print this help and exit");
}

Grammar Grammar::add_command(const char* names, const char* text,
                             std::function<void()> when_chosen) const {
  std::string_view rest = names;
  CLI::App* const added = app_->add_subcommand(std::string(take_until(rest, ',')), text);
  while (!rest.empty()) {
    added->alias(std::string(take_until(rest, ',')));
  }
  added->callback(std::move(when_chosen));
  return Grammar(*added);
}

void Grammar::add_group(const char* name, const char* text, std::function<void(Grammar)> fill,
                        std::function<void()> alone) const {
  CLI::App* const added = app_->add_subcommand(name, text);
  added->require_subcommand(alone ? 0 : 1, 1);
  added->preparse_callback([added, fill = std::move(fill)](std::size_t) { fill(Grammar(*added)); });
  if (alone) {
    added->callback([added, alone = std::move(alone)] {
      if (added->get_subcommands().empty()) {
        alone();
      }
    });
  }
}

int CommandLine::Stop::explain() const {
  if (!served) {
    std::fprintf(stderr, "%s\nRun with --help for more information.\n", fault.c_str());
  }
  return code;
}

CommandLine::CommandLine(const char* program, const char* text)
    : program_(program), app_(std::make_unique<CLI::App>(text, program)) {}

CommandLine::~CommandLine() = default;

void CommandLine::set_version(const std::string& version) const {
  app_->set_version_flag("--version", version);
}

void CommandLine::set_configuration(
    const char* option, const char* file, const char* text,
    std::function<std::string(const std::string& path, const std::string& content)> filter) const {
  const CLI::Option* const path = app_->set_config(option, file, text);
  app_->config_formatter(std::make_shared<FilteredConfig>(
      *app_, [path, filter = std::move(filter)](const std::string& content) {
        return filter(path->as<std::string>(), content);
      }));
}

void CommandLine::set_help(std::function<void(const std::vector<std::string>&)> print) {
  print_help_ = std::move(print);
}

void CommandLine::require_command() const {
  app_->require_subcommand(1);
}

std::optional<CommandLine::Stop> CommandLine::read(std::vector<std::string> arguments) const {
  std::reverse(arguments.begin(), arguments.end());  // as the library requires
  try {
    app_->parse(std::move(arguments));
  } catch (const CLI::Success& success) {
    if (print_help_ && success.get_name() == "CallForHelp") {
      print_help_(chosen_path(*app_));
    } else {
      app_->exit(success);
    }
    return Stop{.served = true};
  } catch (const CLI::ParseError& error) {
    const CLI::App& group = deepest(*app_);
    return Stop{.fault = describe(group, app_->remaining(true), error),
                .command = chosen_path(*app_),
                .code = error.get_exit_code()};
  }
  return std::nullopt;
}

}  // namespace mainstay
