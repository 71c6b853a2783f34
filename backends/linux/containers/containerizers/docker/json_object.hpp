// JsonObject is a JSON object whose fields can be set in any order, some of them bit by bit.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

class JsonObject {
 public:
  // `json` is a complete value. Replaces what the field had.
  void set(const std::string& name, std::string json);
  void set_text(const std::string& name, std::string_view text);
  void set_number(const std::string& name, std::int64_t number);
  void set_texts(const std::string& name, const std::vector<std::string>& texts);
  void set_unless_empty(const std::string& name, const JsonObject& object);
  // The field is a list, or an object. It is made if it is missing.
  void add(const std::string& name, std::string json);
  void add_text(const std::string& name, std::string_view text);
  void put(const std::string& name, const std::string& key, std::string json);

  void erase(const std::string& name) { fields_.erase(name); }
  [[nodiscard]] bool has(const std::string& name) const { return fields_.contains(name); }
  [[nodiscard]] bool empty() const { return fields_.empty(); }
  [[nodiscard]] std::string text() const;

 private:
  struct Field {
    std::string json;                            // Empty: the field is one of the others.
    std::vector<std::string> list;               // Of values.
    std::map<std::string, std::string> entries;  // Values by name.
  };
  std::map<std::string, Field> fields_;
};

}  // namespace meseta
