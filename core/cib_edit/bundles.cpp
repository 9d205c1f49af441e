// SPDX-License-Identifier: Apache-2.0
// The words make parts, each part changes a copy of the bundle's element, and that takes its place.
#include "core/cib_edit/bundles.h"

#include <algorithm>
#include <array>
#include <span>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/number.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/assignments.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/mistakes.h"

namespace mainstay::cib_edit {
namespace {

enum class Value { text, boolean, count, positive, port, port_range, netmask };

struct BundleOption {
  std::string_view name;
  Value value = Value::text;
};

constexpr auto kContainerOptions =
    std::to_array<BundleOption>({{"image"},
                                 {"masters", Value::count},
                                 {"network"},
                                 {"options"},
                                 {"promoted-max", Value::count},
                                 {"replicas", Value::positive},
                                 {"replicas-per-host", Value::positive},
                                 {"run-command"}});
constexpr auto kNetworkOptions = std::to_array<BundleOption>({{"add-host", Value::boolean},
                                                              {"control-port", Value::port},
                                                              {"host-interface"},
                                                              {"host-netmask", Value::netmask},
                                                              {"ip-range-start"}});
constexpr auto kPortMapOptions = std::to_array<BundleOption>(
    {{"id"}, {"internal-port", Value::port}, {"port", Value::port}, {"range", Value::port_range}});
constexpr auto kStorageMapOptions = std::to_array<BundleOption>(
    {{"id"}, {"options"}, {"source-dir"}, {"source-dir-root"}, {"target-dir"}});

constexpr std::array kRuntimes = {"docker", "podman", "rkt"};
constexpr std::array kParts = {"container", "network", "port-map", "storage-map", "meta"};

bool is_number(std::string_view text, int least, int limit) {
  const auto number = parse_number<int>(text);
  return number && *number >= least && *number <= limit;
}

/// Describes the valid values. Null if the value is valid.
const char* wanted_instead(Value kind, const std::string& value) {
  constexpr int kMaxPorts = 65'535;
  constexpr int kMany = 1'000'000;
  const auto unless = [](bool good, const char* wanted) { return good ? nullptr : wanted; };
  switch (kind) {
    case Value::text:
      return nullptr;
    case Value::boolean:
      return unless(cib::fits(cib::ValueKind::boolean, value), "true or false");
    case Value::count:
      return unless(is_number(value, 0, kMany), "a non-negative integer");
    case Value::positive:
      return unless(is_number(value, 1, kMany), "a positive integer");
    case Value::port:
      return unless(is_number(value, 1, kMaxPorts), "a port number (1..65535)");
    case Value::netmask:
      return unless(is_number(value, 1, 32), "a number of bits of the mask (1..32)");
    case Value::port_range: {
      const std::size_t dash = value.find('-');
      return unless(dash != std::string::npos &&
                        is_number(std::string_view(value).substr(0, dash), 1, kMaxPorts) &&
                        is_number(std::string_view(value).substr(dash + 1), 1, kMaxPorts),
                    "port-port");
    }
  }
  return nullptr;
}

struct Part {
  std::string name;
  Strings args;
};

/// Each of the keywords begins one.
Result<std::vector<Part>> parts_of(const Strings& args) {
  std::vector<Part> parts;
  for (auto word = args.begin() + 1; word != args.end(); ++word) {
    if (std::ranges::contains(kParts, *word)) {
      parts.push_back({*word, {}});
    } else if (parts.empty()) {
      return fail(Errc::invalid_input,
                  "'" + *word + "' is not a valid keyword. The bundle ID must be followed by " +
                      "one of " + quoted_list({kParts.begin(), kParts.end()}));
    } else {
      parts.back().args.push_back(*word);
    }
  }
  return parts;
}

pugi::xml_node runtime_of(const pugi::xml_node& bundle) {
  return bundle.find_child([](const pugi::xml_node& child) {
    return std::ranges::contains(kRuntimes, std::string_view(child.name()));
  });
}

class BundleWriter {
 public:
  BundleWriter(const cib::Document& cib, pugi::xml_node bundle, bool force)
      : bundle_(bundle), id_(id_of(bundle)), ids_(cib), force_(force) {}

  /// `changes`: maps are added and removed by a word of their own.
  Status write(const std::vector<Part>& parts, bool changes) {
    for (const Part& part : parts) {  // A generated ID must not be one that a later map specifies.
      for (const std::string& word : part.args) {
        if (word.starts_with("id=")) {
          ids_.next(word.substr(3));
        }
      }
    }
    for (const Part& part : parts) {
      if (Status written = write(part, changes); !written) {
        return written;
      }
    }
    const pugi::xml_node runtime = runtime_of(bundle_);
    if (*runtime.attribute("image").value() == '\0') {
      errors_.emplace_back("required container option 'image' is missing");
    }
    if (runtime.attribute("masters") && runtime.attribute("promoted-max")) {
      errors_.emplace_back(
          "Only one of container options 'masters' and 'promoted-max' can be used");
    }
    return errors_.empty() ? Status(Done{}) : fail(Errc::invalid_input, join(errors_, "\nError: "));
  }

  Strings warnings() && { return std::move(warnings_); }

 private:
  Status write(const Part& part, bool changes) {
    const bool is_map = part.name == "port-map" || part.name == "storage-map";
    if (is_map && changes) {
      return change_maps(part);
    }
    Strings args = part.args;
    if (part.name == "container" && !args.empty() && !args[0].contains('=')) {
      args.erase(args.begin());  // the type
    }
    const auto options = parse_options(args);
    if (!options) {
      return options.error();
    }
    if (is_map) {
      add_map(part.name, *options);
    } else if (part.name == "container") {
      set(runtime_of(bundle_), part.name, kContainerOptions, *options);
    } else if (part.name == "network") {
      set(child("network"), part.name, kNetworkOptions, *options);
    } else {
      set_meta(*options);
    }
    return Done{};
  }

  Status change_maps(const Part& part) {
    const Strings rest(part.args.begin() + (part.args.empty() ? 0 : 1), part.args.end());
    const std::string what = part.args.empty() ? "" : part.args[0];
    if (what == "add") {
      const auto options = parse_options(rest);
      if (options) {
        add_map(part.name, *options);
      }
      return options ? Status(Done{}) : options.error();
    }
    if (what != "remove" && what != "delete") {
      return fail(
          Errc::invalid_input,
          formatted(
              "'{0}' requires 'add' or 'remove'. Use '{0} add NAME=VALUE…' or '{0} remove ID…'",
              part.name));
    }
    for (const std::string& id : rest) {
      pugi::xml_node maps = bundle_.child(part.name == "port-map" ? "network" : "storage");
      if (!maps.remove_child(maps.find_child_by_attribute("id", id.c_str()))) {
        errors_.push_back(formatted("{} '{}' does not exist", part.name, id));
      }
    }
    return Done{};
  }

  void add_map(const std::string& part, Options options) {
    const bool port = part == "port-map";
    const auto has = [&](const char* name) {
      return options.contains(name) && !options.at(name).empty();
    };
    const std::pair either =
        port ? std::pair("port", "range") : std::pair("source-dir", "source-dir-root");
    if (has(either.first) == has(either.second)) {
      errors_.push_back(formatted("exactly one of {} options '{}', '{}' has to be specified", part,
                                  either.first, either.second));
    }
    if (!port && !has("target-dir")) {
      errors_.emplace_back("required storage-map option 'target-dir' is missing");
    }
    if (!has("id")) {
      const std::string suffix = !port ? "" : "-" + options[has("port") ? "port" : "range"];
      options["id"] = ids_.next(as_id(id_ + "-" + part + suffix));
    }
    pugi::xml_node map =
        child(port ? "network" : "storage").append_child(port ? "port-mapping" : "storage-mapping");
    port ? set(map, part, kPortMapOptions, options) : set(map, part, kStorageMapOptions, options);
  }

  /// In front of what runs in the bundle, as the schema has it.
  pugi::xml_node child(const char* name) {
    if (const pugi::xml_node known = bundle_.child(name)) {
      return known;
    }
    const pugi::xml_node behind = std::string_view(name) == "network" && bundle_.child("storage")
                                      ? bundle_.child("storage")
                                      : bundle_.child("primitive");
    return behind ? bundle_.insert_child_before(name, behind) : bundle_.append_child(name);
  }

  void set(pugi::xml_node element, const std::string& part, std::span<const BundleOption> known,
           const Options& options) {
    for (const auto& each_option : options) {
      const std::string& name = each_option.first;
      const std::string& value = each_option.second;
      const auto option = std::find_if(known.begin(), known.end(),
                                       [&](const BundleOption& each) { return each.name == name; });
      if (option == known.end() && !value.empty()) {
        Strings names;
        for (const BundleOption& each : known) {
          names.emplace_back(each.name);
        }
        (force_ ? warnings_ : errors_)
            .push_back(unknown_option_text(part + " option", name, names));
      }
      const char* const wanted =
          option == known.end() || value.empty() ? nullptr : wanted_instead(option->value, value);
      if (wanted != nullptr) {
        errors_.push_back(formatted("'{}' is not a valid {} value, use {}", value, name, wanted));
      }
      element.remove_attribute(name.c_str());
      if (!value.empty()) {
        element.append_attribute(name.c_str()) = value.c_str();
      }
    }
  }

  void set_meta(const Options& options) {
    pugi::xml_node set = bundle_.child("meta_attributes");
    for (const auto& [name, value] : options) {
      set.remove_child(set.find_child_by_attribute("nvpair", "name", name.c_str()));
      if (value.empty()) {
        continue;
      }
      if (!set) {
        set = bundle_.prepend_child("meta_attributes");
        set.append_attribute("id") = ids_.next(id_ + "-meta_attributes").c_str();
      }
      pugi::xml_node pair = set.append_child("nvpair");
      pair.append_attribute("id") = ids_.next(id_of(set) + "-" + as_id(name)).c_str();
      pair.append_attribute("name") = name.c_str();
      pair.append_attribute("value") = value.c_str();
    }
  }

  pugi::xml_node bundle_;
  std::string id_;
  FreshIds ids_;
  bool force_;
  Strings errors_;
  Strings warnings_;
};

Result<pugi::xml_node> bundle_in(const cib::Document& cib, const Strings& args) {
  if (args.empty()) {
    return fail(Errc::invalid_input, "a bundle ID is required");
  }
  const pugi::xml_node bundle = find_resource(cib, args[0]);
  if (!bundle || std::string_view(bundle.name()) != "bundle") {
    return fail(Errc::not_found, "bundle '" + args[0] + "' does not exist");
  }
  return bundle;
}

/// The change that writes the parts into `bundle`, a copy, which then is `edit`'s XML.
Result<CibChange> write_parts(const cib::Document& cib, pugi::xml_node bundle,
                              std::vector<Part> parts, bool changes, bool disabled, bool force,
                              cib::Edit edit) {
  const bool has_meta =
      std::ranges::any_of(parts, [](const Part& part) { return part.name == "meta"; });
  if (disabled) {
    parts.push_back({"meta", {"target-role=Stopped"}});
  }
  BundleWriter writer(cib, bundle, force);
  if (const Status written = writer.write(parts, changes); !written) {
    return written.error();
  }
  if (has_meta && edit.kind == cib::Edit::Kind::create) {
    bundle.append_move(bundle.child("meta_attributes"));
  }
  CibChange change;
  change.warnings = std::move(writer).warnings();
  for (const Part& part : parts) {
    if (const auto values = parse_options(part.args); values && part.name == "meta" && changes) {
      require_values(change, bundle, "meta_attributes", *values);
    }
  }
  edit.xml = xml_text(bundle);
  change.edits.push_back(std::move(edit));
  return change;
}

}  // namespace

Result<CibChange> create_bundle(const cib::Document& cib, const Strings& args, bool disabled,
                                bool force) {
  if (args.empty()) {
    return fail(Errc::invalid_input, "an ID for the new bundle is required");
  }
  if (const Status usable = check_id(args[0], "bundle name"); !usable) {
    return usable.error();
  }
  if (find_by_id(cib, args[0])) {
    return fail(Errc::already_exists, "'" + args[0] + "' already exists");
  }
  const auto parts = parts_of(args);
  if (!parts) {
    return parts.error();
  }
  std::string runtime = "docker";
  for (const Part& part : *parts) {
    if (part.name == "container" && !part.args.empty() && !part.args[0].contains('=')) {
      runtime = part.args[0];
    }
  }
  if (!std::ranges::contains(kRuntimes, runtime)) {
    return fail(Errc::invalid_input,
                formatted("'{}' is not a valid container type value, use {}", runtime,
                          quoted_list({kRuntimes.begin(), kRuntimes.end()})));
  }
  pugi::xml_document scratch;
  pugi::xml_node bundle = scratch.append_child("bundle");
  bundle.append_attribute("id") = args[0].c_str();
  bundle.append_child(runtime.c_str());
  return write_parts(cib, bundle, *parts, false, disabled, force,
                     {.path = "/cib/configuration/resources"});
}

Result<CibChange> update_bundle(const cib::Document& cib, const Strings& args, bool force) {
  const auto bundle = bundle_in(cib, args);
  const auto parts = bundle ? parts_of(args) : bundle.error();
  if (!parts) {
    return parts.error();
  }
  pugi::xml_document scratch;
  return write_parts(cib, scratch.append_copy(*bundle), *parts, true, false, force,
                     {.kind = cib::Edit::Kind::replace, .path = path_of(*bundle)});
}

Result<CibChange> reset_bundle(const cib::Document& cib, const Strings& args, bool disabled,
                               bool force) {
  const auto bundle = bundle_in(cib, args);
  const auto parts = bundle ? parts_of(args) : bundle.error();
  if (!parts) {
    return parts.error();
  }
  pugi::xml_document scratch;
  pugi::xml_node fresh = scratch.append_copy(*bundle);
  runtime_of(fresh).remove_attributes();
  for (const char* part : {"meta_attributes", "network", "storage"}) {
    fresh.remove_child(part);
  }
  return write_parts(cib, fresh, *parts, false, disabled, force,
                     {.kind = cib::Edit::Kind::replace, .path = path_of(*bundle)});
}

}  // namespace mainstay::cib_edit
