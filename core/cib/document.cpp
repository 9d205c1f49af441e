// SPDX-License-Identifier: Apache-2.0
#include "core/cib/document.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdlib>
#include <iterator>
#include <set>

#include "core/base/check.h"
#include "core/base/format.h"
#include "core/base/text.h"
#include "core/cib/attribute_sets.h"
#include "core/cib/digest.h"
#include "core/cib/parse.h"
#include "core/cib/print.h"
#include "core/cib/tree.h"

namespace mainstay::cib {
namespace {

/// Larger counters are refused: they could not be counted on.
constexpr std::uint64_t kMaxCounter = 1ULL << 52U;

constexpr std::array<const char*, 3> kCounters = {"admin_epoch", "epoch", "num_updates"};
constexpr std::array<const char*, 4> kSections = {"crm_config", "nodes", "resources",
                                                  "constraints"};

std::uint64_t counter_of(const pugi::xml_node& cib, const char* name) {
  const std::string_view text = value_of(cib, name);
  std::uint64_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

bool is_counter(std::string_view text) {
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  return error == std::errc() && end == text.data() + text.size() && value <= kMaxCounter;
}

bool is_volatile(std::string_view attribute) {
  return attribute == "have-quorum" || attribute == "dc-uuid";
}

pugi::xml_node append_without_children(pugi::xml_node parent, const pugi::xml_node& element) {
  pugi::xml_node copy = parent.append_child(element.name());
  for (const pugi::xml_attribute& attribute : element.attributes()) {
    copy.append_copy(attribute);
  }
  return copy;
}

/// Appends to `outline` the elements of `whole` that an id-ref in it names. The walk also reaches
/// those copies.
void add_referenced(pugi::xml_node outline, const pugi::xml_node& whole) {
  const ReferenceIndex ids(whole);
  std::set<pugi::xml_node> added;
  for (pugi::xml_node part = outline.first_child(); part; part = part.next_sibling()) {
    part.find_node([&](const pugi::xml_node& each) {
      if (const pugi::xml_node target = ids.resolve(each);
          target != each && added.insert(target).second) {
        outline.append_child("referenced").append_copy(target);
      }
      return false;
    });
  }
}

std::shared_ptr<const Document::Tree> make_outline(const Document::Tree& whole) {
  auto outline = std::make_shared<Document::Tree>();
  pugi::xml_node cib = append_without_children(outline->xml.root(), whole.cib());
  pugi::xml_node configuration = cib.append_child("configuration");
  for (const char* section : {"crm_config", "nodes"}) {
    configuration.append_copy(whole.configuration().child(section));
  }
  add_referenced(configuration, whole.configuration());
  const pugi::xml_node status = cib.append_child("status");
  for (const pugi::xml_node& state : whole.status().children("node_state")) {
    append_without_children(status, state).append_copy(state.child("transient_attributes"));
  }
  return outline;
}

}  // namespace

std::string Version::text() const {
  return formatted("{}.{}.{}", admin_epoch, epoch, num_updates);
}

int Document::Tree::line_of(const pugi::xml_node& node) const {
  const auto offset = node.offset_debug();
  return marks && offset >= 0 ? static_cast<int>(marks->line_of(static_cast<std::size_t>(offset)))
                              : 0;
}

Document::Tree& TreeAccess::of(Document& document) {
  return document.tree();
}
const Document::Tree& TreeAccess::of(const Document& document) {
  return document.tree();
}
const Document::Tree& TreeAccess::outline_of(const Document& document) {
  return document.is_at_rest() ? *document.outline_ : *document.tree_;
}

Document TreeAccess::resting_copy(const Document& document) {
  Document copy;
  copy.resting_ = document.compact_text();
  copy.outline_ = document.is_at_rest() ? document.outline_ : make_outline(*document.tree_);
  copy.tree_.reset();
  copy.time_ = document.time_;
  return copy;
}

void set_attribute(pugi::xml_node node, const char* name, std::string value) {
  AttributeWriter(node).set(name, std::move(value));
}

void AttributeWriter::set(const char* name, std::string value) {
  pugi::xml_attribute attribute = node_.attribute(name, next_);
  if (!attribute) {
    attribute = node_.append_attribute(name);
  }
  attribute.set_value(storable(std::move(value)).c_str());
}

pugi::xml_node child_with(const pugi::xml_node& parent, const char* name, const char* attribute,
                          std::string_view value) {
  for (pugi::xml_node child = parent.child(name); child; child = child.next_sibling(name)) {
    if (value_of(child, attribute) == value) {
      return child;
    }
  }
  return {};
}

pugi::xml_node child_or_new(pugi::xml_node parent, const char* name) {
  const pugi::xml_node child = parent.child(name);
  return child ? child : parent.append_child(name);
}

void ensure_sections(pugi::xml_node cib) {
  pugi::xml_node configuration = cib.child("configuration");
  if (!configuration) {
    configuration = cib.prepend_child("configuration");
  }
  for (const char* section : kSections) {
    child_or_new(configuration, section);
  }
  child_or_new(cib, "status");
}

Document::Document() : tree_(std::make_unique<Tree>()) {
  pugi::xml_node cib = tree_->xml.append_child("cib");
  // Pacemaker refuses a higher feature set than its own, and this is that of Debian 12.
  mainstay::cib::set_attribute(cib, "crm_feature_set", "3.16.1");
  mainstay::cib::set_attribute(cib, "validate-with", "pacemaker-3.9");
  for (const char* counter : {"epoch", "num_updates", "admin_epoch"}) {
    mainstay::cib::set_attribute(cib, counter, "0");
  }
  ensure_sections(cib);
}

Document::Document(const Document& other)
    : resting_(other.resting_),
      outline_(other.outline_),
      time_(other.time_),
      settings_(other.settings_) {
  if (!other.is_at_rest()) {
    tree_ = std::make_unique<Tree>();
    tree_->xml.reset(other.tree_->xml);
  }
}

Document::Document(Document&&) noexcept = default;

Document& Document::operator=(const Document& other) {
  if (this != &other) {
    *this = Document(other);
  }
  return *this;
}

Document& Document::operator=(Document&&) noexcept = default;
Document::~Document() = default;

Result<Document> Document::parse(std::string xml, const std::string& source) {
  xml.erase(0, xml.size() - without_byte_order_mark(xml).size());
  Document document;
  Tree& tree = document.tree();
  tree.laid_out = std::move(xml);
  auto marks = parse_xml(tree.xml, tree.laid_out, source);
  if (!marks) {
    return marks.error();
  }
  const pugi::xml_node cib = tree.cib();
  const auto error = [&](const std::string& message) {
    return error_at(tree.laid_out, *marks, marks->tags.front(), source, message);
  };
  if (std::string_view(cib.name()) != "cib") {
    return error(formatted("the root element is <{}>, but a CIB requires <cib>", cib.name()));
  }
  for (const char* counter : kCounters) {
    if (cib.attribute(counter) && !is_counter(value_of(cib, counter))) {
      return error(formatted(
          "{}=\"{}\" is not a valid version number. Use a non-negative integer below 2^52", counter,
          value_of(cib, counter)));
    }
  }
  tree.marks = std::move(*marks);
  ensure_sections(cib);
  return document;
}

Version Document::version() const {
  const pugi::xml_node cib = TreeAccess::outline_of(*this).cib();
  return {counter_of(cib, "admin_epoch"), counter_of(cib, "epoch"), counter_of(cib, "num_updates")};
}

void Document::set_version(const Version& version) {
  const pugi::xml_node cib = tree().cib();
  mainstay::cib::set_attribute(cib, "epoch", std::to_string(version.epoch));
  mainstay::cib::set_attribute(cib, "num_updates", std::to_string(version.num_updates));
  mainstay::cib::set_attribute(cib, "admin_epoch", std::to_string(version.admin_epoch));
}

std::string Document::attribute(const std::string& name) const {
  return TreeAccess::outline_of(*this).cib().attribute(name.c_str()).value();
}

void Document::set_attribute(const std::string& name, const std::string& value) {
  if (name == "validate-with") {
    settings_.reset();
  }
  mainstay::cib::set_attribute(tree().cib(), name.c_str(), value);
}

std::string Document::text() const {
  std::string out;
  print(out, tree().cib(), 0);
  return out;
}

std::string Document::compact_text() const {
  if (is_at_rest()) {
    return resting_;
  }
  std::string out;
  out.reserve(std::max(tree_->text_size, tree_->laid_out.size()) / 8 * 9);
  print(out, tree().cib(), -1);
  tree_->text_size = out.size();
  return out;
}

std::string Document::configuration_text() const {
  // What changes without an epoch (num_updates, quorum, DC) stays out, so that the same epoch is
  // stored as the same bytes.
  pugi::xml_document head;
  pugi::xml_node stored = head.append_child("cib");
  for (const pugi::xml_attribute& attribute : tree().cib().attributes()) {
    if (!is_volatile(attribute.name())) {
      stored.append_copy(attribute);
    }
  }
  mainstay::cib::set_attribute(stored, "num_updates", "0");
  std::string out = "<cib";
  print_attributes(out, stored);
  out += ">\n";
  for (const pugi::xml_node& child : tree().cib().children()) {
    if (std::string_view(child.name()) != "status") {
      print(out, child, 1);
    }
  }
  return out + "  <status/>\n</cib>\n";
}

std::string Document::digest() const {
  return md5_hex(configuration_text());
}

pugi::xml_node Document::root() const {
  return tree().cib();
}

pugi::xml_node Document::mutable_root() {
  settings_.reset();
  tree().forget_indexes();
  tree().forget_lines();
  return tree().cib();
}

void Document::count_status_update() {
  tree().forget_lines();
  const pugi::xml_node cib = tree().cib();
  mainstay::cib::set_attribute(cib, "num_updates",
                               std::to_string(counter_of(cib, "num_updates") + 1));
}

void Document::rest() {
  if (!is_at_rest()) {
    resting_ = compact_text();
    resting_.shrink_to_fit();
    outline_ = make_outline(*tree_);
    tree_.reset();
  }
}

Document::Tree& Document::tree() const {
  if (is_at_rest()) {
    auto built = std::make_unique<Tree>();
    built->laid_out = std::move(resting_);
    resting_.clear();
    const pugi::xml_parse_result parsed = built->xml.load_buffer_inplace(
        built->laid_out.data(), built->laid_out.size(), kParseFlags, pugi::encoding_utf8);
    MAINSTAY_CHECK(parsed);  // what print.h writes reads back
    tree_ = std::move(built);
  }
  return *tree_;
}

}  // namespace mainstay::cib
