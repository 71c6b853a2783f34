// JsonObject builds a JSON object. Its fields can be set in any order, and lists and nested objects
// can be filled one item at a time.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

class JsonObject {
 public:
  // Sets the field `name` to `json`, which must be a complete JSON value. Any previous value is
  // replaced.
  void set(const std::string& name, std::string json);
  void set_text(const std::string& name, std::string_view text);
  void set_number(const std::string& name, std::int64_t number);
  void set_texts(const std::string& name, const std::vector<std::string>& texts);
  void set_unless_empty(const std::string& name, const JsonObject& object);
  // add() and add_text() append an item to the list in the field `name`. put() sets `key` in the
  // object in that field. A missing field is created.
  void add(const std::string& name, std::string json);
  void add_text(const std::string& name, std::string_view text);
  void put(const std::string& name, const std::string& key, std::string json);

  void erase(const std::string& name) { fields_.erase(name); }
  [[nodiscard]] bool has(const std::string& name) const { return fields_.contains(name); }
  [[nodiscard]] bool empty() const { return fields_.empty(); }
  [[nodiscard]] std::string text() const;

 private:
  struct Field {
    std::string json;  // The field's complete value. If empty, the value is `list` or `entries`.
    std::vector<std::string> list;               // The items of a list, as JSON.
    std::map<std::string, std::string> entries;  // The members of an object as JSON, by name.
  };
  std::map<std::string, Field> fields_;
};

}  // namespace meseta
