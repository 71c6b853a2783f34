#include "modules/loader/manifest.hpp"

#include <algorithm>
#include <initializer_list>
#include <optional>
#include <span>

#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

constexpr std::size_t kModuleNameMax = 255;

// Converts the JSON of a manifest into library requests. After an error it continues with empty
// values, and read() returns only the first error.
class ManifestReader {
 public:
  Result<std::vector<LibraryRequest>> read(const JsonValue& root) {
    std::vector<LibraryRequest> libraries;
    expect_object(root, "the list of modules", {"libraries"});
    for (const JsonValue& item : list(root, "libraries")) libraries.push_back(library(item));
    if (error_) return std::unexpected(*error_);
    return libraries;
  }

 private:
  LibraryRequest library(const JsonValue& from) {
    expect_object(from, "a library", {"file", "name", "modules"});
    LibraryRequest parsed{.file = text(from, "file"), .name = text(from, "name")};
    if (parsed.file.empty() && parsed.name.empty())
      fail(from, "a library needs a 'file' or a 'name'");
    for (const JsonValue& item : list(from, "modules")) parsed.modules.push_back(request(item));
    return parsed;
  }

  ModuleRequest request(const JsonValue& from) {
    expect_object(from, "a module", {"name", "parameters"});
    ModuleRequest parsed{.name = text(from, "name")};
    if (!is_module_name(parsed.name)) {
      fail(from, "a module has the name " + quote_input(parsed.name) +
                     "; expected its symbol name, made of letters, digits and '_'");
    }
    for (const JsonValue& item : list(from, "parameters")) {
      expect_object(item, "a parameter", {"key", "value"});
      if (item.find("key") == nullptr || item.find("value") == nullptr) {
        fail(item, "a parameter needs a 'key' and a 'value'");
      }
      parsed.parameters.push_back({text(item, "key"), text(item, "value")});
    }
    return parsed;
  }

  void expect_object(const JsonValue& value, const std::string& what,
                     std::initializer_list<std::string_view> fields) {
    if (value.kind != JsonValue::Kind::Object) return fail(value, what + " must be an object");
    std::string known;
    for (const std::string_view field : fields) (known += known.empty() ? "" : ", ") += field;
    for (std::size_t i = 0; i < value.keys.size(); ++i) {
      if (std::find(fields.begin(), fields.end(), value.keys[i]) != fields.end()) continue;
      fail(value.items[i], "unknown field " + quote_input(value.keys[i]) + "; expected " + known);
    }
  }

  std::span<const JsonValue> list(const JsonValue& object, const std::string& field) {
    const JsonValue* const value = object.find(field);
    if (value == nullptr) return {};
    if (value->kind == JsonValue::Kind::Array) return value->items;
    fail(*value, "'" + field + "' must be an array");
    return {};
  }

  std::string text(const JsonValue& object, const std::string& field) {
    const JsonValue* const value = object.find(field);
    if (value == nullptr) return {};
    if (value->kind != JsonValue::Kind::String || value->text.find('\0') != std::string::npos) {
      fail(*value, "'" + field + "' must be a string without null bytes");
    }
    return value->text;
  }

  void fail(const JsonValue& at, const std::string& message) {
    if (!error_) error_ = Refusal{"column " + std::to_string(at.column) + ": " + message};
  }

  std::optional<Refusal> error_;
};

}  // namespace

Result<std::vector<LibraryRequest>> parse_manifest(std::string_view json) {
  const auto root = parse_json(json);
  TRY(root);
  return ManifestReader().read(*root);
}

bool is_module_name(std::string_view name) {
  const auto is_digit = [](char c) { return '0' <= c && c <= '9'; };
  if (name.empty() || name.size() > kModuleNameMax || is_digit(name.front())) return false;
  return std::all_of(name.begin(), name.end(), [&](char c) {
    return ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') || c == '_' || is_digit(c);
  });
}

}  // namespace meseta
