// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/booth.h"

#include <algorithm>
#include <cctype>
#include <set>
#include <string_view>

#include <pugixml.hpp>

#include "core/base/text.h"
#include "core/cib/value_kind.h"
#include "core/cib_edit/cib_index.h"
#include "core/hosts/cluster.h"
#include "core/hosts/verbs.h"

namespace mainstay::cli {
namespace {

bool consists_of(std::string_view text, std::string_view beside_letters_and_digits) {
  return !text.empty() && std::ranges::all_of(text, [&](char each) {
    return std::isalnum(static_cast<unsigned char>(each)) != 0 ||
           beside_letters_and_digits.contains(each);
  });
}

std::string_view bare(std::string_view text) {
  return trimmed(text, " \t\r\"");
}

struct BoothLine {
  std::string_view text;
  std::string_view name;  ///< empty if there is none
  std::string_view value;
};

std::vector<BoothLine> booth_lines(std::string_view conf) {
  std::vector<BoothLine> lines;
  while (!conf.empty()) {
    const std::string_view text = take_until(conf, '\n');
    std::string_view output = text.substr(0, text.find('#'));
    const std::string_view name = bare(take_until(output, '='));
    lines.push_back({text, name, bare(output)});
  }
  return lines;
}

std::string last_booth_value(std::string_view conf, std::string_view name) {
  std::string_view value;
  for (const BoothLine& line : booth_lines(conf)) {
    value = line.name == name ? line.value : value;
  }
  return std::string(value);
}

/// Of the whole, and not of the ticket above it.
bool is_of_all_tickets(std::string_view name) {
  return cib::is_one_of(name, {"transport", "port", "name", "authfile", kBoothKeyOption,
                               "maxtimeskew", "site", "arbitrator", "site-user", "site-group",
                               "arbitrator-user", "arbitrator-group", "debug", "ticket"});
}

Status check_ticket_option(const std::string& name, const std::string& value, bool force) {
  static const Strings known = {"acquire-after", "attr-prereq", "before-acquire-handler",
                                "expire",        "mode",        "renewal-freq",
                                "retries",       "timeout",     "weights"};
  if (is_of_all_tickets(name) || !consists_of(name, "-_") ||
      (!force && !std::ranges::contains(known, name))) {
    return fail(Errc::invalid_input, "invalid booth ticket option '" + name +
                                         "', allowed options are: " + quoted_list(known));
  }
  if (value.empty() || value.find_first_of("\n\r\"#") != std::string::npos ||
      (name == "mode" && !cib::is_one_of(value, {"automatic", "manual", "AUTOMATIC", "MANUAL"}))) {
    return fail(Errc::invalid_input, "'" + value + "' is not a valid " + name + " value");
  }
  return Done{};
}

}  // namespace

Status check_booth_file(const std::string& name) {
  return consists_of(name, "._-") && !name.starts_with('.') && !name.starts_with('-')
             ? Status(Done{})
             : fail(Errc::invalid_input,
                    "'" + name +
                        "' is not a valid Booth file name. Use letters, digits, '.', '_' and '-', "
                        "and do not begin with '.' or '-'");
}

Result<std::string> new_booth_conf(const std::string& key_path, const Strings& args) {
  std::string conf = "authfile = " + key_path + "\n";
  std::string kind;
  std::set<std::string> peers;
  std::size_t sites = 0;
  for (const std::string& word : args) {
    if (word == "sites" || word == "arbitrators") {
      kind = word.substr(0, word.size() - 1);
    } else if (kind.empty() || !consists_of(word, ".:-_%")) {
      return fail(Errc::invalid_input,
                  "'" + word +
                      "' is not a valid address or does not follow 'sites' or 'arbitrators'. Use: "
                      "sites ADDRESS ADDRESS... [arbitrators ADDRESS...]");
    } else if (!peers.insert(word).second) {
      return fail(Errc::invalid_input, "duplicate address for booth configuration: '" + word + "'");
    } else {
      sites += kind == "site" ? 1 : 0;
      conf += formatted("{} = {}\n", kind, word);
    }
  }
  if (sites < 2) {
    return fail(Errc::invalid_input, "lack of sites for booth configuration (need 2 at least)");
  }
  return peers.size() % 2 == 1
             ? Result<std::string>(conf)
             : fail(Errc::invalid_input,
                    formatted(
                        "odd number of peers is required (entered {} peers). Add an arbitrator",
                        peers.size()));
}

std::string booth_key_path(const std::string& conf) {
  return last_booth_value(conf, "authfile");
}

std::string booth_key_warning(const std::string& conf, bool has_key_option) {
  const std::string value = last_booth_value(conf, kBoothKeyOption);
  if (!has_key_option && !value.empty()) {
    return "the Booth of this host does not support the option 'enable-authfile'. Remove that line "
           "from the configuration on this host";
  }
  if (has_key_option && value.empty() && !booth_key_path(conf).empty()) {
    return "the Booth of this host ignores its key and accepts unauthenticated messages. Add "
           "'enable-authfile = yes' to the configuration on all hosts, then restart Booth";
  }
  return "";
}

std::string with_booth_key_option(const std::string& conf, bool is_enabled) {
  std::string text = is_enabled ? formatted("{} = yes\n", kBoothKeyOption) : "";
  for (const BoothLine& line : booth_lines(conf)) {
    text += line.name == kBoothKeyOption ? "" : formatted("{}\n", line.text);
  }
  return text;
}

Strings booth_tickets(const std::string& conf) {
  Strings tickets;
  for (const BoothLine& line : booth_lines(conf)) {
    if (line.name == "ticket") {
      tickets.emplace_back(line.value);
    }
  }
  return tickets;
}

Result<std::string> with_booth_ticket(const std::string& conf, const Strings& args, bool force) {
  constexpr std::size_t kMaxName = 63;
  const std::string ticket = args.empty() ? "" : args.front();
  if (!consists_of(ticket, "-") || ticket.size() > kMaxName) {
    return fail(Errc::invalid_input, "booth ticket name '" + ticket +
                                         "' is not valid, use up to 63 letters, digits or dashes");
  }
  if (const Strings known = booth_tickets(conf); std::ranges::contains(known, ticket)) {
    return fail(Errc::already_exists, "booth ticket name '" + ticket + "' already exists");
  }
  const auto options = parse_options({args.begin() + 1, args.end()});
  if (!options) {
    return options.error();
  }
  std::string text = formatted("{}{}ticket = \"{}\"\n", conf,
                               conf.empty() || conf.ends_with('\n') ? "" : "\n", ticket);
  for (const auto& [name, value] : *options) {
    if (const Status usable = check_ticket_option(name, value, force); !usable) {
      return usable.error();
    }
    text += formatted("  {} = {}\n", name, value);
  }
  return text;
}

Result<std::string> without_booth_ticket(const std::string& conf, const std::string& ticket) {
  std::string text;
  bool found = false;
  bool inside = false;
  for (const BoothLine& line : booth_lines(conf)) {
    inside = is_of_all_tickets(line.name) ? line.name == "ticket" && line.value == ticket : inside;
    found = found || inside;
    if (!inside || line.name.empty()) {
      text.append(line.text).append("\n");
    }
  }
  return found ? Result<std::string>(text)
               : fail(Errc::not_found, "booth ticket name '" + ticket + "' does not exist");
}

BoothSite find_booth_site(const cib::Document& cib, const std::string& conf_path) {
  const auto is_of_type = [](const pugi::xml_node& node, std::string_view type) {
    return node.attribute("type").value() == type;
  };
  const pugi::xml_node service =
      cib_edit::section(cib, "resources").find_node([&](const pugi::xml_node& node) {
        return is_of_type(node, "booth-site") &&
               cib_edit::parameter_of(cib, node, "config") == conf_path;
      });
  BoothSite site{.service = cib_edit::id_of(service), .address_resource = "", .address = ""};
  const bool is_grouped = service.parent().name() == std::string_view("group");
  const auto members = cib_edit::primitives_of(is_grouped ? service.parent() : pugi::xml_node());
  for (const pugi::xml_node& member : members) {
    if (is_of_type(member, "IPaddr2")) {
      site.address = cib_edit::parameter_of(cib, member, "ip");
      site.address_resource = members.size() == 2 ? cib_edit::id_of(member) : "";
    }
  }
  return site;
}

Procedure send_booth_files(const Strings& hosts, const Options& files) {
  Procedure procedure;
  for (const auto& [name, content] : files) {
    procedure.push_back(send_file(hosts, *cluster_file("booth/" + name, content)));
  }
  return procedure;
}

}  // namespace mainstay::cli
