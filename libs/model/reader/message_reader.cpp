#include "model/reader/message_reader.hpp"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <string>
#include <vector>

#include "api/meseta/scenario.pb.h"
#include "engine/resources/text_cursor.hpp"
#include "model/reader/scalar_reader.hpp"
#include "text/known_names.hpp"

namespace meseta {

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

constexpr std::size_t kItemsMax = 10'000;

// Returns the field's name as a string. Since protobuf 30, name() returns a string_view.
std::string key_of(const FieldDescriptor& field) { return std::string(field.name()); }

std::vector<std::string> keys_of(const Descriptor& type) {
  std::vector<std::string> keys;
  keys.reserve(static_cast<std::size_t>(type.field_count()));
  for (int i = 0; i < type.field_count(); ++i) keys.push_back(key_of(*type.field(i)));
  return keys;
}

std::string joined(const std::vector<std::string>& keys) {
  std::string text;
  for (const std::string& key : keys) text += (text.empty() ? "" : ", ") + key;
  return text;
}

// Returns the key that the user probably meant by the unknown `key`, or an empty string if there is
// no suggestion. For example, it returns `policy.masters` for a top-level `masters`, and
// `instances` for `replicas`.
std::string suggested_key(const Descriptor& type, const std::string& key) {
  for (int i = 0; i < type.field_count(); ++i) {
    const FieldDescriptor& part = *type.field(i);
    const auto& others = rule_of(part).elsewhere();
    if (std::find(others.begin(), others.end(), key) != others.end()) return key_of(part);
    if (part.message_type() == nullptr || part.is_repeated()) continue;
    if (part.message_type()->FindFieldByName(key) != nullptr) return key_of(part) + "." + key;
  }
  return {};
}

class MessageReader {
 public:
  MessageReader(Places& places, Findings& findings) : places_(places), findings_(findings) {}

  // Fills `message` from `node`. Error messages call the message `name`.
  void read(const YamlNode& node, Message& message, const std::string& name) {
    places_.set(message, node.place);
    const Descriptor& type = *message.GetDescriptor();
    const std::string& scalar = type.options().GetExtension(scenario::scalar);
    if (node.kind == YamlNode::Kind::Scalar && !scalar.empty()) {
      const FieldDescriptor& field = *type.FindFieldByName(scalar);
      places_.set(message, scalar, node.place);
      read_scalar(node, message, field, name, findings_);
      apply_defaults(nullptr, message, name);
      return;
    }
    if (node.kind != YamlNode::Kind::Map) {
      findings_.refuse(node.place, name + " is " + describe(node) +
                                       "; expected a map with keys such as " +
                                       joined(keys_of(type)));
      return;
    }
    for (const YamlEntry& entry : node.entries) {
      const FieldDescriptor* const field = type.FindFieldByName(entry.key);
      if (field == nullptr) {
        return refuse_key(entry, type, name);
      }
      read_field(entry.value, message, *field);
      if (findings_.any()) return;
    }
    apply_defaults(&node, message, name);
  }

 private:
  void refuse_key(const YamlEntry& entry, const Descriptor& type, const std::string& name) {
    const std::string elsewhere = suggested_key(type, entry.key);
    findings_.refuse(entry.place,
                     "unknown key " + quote_input(entry.key) + " in " + name +
                         (elsewhere.empty() ? known_names(entry.key, keys_of(type), "no key")
                                            : "; expected the key " + elsewhere));
  }

  void read_field(const YamlNode& node, Message& message, const FieldDescriptor& field) {
    places_.set(message, key_of(field), node.place);
    if (node.kind == YamlNode::Kind::Null) {
      read_empty_value(node, message, field);
    } else if (!node.text.empty() && node.text == rule_of(field).word()) {
      places_.set(message, key_of(field) + ": " + node.text, node.place);
    } else if (rule_of(field).keyed()) {
      read_keyed(node, message, field);
    } else if (field.is_repeated()) {
      read_list(node, message, field);
    } else if (field.message_type() != nullptr) {
      read(node, *message.GetReflection()->MutableMessage(&message, &field), key_of(field));
    } else {
      read_scalar(node, message, field, key_of(field), findings_);
    }
  }

  // Handles a key that has no value. A list or a map then counts as empty, because the user may
  // have commented out all of its content.
  void read_empty_value(const YamlNode& node, Message& message, const FieldDescriptor& field) {
    const bool list = field.is_repeated();
    const bool map = field.message_type() != nullptr || rule_of(field).form() == scenario::JSON;
    if (rule_of(field).empty_differs()) {
      findings_.refuse(node.place, key_of(field) +
                                       " has no value; expected [] for an empty list, or " +
                                       "no key '" + key_of(field) + "' for the default");
    } else if (!list && !map) {
      findings_.refuse(node.place, key_of(field) + " has no value; expected " + expected(field));
    } else if (!list) {
      YamlNode empty = node;
      empty.kind = YamlNode::Kind::Map;
      read_field(empty, message, field);
    }
  }

  void read_list(const YamlNode& node, Message& message, const FieldDescriptor& field) {
    if (node.kind != YamlNode::Kind::List) {
      const bool item = node.kind == YamlNode::Kind::Scalar && field.message_type() == nullptr;
      findings_.refuse(node.place, key_of(field) + " is " + describe(node) + "; expected a list" +
                                       (item ? ", even for a single item: [...]" : ""));
      return;
    }
    const std::size_t wanted = rule_of(field).items_max();
    const std::size_t items_max = wanted == 0 ? kItemsMax : wanted;
    if (node.items.size() > items_max) {
      findings_.refuse(node.place, key_of(field) + " has " + std::to_string(node.items.size()) +
                                       " items; expected at most " + std::to_string(items_max));
      return;
    }
    for (std::size_t i = 0; i < node.items.size() && !findings_.any(); ++i) {
      const YamlNode& item = node.items[i];
      const std::string name = key_of(field) + "[" + std::to_string(i) + "]";
      places_.set_item(message, field.name(), static_cast<int>(i), item.place);
      if (field.message_type() != nullptr) {
        read(item, *message.GetReflection()->AddMessage(&message, &field), name);
      } else {
        read_scalar(item, message, field, name, findings_);
      }
    }
  }

  // Reads a repeated field that is written as a YAML map. Each entry becomes one item, whose first
  // field is the entry's key and whose second field is its value.
  void read_keyed(const YamlNode& node, Message& message, const FieldDescriptor& field) {
    const std::size_t items_max = rule_of(field).items_max();
    if (node.kind != YamlNode::Kind::Map || node.entries.size() > items_max) {
      findings_.refuse(node.place, key_of(field) + " is " + describe(node) +
                                       "; expected a map such as {NAME: value}, with at most " +
                                       std::to_string(items_max) + " keys");
      return;
    }
    const Descriptor& type = *field.message_type();
    for (const YamlEntry& entry : node.entries) {
      Message& item = *message.GetReflection()->AddMessage(&message, &field);
      places_.set(item, entry.place);
      item.GetReflection()->SetString(&item, type.field(0), entry.key);
      read_scalar(entry.value, item, *type.field(1), quote_input(entry.key), findings_);
    }
  }

  // Sets the defaults of the fields that the file does not set, and reports missing required
  // fields. `node` is the message's YAML map, or null if the message was written as a scalar.
  void apply_defaults(const YamlNode* node, Message& message, const std::string& name) {
    const Descriptor& type = *message.GetDescriptor();
    for (int i = 0; i < type.field_count() && !findings_.any(); ++i) {
      const FieldDescriptor& field = *type.field(i);
      if (places_.given(message, field.name())) continue;
      const scenario::Rule& rule = rule_of(field);
      if (rule.required()) {
        const TextPlace place = node != nullptr ? node->place : places_.of(message);
        findings_.refuse(place, name + " has no key '" + key_of(field) + "'; expected " +
                                    key_of(field) + ": " + expected(field));
      } else if (!rule.preset().empty()) {
        YamlNode preset;
        preset.kind = YamlNode::Kind::Scalar;
        preset.place = places_.of(message);
        preset.text = rule.preset();
        read_scalar(preset, message, field, key_of(field), findings_);
      }
    }
  }

  Places& places_;
  Findings& findings_;
};

}  // namespace

TextPlace Places::of(const Message& message) const {
  const auto found = places_.find({&message, {}, -1});
  return found == places_.end() ? TextPlace{} : found->second;
}

TextPlace Places::of(const Message& message, std::string_view field) const {
  return of_item(message, field, -1);
}

TextPlace Places::of_item(const Message& message, std::string_view field, int index) const {
  const auto found = places_.find({&message, std::string(field), index});
  return found == places_.end() ? of(message) : found->second;
}

bool Places::given(const Message& message, std::string_view field) const {
  return places_.contains({&message, std::string(field), -1});
}

void Places::set(const Message& message, TextPlace place) { places_[{&message, {}, -1}] = place; }

void Places::set(const Message& message, std::string_view field, TextPlace place) {
  set_item(message, field, -1, place);
}

void Places::set_item(const Message& message, std::string_view field, int index, TextPlace place) {
  places_[{&message, std::string(field), index}] = place;
}

void read_message(const YamlNode& root, Message& message, Places& places, Findings& findings) {
  read_part(root, "the scenario", message, places, findings);
}

void read_part(const YamlNode& node, const std::string& name, Message& message, Places& places,
               Findings& findings) {
  MessageReader(places, findings).read(node, message, name);
}

}  // namespace meseta
