// SPDX-License-Identifier: Apache-2.0
// cibadmin: shows the CIB or a part of it, and changes the configuration.

#include <algorithm>
#include <optional>
#include <sstream>
#include <string>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/digest.h"
#include "core/cib/print.h"
#include "core/cib_edit/cib_changes.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/replacement.h"
#include "core/client/cib_file.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/name_pattern.h"
#include "core/crm_tools/tool.h"

namespace mainstay::cli::crm {
namespace {

struct CibadminOptions {
  std::optional<cib_edit::CibTask::Kind> change;
  cib_edit::CibTask task;
  std::string file;
  std::string ignored;
  bool query = false;
  bool patch = false;
  std::optional<OptionRule> empty;
  std::string empty_for;  ///< the schema that an empty CIB names
  bool digest = false;
  bool versioned_digest = false;
  bool piped = false;
  bool alone = false;
  bool paths = false;
  bool force = false;
  bool of_no_effect = false;
};

void add_options(Run& run, CibadminOptions& request) {
  const Grammar app = run.grammar();
  const auto change = [&](const char* names, cib_edit::CibTask::Kind kind, const char* text) {
    app.add_flag(
        names, [&request, kind] { request.change = kind; }, text);
  };
  app.set_help_flag("-?,--help,--help-all");
  app.add_flag("-Q,--query", request.query, "Show the CIB or a part of it (the default)");
  change("-C,--create", cib_edit::CibTask::Kind::create, "Create an object");
  change("-M,--modify", cib_edit::CibTask::Kind::modify, "Modify an object");
  change("-R,--replace", cib_edit::CibTask::Kind::replace, "Replace an object");
  change("-D,--delete", cib_edit::CibTask::Kind::remove, "Delete the first matching object");
  change("-d,--delete-all", cib_edit::CibTask::Kind::remove_all,
         "Delete all objects that match --xpath");
  change("-E,--erase", cib_edit::CibTask::Kind::erase,
         "Delete the whole configuration except the nodes");
  change("-u,--upgrade", cib_edit::CibTask::Kind::upgrade,
         "Set the CIB's schema to the newest version");
  change("-B,--bump", cib_edit::CibTask::Kind::bump, "Increase the epoch by 1");
  app.add_flag("-P,--patch", request.patch, "Apply a patch created by crm_diff");
  request.empty = app.add_option("-a,--empty", request.empty_for,
                                 "Show an empty CIB, optionally for this schema")
                      .value_is_optional();
  app.add_flag("-5,--md5-sum", request.digest, "Show the on-disk digest of the input CIB");
  app.add_flag("-6,--md5-sum-versioned", request.versioned_digest,
               "Show the versioned (on-the-wire) digest of the input CIB");
  app.add_option("-S,--show-access", request.ignored, "Accepted for compatibility; has no effect")
      .value_is_optional();
  app.add_option("-o,--scope", request.task.scope, "Limit the command to this CIB section");
  app.add_option("-A,--xpath", request.task.xpath,
                 "Select objects with this XPath expression instead of --scope");
  app.add_option("-X,--xml-text", request.task.xml, "Use this XML string as input");
  app.add_option("-x,--xml-file", request.file, "Read the input XML from this file");
  app.add_flag("-p,--xml-pipe", request.piped, "Read the input XML from stdin");
  app.add_flag("-c,--allow-create", request.task.allow_create,
               "With --modify: create the object if it does not exist");
  app.add_flag("-n,--no-children", request.alone, "With --query: omit child elements");
  app.add_flag("-e,--node-path", request.paths,
               "With --xpath: show the path of each match instead of its XML");
  app.add_flag("-f,--force", request.force, "Confirm a destructive command");
  app.add_flag("-l,--local,-s,--sync-call,--score", request.of_no_effect,
               "Accepted for compatibility; has no effect");
  app.add_option("-U,--user", run.user, "Apply the ACLs of this user");
  app.add_option("-t,--timeout,-N,--node", request.ignored,
                 "Accepted for compatibility; has no effect");
}

/// "/cib/configuration/resources/primitive[@id='VIP']"
std::string address(const pugi::xml_node& node) {
  std::string path;
  for (pugi::xml_node at = node; at.type() == pugi::node_element; at = at.parent()) {
    const std::string id = at.attribute("id").value();
    path.insert(
        0, id.empty() ? formatted("/{}", at.name()) : formatted("/{}[@id='{}']", at.name(), id));
  }
  return path;
}

void append(std::string& text, const pugi::xml_node& node, bool alone, int level) {
  if (!alone) {
    cib::print(text, node, level);
    return;
  }
  text += std::string(static_cast<std::size_t>(level) * 2, ' ') + "<" + node.name();
  cib::print_attributes(text, node);
  text += "/>\n";
}

pugi::xml_node section_named(const pugi::xml_node& root, const std::string& name) {
  if (name.empty() || name == "cib" || name == "all") {
    return root;
  }
  return name == "configuration" || name == "status"
             ? root.child(name.c_str())
             : root.child("configuration").child(name.c_str());
}

/// In the words of cibadmin, which clients look for.
int refused(Run& run, int code, const std::string& why) {
  run.print_diagnostic("Call failed: " + why);
  return code;
}

int show(Run& run, const CibadminOptions& request, const cib::Document& cib) {
  std::vector<pugi::xml_node> found;
  if (request.task.xpath.empty()) {
    found.push_back(section_named(cib.root(), request.task.scope));
  } else {
    auto matches = cib_edit::find_by_xpath(cib, request.task.xpath);
    if (!matches) {
      return run.print_error(matches.error());
    }
    found = std::move(*matches);
  }
  if (found.empty() || !found.front()) {
    return refused(run, kNoSuch, "No such device or address");
  }
  std::string text;
  const bool several = found.size() > 1 && !request.paths;
  for (const pugi::xml_node& node : found) {
    if (request.paths) {
      text += address(node) + "\n";
    } else {
      append(text, node, request.alone, several ? 1 : 0);
    }
  }
  run.print_document("output", several ? "<xpath-query>\n" + text + "</xpath-query>\n" : text);
  return kOk;
}

/// The digest of the stored form. If `sent`, that of the transmitted form, which omits the
/// attributes that differ between copies.
std::string digest_of(const pugi::xml_node& given, bool sent) {
  pugi::xml_document copy;
  pugi::xml_node root = copy.append_copy(given);
  sent = sent && root.attribute("crm_feature_set");
  if (sent) {
    for (const char* name : {"cib-last-written", "update-origin", "update-client", "update-user"}) {
      root.remove_attribute(name);
    }
    for (const pugi::xpath_node& each : root.select_nodes(".//*[@crm-debug-origin]")) {
      each.node().remove_attribute("crm-debug-origin");
    }
  }
  std::ostringstream text;
  copy.save(text, "", pugi::format_raw | pugi::format_no_declaration);
  return cib::md5_hex(sent ? text.str() : " " + text.str() + "\n");
}

int print_digest(Run& run, const CibadminOptions& request) {
  pugi::xml_document given;
  if (request.task.xml.empty()) {
    return run.print_error(kUsage, "Please supply XML to process with -X, -x or -p");
  }
  if (!given.load_string(request.task.xml.c_str())) {
    return run.print_error(kDataError, "Couldn't parse input");
  }
  const std::string digest = digest_of(given.document_element(), request.versioned_digest);
  if (run.as_xml()) {
    run.xml().add("md5-sum", {{"digest", digest}});
  } else {
    print_to(stderr, "Digest: ");
    run.print(digest + "\n");
  }
  return kOk;
}

int show_empty(Run& run, const std::string& schema) {
  pugi::xml_document empty;
  empty.load_string(cib::Document().text().c_str());
  empty.document_element().attribute("epoch") = "1";
  if (!schema.empty()) {
    empty.document_element().attribute("validate-with") = schema.c_str();
  }
  std::string text;
  cib::print(text, empty.document_element(), 0);
  run.print_document("output", text);
  return kOk;
}

/// The object that the command is about, from wherever it was to be read.
Status read_object(CibadminOptions& request) {
  if (!request.piped && request.file.empty()) {
    return Done{};
  }
  auto text = read_cib_text(request.piped ? "-" : request.file);
  if (!text) {
    return text.error();
  }
  request.task.xml = std::move(*text);
  return Done{};
}

bool is_whole_cib(const std::string& xml) {
  pugi::xml_document given;
  return given.load_string(xml.c_str()) && given.child("cib");
}

bool is_dangerous(cib_edit::CibTask::Kind kind) {
  using Kind = cib_edit::CibTask::Kind;
  return kind == Kind::erase || kind == Kind::remove_all || kind == Kind::upgrade;
}

/// Clients give advice where what they have is older than the cluster's.
int answer_to(Run& run, const Status& done) {
  if (done) {
    return kOk;
  }
  const int code = run.print_error(done.error());
  return done.error().code == make_error_code(Errc::conflict) ? kOld
         : code == kUsage                                     ? kConfig
                                                              : code;
}

/// For a file, no daemon refuses an older version.
bool is_older(const Run& run, const std::string& xml) {
  const auto present =
      run.cib().is_file() ? run.cib().load() : Result<Snapshot>(Snapshot{.cib = {}});
  const auto given = cib::Document::parse(xml, "the given XML");
  return present && given && given->version() < present->cib.version();
}

/// Whether the element to create already exists.
bool is_taken(const cib::Document& cib, const std::string& xml) {
  pugi::xml_document given;
  given.load_string(xml.c_str());
  const auto exists = [&cib](const pugi::xml_node& element) {
    const std::string id = cib_edit::id_of(element);
    return !id.empty() && cib_edit::find_by_id(cib, id);
  };
  const pugi::xml_node root = given.document_element();
  return root.attribute("id") ? exists(root) : static_cast<bool>(root.find_child(exists));
}

/// A whole CIB that is given with the scope of one section stands for that section alone.
std::string section_text(const std::string& xml, const std::string& scope) {
  pugi::xml_document given;
  given.load_string(xml.c_str());
  return cib_edit::xml_text(given.child("cib").child("configuration").child(scope.c_str()));
}

/// The exit code, or nothing if `task` is now the replacement of one element.
std::optional<int> replace_configuration(Run& run, cib_edit::CibTask& task) {
  const bool is_whole = is_whole_cib(task.xml);
  const bool is_section = !task.scope.empty() && task.scope != "configuration";
  if (is_whole && !is_section && is_older(run, task.xml)) {
    return refused(run, kOld, "Update was older than existing configuration");
  }
  if (const Status complete = cib_edit::require_sections(task.xml, "the given XML", task.scope);
      !complete) {
    return run.print_error(kError, complete.error().context);
  }
  if (is_whole && !is_section) {
    return answer_to(run, run.cib().replace(task.xml));
  }
  if (is_whole) {
    task.xml = section_text(task.xml, task.scope);
  }
  return std::nullopt;
}

/// Only for a file: the status of a cluster is the record of what runs.
int replace_status(Run& run, const std::string& xml) {
  pugi::xml_document given;
  given.load_string(xml.c_str());
  const pugi::xml_node status = given.select_node("/status | /cib/status").node();
  if (!status) {
    return run.print_error(kUsage, "cannot replace the status: the input has no <status> element");
  }
  const auto done = run.cib().change([&status](const Snapshot& /*at*/) {
    CibChange change;
    change.edits.push_back({.kind = cib::Edit::Kind::replace,
                            .path = "/cib/status",
                            .xml = cib_edit::xml_text(status)});
    return change;
  });
  return done ? kOk : answer_to(run, done.error());
}

/// The schema that a <cib> names, if no Pacemaker release has it. Clients fail on such a CIB.
std::string unknown_schema(const std::string& xml) {
  pugi::xml_document given;
  given.load_string(xml.c_str());
  const std::string name = given.child("cib").attribute("validate-with").value();
  const auto is_known = name_pattern("^(none|pacemaker-(next|[0-4][.][0-9]{1,2}))$");
  return (*is_known)(name) ? "" : name;
}

int change(Run& run, CibadminOptions& request) {
  if (request.patch) {
    return answer_to(run, run.cib().patch(request.task.xml));
  }
  request.task.kind = *request.change;
  if (is_dangerous(request.task.kind) && !request.force) {
    run.print_diagnostic(
        "The supplied command is considered dangerous.  To prevent accidental destruction of "
        "the cluster, the --force flag is required in order to proceed.");
    return kUnsafe;
  }
  if (request.task.kind == cib_edit::CibTask::Kind::modify) {
    if (const std::string schema = unknown_schema(request.task.xml); !schema.empty()) {
      return run.print_error(kConfig,
                             "cannot set validate-with: '" + schema +
                                 "' is not a known schema. Use --upgrade to select the newest");
    }
  }
  if (request.task.kind == cib_edit::CibTask::Kind::replace && request.task.scope == "status" &&
      run.cib().is_file()) {
    return replace_status(run, request.task.xml);
  }
  if (request.task.kind == cib_edit::CibTask::Kind::replace) {
    if (const auto end = replace_configuration(run, request.task)) {
      return *end;
    }
  }
  const auto snapshot = run.cib().load();
  if (!snapshot) {
    return run.print_error(snapshot.error());
  }
  if (request.task.kind == cib_edit::CibTask::Kind::create &&
      is_taken(snapshot->cib, request.task.xml)) {
    return refused(run, kExists, "File exists");
  }
  return run.perform(*snapshot, [&request](const Snapshot& at) {
    return cib_edit::change_for(at.cib, request.task);
  });
}

int perform(Run& run, CibadminOptions& request) {
  if (request.empty->was_given()) {
    return show_empty(run, request.empty_for);
  }
  // All of stdin is read before anything is refused: who writes it would end by a signal.
  if (const Status read = read_object(request); !read) {
    return run.print_error(kConfig, "Couldn't parse input: " + read.error().context);
  }
  if (request.digest || request.versioned_digest) {
    return print_digest(run, request);
  }
  if (request.change || request.patch) {
    return change(run, request);
  }
  // With input, the user has forgotten the command that applies it.
  if (!request.query && !request.task.xml.empty()) {
    return run.print_error(
        fail(Errc::invalid_input, "no command specified. Use --help for usage information"));
  }
  const auto snapshot = run.cib().load();
  return snapshot ? show(run, request, snapshot->cib) : run.print_error(snapshot.error());
}

}  // namespace

int cibadmin(int argc, char** argv) {
  Run run("cibadmin");
  CibadminOptions request;
  add_options(run, request);
  run.offer_xml();
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  return run.end(perform(run, request));
}

}  // namespace mainstay::cli::crm
