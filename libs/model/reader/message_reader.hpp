// read_message() fills the protobuf messages of a scenario from its YAML tree. It is driven by the
// rules in scenario.proto, which give the type, form, bounds and default of each field. It has no
// code for any specific field.
//
// The builders (builders.hpp) then check what the schema cannot express. They use Places to find
// where in the file a value was set.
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

// Places stores the line and column at which each message and field appears in the file. It
// identifies messages by their address, so a message must not move after it has been read.
class Places {
 public:
  using Message = google::protobuf::Message;

  // Returns the position of the message in the file.
  [[nodiscard]] TextPlace of(const Message& message) const;
  // Returns the position of the field's value, or the position of the message if the file does not
  // set the field.
  [[nodiscard]] TextPlace of(const Message& message, std::string_view field) const;
  // Returns the position of the item at `index` in a repeated field.
  [[nodiscard]] TextPlace of_item(const Message& message, std::string_view field, int index) const;
  // Returns true if the file sets the field. If a field accepts a special word instead of a number,
  // `field` can include that word to ask whether it was used, as in `instances: all`.
  [[nodiscard]] bool given(const Message& message, std::string_view field) const;

  void set(const Message& message, TextPlace place);
  void set(const Message& message, std::string_view field, TextPlace place);
  void set_item(const Message& message, std::string_view field, int index, TextPlace place);

 private:
  struct Key {
    const Message* message;
    std::string field;  // The name of the field. Empty if the key stands for the message itself.
    // The index of an item in a repeated field, or -1 if the key stands for the whole field.
    int index;
    friend auto operator<=>(const Key&, const Key&) = default;
  };

  // Never iterate over this map: it is ordered by addresses, which differ between runs.
  std::map<Key, TextPlace> places_;
};

// Fills `message` from the YAML tree `root`, and records the positions in `places`. Errors are
// reported to `findings`.
void read_message(const YamlNode& root, google::protobuf::Message& message, Places& places,
                  Findings& findings);
// Like read_message(), but reads only a part of a scenario. Error messages call that part `name`.
void read_part(const YamlNode& node, const std::string& name, google::protobuf::Message& message,
               Places& places, Findings& findings);

}  // namespace meseta
