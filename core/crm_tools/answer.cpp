// SPDX-License-Identifier: Apache-2.0
#include "core/crm_tools/answer.h"

#include <algorithm>
#include <cstdlib>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/write_file.h"
#include "core/commands/commands.h"
#include "core/crm_tools/pacemaker_version.h"
#include "core/report/status/crm_result.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli::crm {
namespace {

/// Returns false if `word` is no version option. Clients read the version to know what to expect.
bool print_version(std::string_view word) {
  if (word == "-$" || word == "--version") {
    print_to(stdout, "Pacemaker {}\n", pacemaker_version().release);
    return true;
  }
  if (word == "-!" || word == "--extended-version") {
    print_to(stdout, "Pacemaker {} (Build: mainstay): {}\n", pacemaker_version().release,
             join(pacemaker_features(), " "));
    return true;
  }
  return false;
}

}  // namespace

std::string environment(const char* variable) {
  const char* value = std::getenv(variable);  // NOLINT(concurrency-mt-unsafe): one thread
  return value == nullptr ? "" : value;
}

std::string shadow_file(const std::string& name) {
  const std::string directory = environment("CIB_shadow_dir");
  return (directory.empty() ? "/var/lib/pacemaker/cib" : directory) + "/shadow." + name;
}

Run::Run(const char* name)
    : command_line_(name, "mainstay's implementation of the Pacemaker command of the same name.") {
  grammar().set_help_flag("-h,-?,--help,--help-all");
  grammar()
      .add_option("--socket", socket, "Control socket of mainstayd")
      .from_environment("MAINSTAY_SOCKET");
  grammar().add_flag("-V,--verbose", verbose_, "Show more detail, if available");
}

void Run::offer_forms(std::initializer_list<const char*> forms) {
  grammar().add_option("--output-as", form_, "Output format").one_of(forms);
  grammar().add_option("--output-to", page_, "Write the output to this file ('-' for stdout)");
  grammar().add_flag(
      "--text-fancy", [] {}, "Accepted for compatibility; has no effect");
}

void Run::offer_wait() const {
  grammar()
      .add_option(
          "-W,--wait", [](const std::string& /*until*/) {},
          "Has no effect: an update returns when all nodes are certain to apply it")
      .one_of({"no", "local", "cluster"});
}

void Run::print(std::string_view text) {
  if (as_xml()) {
    return;
  }
  if (page_.empty() || page_ == "-") {
    print_to(stdout, "{}", text);
  } else {
    text_ += text;
  }
}

void Run::print_document(const char* element, const std::string& text) {
  if (as_xml() && !text.empty()) {
    xml_.add_cdata(element, text);
  }
  print(text);
}

void Run::output_list(const char* list, const char* item, const Strings& args) {
  if (as_xml()) {
    xml_.open("list", {{"name", list}, {"count", std::to_string(args.size())}});
  }
  for (const std::string& word : args) {
    if (as_xml()) {
      xml_.add_text("item", word,
                    item == nullptr ? report::XmlLines::Attributes{}
                                    : report::XmlLines::Attributes{{"name", item}});
    } else {
      print(word + "\n");
    }
  }
  if (as_xml()) {
    xml_.close();
  }
}

int Run::end(int code) {
  if (as_xml()) {
    report::end_result(xml_, code, errors_);
    text_ = xml_.text();
  }
  if (page_.empty() || page_ == "-") {
    print_to(stdout, "{}", text_);
    return code;
  }
  if (const Status written = write_file(page_, text_); !written) {
    print_to(stderr, "{}: {}\n", program(), written.error().context);
    return kCannotCreate;
  }
  return code;
}

std::optional<int> Run::parse(int argc, char** argv) {
  // A tool with operands would take "-!" for one.
  if (argc > 1 && print_version(argv[1])) {  // NOLINT(*-pointer-arithmetic)
    return kOk;
  }
  request_ = join({argv, argv + argc}, " ");
  const auto stop = command_line_.read({argv + 1, argv + argc});
  if (!stop) {
    if (as_xml()) {
      report::begin_result(xml_, request_, result_format());
    }
    return std::nullopt;
  }
  // No grammar has the version options, so a command line that can be read has them only as values.
  if (stop->served || std::any_of(argv + 1, argv + argc, print_version)) {
    return kOk;
  }
  print_to(stderr, "{}: {}\n", program(), stop->fault);
  return kUsage;
}

std::string Run::cib_file() {
  const std::string shadow = environment("CIB_shadow");
  return shadow.empty() ? environment("CIB_file") : shadow_file(shadow);
}

CibAccess Run::cib() const {
  CibAccess access(socket, cib_file(), CibAccess::Writing::in_place);
  access.on_behalf_of = user;
  access.accepts_last_known = true;
  return access;
}

CibAccess Run::cluster() const {
  CibAccess access(socket, "");
  access.on_behalf_of = user;
  access.accepts_last_known = true;
  return access;
}

Result<KnownState> Run::state() const {
  auto snapshot = cib().load();
  if (!snapshot) {
    return snapshot.error();
  }
  auto state = scheduler::read_cluster_state(snapshot->cib.root(), local_now());
  if (!state) {
    return state.error();
  }
  adapt_to_version(*state);
  return KnownState{std::move(*snapshot), std::move(*state)};
}

void Run::print_diagnostic(const std::string& line) {
  if (as_xml()) {
    errors_.push_back(line);
  } else {
    print_to(stderr, "{}\n", line);
  }
}

int Run::print_error(int code, const std::string& sentence) {
  print_diagnostic(formatted("{}: {}", program(), sentence));
  return code;
}

int Run::print_error(const Error& error) {
  return print_error(code_of(error), error.context);
}

int Run::nothing_there() {
  return print_error(kNoSuch, "Error performing operation: No such device or address");
}

int code_of(const Error& error) {
  if (error.code == make_error_code(Errc::unavailable)) {
    return kDisconnected;
  }
  if (error.code == make_error_code(Errc::not_found)) {
    return kNoSuch;
  }
  if (error.code == make_error_code(Errc::timed_out)) {
    return kTimedOut;
  }
  if (error.code == make_error_code(Errc::permission_denied)) {
    return kNotAllowed;
  }
  const bool is_usage = error.code == make_error_code(Errc::invalid_input) || is_usage_error(error);
  return is_usage ? kUsage : kError;
}

int Run::perform(const Snapshot& read, const ChangeBuilder& build) {
  bool is_built = false;
  const auto done = cib().change(read, [&](const Snapshot& at) {
    auto change = build(at);
    is_built = change.has_value();
    return change;
  });
  if (done) {
    return kOk;
  }
  const int code = code_of(done.error());
  // Valid arguments that the CIB refuses are a fault of the configuration.
  return print_error(is_built && code == kUsage ? kConfig : code, done.error().context);
}

int Run::serve(const Strings& command, const CommandArgs& command_args) {
  const auto snapshot = cib().load();
  const auto answer =
      snapshot ? command_at(command).run.pure(*snapshot, command_args) : snapshot.error();
  if (!answer) {
    return print_error(answer.error());
  }
  if (const auto* const text = std::get_if<std::string>(&*answer)) {
    print(*text);
    return kOk;
  }
  const ChangeBuilder build =
      builder_for(command_at(command), command_args, *snapshot, std::get<CibChange>(*answer));
  Result<CibChange> change = CibChange{};
  const int code = perform(*snapshot, [&](const Snapshot& at) { return change = build(at); });
  if (code != kOk) {
    return code;
  }
  for (const std::string& warning : change->warnings) {
    print(formatted("WARNING: {}\n", warning));
  }
  for (const std::string& message : change->messages) {
    print(message + "\n");
  }
  return kOk;
}

int Run::set_transient(const std::string& node, const model::AttributeUpdate& update) {
  if (const std::string wrong = model::defect(update); !wrong.empty()) {
    return print_error(fail(Errc::invalid_input, wrong));
  }
  const Status done = cib().set_attribute(node, update);
  return done ? kOk : print_error(done.error());
}

}  // namespace mainstay::cli::crm
