#include "api/record_io.hpp"

#include <algorithm>
#include <charconv>

namespace meseta::api {

Result<std::optional<std::string>> take_record(std::string& text, std::size_t bytes_max) {
  constexpr std::size_t kDigitsMax = 20;
  if (text.empty()) return std::nullopt;
  const std::size_t line = std::min(text.find('\n'), text.size());
  std::size_t size = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + line, size);
  if (error != std::errc() || end != text.data() + line || line > kDigitsMax || size > bytes_max) {
    return refuse("invalid record: expected a line with the record's size, at most " +
                  std::to_string(bytes_max) + " bytes");
  }
  if (text.size() < line + 1 + size) return std::nullopt;
  std::string record = text.substr(line + 1, size);
  text.erase(0, line + 1 + size);
  return record;
}

}  // namespace meseta::api
