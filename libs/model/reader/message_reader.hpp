// read_message() makes the protobuf messages of a scenario from its YAML tree. It follows the rules
// in scenario.proto: type, form, bounds and default of each field. It knows no field by name.
//
// The builders then check what the schema cannot express. They ask Places where a value was given.
#pragma once

#include <google/protobuf/message.h>

#include <compare>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>

#include "text/place.hpp"
#include "text/yaml.hpp"

namespace meseta {

// Places has the line and column of each message and field. It identifies messages by their
// address, so they must not move after they were read.
class Places {
 public:
  using Message = google::protobuf::Message;

  // Place of the message.
  [[nodiscard]] TextPlace of(const Message& message) const;
  // Place of a field's value, or of the message if the field was not given.
  [[nodiscard]] TextPlace of(const Message& message, std::string_view field) const;
  // Place of an item of a repeated field.
  [[nodiscard]] TextPlace of_item(const Message& message, std::string_view field, int index) const;
  // `field` can also be a field with the word of its rule: `instances: all`.
  [[nodiscard]] bool given(const Message& message, std::string_view field) const;

  void set(const Message& message, TextPlace place);
  void set(const Message& message, std::string_view field, TextPlace place);
  void set_item(const Message& message, std::string_view field, int index, TextPlace place);

 private:
  struct Key {
    const Message* message;
    std::string field;  // Empty: the message itself.
    int index;          // -1: the field itself.
    friend auto operator<=>(const Key&, const Key&) = default;
  };

  std::map<Key, TextPlace> places_;  // Not iterated, because the order of addresses changes.
};

// Fills `message` from `root`. Errors go to `findings`.
void read_message(const YamlNode& root, google::protobuf::Message& message, Places& places,
                  Findings& findings);
// The same for a part of a scenario. `name` is its name in errors.
void read_part(const YamlNode& node, const std::string& name, google::protobuf::Message& message,
               Places& places, Findings& findings);

}  // namespace meseta
