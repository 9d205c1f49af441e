// SPDX-License-Identifier: Apache-2.0
// What a program's command line may say. CLI11 does the work; it is known to command_line.cpp
// alone, since every file that includes it compiles for ten seconds and constructs its validators
// when the program starts.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace mainstay {

/// An option that was added, to say more about it. As long as its CommandLine.
class OptionRule {
 public:
  explicit OptionRule(CLI::Option& option) : option_(&option) {}

  OptionRule required() const;
  OptionRule one_of(std::initializer_list<const char*> values) const;
  /// The environment's value counts where the option is not given.
  OptionRule from_environment(const char* variable) const;
  /// It may stand without a value.
  OptionRule value_is_optional() const;
  /// Given several times, the last one counts.
  OptionRule last_counts() const;
  /// Each of several is told to its function.
  OptionRule may_repeat() const;
  /// Once the command line has been read.
  bool was_given() const;

 private:
  CLI::Option* option_;
};

/// The program, one of its groups or one of its commands: what may follow its name. As long as its
/// CommandLine; so must be the values, which are written when the command line is read.
/// `names` are CLI11's: "-x,--xml-file"; with "{value}" what a flag stands for.
class Grammar {
 public:
  explicit Grammar(CLI::App& app) : app_(&app) {}

  OptionRule add_option(const char* names, std::string& value, const char* text) const;
  OptionRule add_option(const char* names, std::optional<std::string>& value,
                        const char* text) const;
  OptionRule add_option(const char* names, std::uint32_t& value, const char* text) const;
  OptionRule add_option(const char* names, std::function<void(const std::string&)> when_given,
                        const char* text) const;
  OptionRule add_option(const char* names, std::uint64_t& value, const char* text) const;
  OptionRule add_option(const char* names, int& value, const char* text) const;
  /// One of the words, in capitals or not.
  template <class Kind>
  OptionRule add_choice(const char* names, Kind& value, const std::map<std::string, Kind>& words,
                        const char* text) const {
    std::map<std::string, int> numbers;
    for (const auto& [word, kind] : words) {
      numbers[word] = static_cast<int>(kind);
    }
    return add_number(
        names, numbers, [&value](int number) { value = static_cast<Kind>(number); }, text);
  }
  /// All words that belong to no option.
  void add_words(std::vector<std::string>& words, const char* text) const;
  void add_flag(const char* names, bool& value, const char* text) const;
  void add_flag(const char* names, std::string& value, const char* text) const;
  void add_flag(const char* names, std::function<void()> when_given, const char* text) const;
  void set_help_flag(const char* names) const;

  /// `names`: "delete,remove".
  Grammar add_command(const char* names, const char* text, std::function<void()> when_chosen) const;
  /// A group of commands, filled when the command line names it: to build all of them costs more
  /// than most commands do. With `alone` it may stand without one of them.
  void add_group(const char* name, const char* text, std::function<void(Grammar)> fill,
                 std::function<void()> alone) const;

 private:
  OptionRule add_number(const char* names, const std::map<std::string, int>& words,
                        std::function<void(int)> set, const char* text) const;

  CLI::App* app_;
};

/// The grammar of a program, and its owner.
class CommandLine {
 public:
  /// Why the program is not to go on.
  struct Stop {
    bool served = false;     ///< help or the version was asked for, and has been printed
    std::string fault = {};  ///< else: what is wrong, in one line
    std::vector<std::string> command = {};  ///< the command or group that has the fault
    int code = 0;                           ///< the library's own for such a fault

    /// For programs that others start: the fault on stderr, in two lines; the code to exit with.
    int explain() const;
  };

  CommandLine(const char* program, const char* text);
  ~CommandLine();
  CommandLine(const CommandLine&) = delete;
  CommandLine& operator=(const CommandLine&) = delete;

  const char* program() const { return program_; }
  Grammar grammar() const { return Grammar(*app_); }
  void set_version(const std::string& version) const;
  /// A file of lines "option = value", which the command line overrules.
  /// `filter` receives the file's path and content, and returns the content that is to be parsed.
  void set_configuration(
      const char* option, const char* file, const char* text,
      std::function<std::string(const std::string& path, const std::string& content)> filter) const;
  /// Replaces the library's help. `print` receives the names of the chosen groups and command.
  void set_help(std::function<void(const std::vector<std::string>&)> print);
  /// One of its commands must be given.
  void require_command() const;
  /// `arguments` without the program's name. Nothing: all values are written.
  std::optional<Stop> read(std::vector<std::string> arguments) const;

 private:
  const char* program_;
  std::unique_ptr<CLI::App> app_;
  std::function<void(const std::vector<std::string>&)> print_help_;
};

}  // namespace mainstay
