// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/resource_commands.h"

#include <algorithm>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"
#include "core/cib_edit/operations.h"
#include "core/report/config/typed_words.h"

namespace mainstay::report {
namespace {

std::string operation_words(PairPrinter& printer, const pugi::xml_node& op) {
  const std::string name = op.attribute("name").value();
  Pairs all;
  for (const pugi::xml_attribute attribute : op.attributes()) {
    all.emplace_back(attribute.name(), attribute.value());
  }
  all.append_range(printer.pairs(op, "meta_attributes"));
  all.append_range(printer.pairs(op, "instance_attributes"));
  Pairs accepted;
  for (const auto& [option, value] : all) {
    if (option == "name" || std::ranges::contains(accepted, option, &Pairs::value_type::first)) {
      continue;
    }
    if (cib_edit::operation_errors({name, {{option, value}}}).empty()) {
      accepted.emplace_back(option, value);
    } else {
      printer.omit(formatted("an option of operation {}", cib_edit::id_of(op)), option);
    }
  }
  return typed_part("  " + typed(name), typed_pairs(accepted));
}

std::string operations_of(PairPrinter& printer, const pugi::xml_node& primitive) {
  std::string text;
  for (const pugi::xml_node op :
       printer.references().resolve(primitive.child("operations")).children("op")) {
    text += operation_words(printer, op);
  }
  return typed_part("op", text);
}

std::string parameters_of(PairPrinter& printer, const pugi::xml_node& primitive) {
  Pairs parameters = printer.pairs(primitive, "instance_attributes");
  std::erase_if(parameters, [&](const auto& each) {
    if (each.second.empty()) {
      printer.omit(formatted("an empty parameter of resource {}", cib_edit::id_of(primitive)),
                   each.first);
    }
    return each.second.empty();
  });
  return typed_part("", typed_pairs(parameters));
}

std::string commands_for(PairPrinter& printer, const pugi::xml_node& resource);

std::string bundle_commands(PairPrinter& printer, const pugi::xml_node& bundle) {
  std::string text = "mainstay resource bundle create " + typed(cib_edit::id_of(bundle));
  for (const pugi::xml_node part : bundle.children()) {
    const std::string_view kind = part.name();
    if (kind == "network") {
      text += typed_part("network", typed_attributes(part));
      for (const pugi::xml_node port : part.children("port-mapping")) {
        text += typed_part("port-map", typed_attributes(port));
      }
    } else if (kind == "storage") {
      for (const pugi::xml_node place : part.children("storage-mapping")) {
        text += typed_part("storage-map", typed_attributes(place));
      }
    } else if (kind != "primitive" && !kind.ends_with("_attributes")) {
      text += typed_part("container " + std::string(kind), typed_attributes(part));
    }
  }
  text += typed_part("meta", printer.words(bundle, "meta_attributes")) + "\n";
  const pugi::xml_node inside = bundle.child("primitive");
  return inside ? text + commands_for(printer, inside) : text;
}

std::string primitive_commands(PairPrinter& printer, const pugi::xml_node& stored) {
  pugi::xml_document scratch;
  const pugi::xml_node primitive =
      cib::merge_template(stored, printer.references(), scratch.root());
  const std::string id = typed(cib_edit::id_of(primitive));
  const std::string kind = primitive.attribute("class").value();
  const std::string provider = primitive.attribute("provider").value();
  const std::string type = primitive.attribute("type").value();
  const bool is_device = kind == "stonith";
  const std::string agent =
      is_device ? type : formatted("{}:{}{}", kind, provider.empty() ? "" : provider + ":", type);
  const pugi::xml_node around = stored.parent();
  const std::string bundle =
      std::string_view(around.name()) == "bundle" ? " " + typed(cib_edit::id_of(around)) : "";
  const std::string capacity = printer.words(primitive, "utilization");
  return formatted(
      "mainstay {} create --no-default-ops --force {} {}{}{}{}{}\n{}",
      is_device ? "stonith" : "resource", id, typed(agent), parameters_of(printer, primitive),
      operations_of(printer, primitive),
      typed_part("meta", printer.words(primitive, "meta_attributes")), typed_part("bundle", bundle),
      capacity.empty() ? "" : formatted("mainstay resource utilization {}{}\n", id, capacity));
}

std::string creating_commands(PairPrinter& printer, const pugi::xml_node& resource) {
  const std::string_view kind = resource.name();
  if (kind == "primitive" || kind == "bundle") {
    return kind == "bundle" ? bundle_commands(printer, resource)
                            : primitive_commands(printer, resource);
  }
  const std::string id = typed(cib_edit::id_of(resource));
  std::string text;
  std::string members;
  for (const pugi::xml_node child : resource.children()) {
    if (cib_edit::is_resource(child)) {
      text += commands_for(printer, child);
      members += " " + typed(cib_edit::id_of(child));
    }
  }
  const std::string meta = printer.words(resource, "meta_attributes");
  if (kind == "group") {
    return formatted(
        "{}mainstay resource group add {}{}\n{}", text, id, members,
        meta.empty() ? "" : formatted("mainstay resource meta --force {}{}\n", id, meta));
  }
  return formatted("{}mainstay resource {}{} {}{}\n", text,
                   kind == "master" ? "promotable --force" : "clone --force", members, id,
                   typed_part("meta", meta));
}

std::string commands_for(PairPrinter& printer, const pugi::xml_node& resource) {
  for (const char* tag : {"instance_attributes", "utilization"}) {
    if (resource.name() != std::string_view("primitive") && resource.child(tag).first_child()) {
      printer.omit(formatted("a part of {} {}", resource.name(), cib_edit::id_of(resource)), tag);
    }
  }
  const std::string description = resource.attribute("description").value();
  return creating_commands(printer, resource) +
         (description.empty() ? ""
                              : formatted("mainstay cib element description -- {} {}\n",
                                          typed(cib_edit::id_of(resource)), typed(description)));
}

}  // namespace

Result<std::string> resource_commands_text(const cib::Document& cib, const Strings& ids) {
  PairPrinter printer(cib);
  std::string text;
  for (const std::string& id : ids) {
    const pugi::xml_node found = cib_edit::find_resource(cib, id);
    if (!found) {
      return fail(Errc::not_found, "Unable to find resource '" + id + "'");
    }
    text += commands_for(printer, found);
  }
  if (ids.empty()) {
    for (const pugi::xml_node element : cib_edit::section(cib, "resources").children()) {
      text += cib_edit::is_resource(element) && !cib_edit::is_device(element)
                  ? commands_for(printer, element)
                  : "";
    }
  }
  return printer.with_omissions(text);
}

}  // namespace mainstay::report
