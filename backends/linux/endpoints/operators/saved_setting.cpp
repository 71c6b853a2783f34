#include "backends/linux/endpoints/operators/saved_setting.hpp"

#include <filesystem>
#include <system_error>

#include "backends/linux/os/durable_file.hpp"
#include "backends/linux/os/read_file.hpp"

namespace meseta {

Result<void> SavedSetting::save(const std::string& value) const {
  return write_durably(path, configured + "\n" + value);
}

Result<std::optional<std::string>> SavedSetting::load() const {
  std::error_code error;
  if (!std::filesystem::exists(path, error) && !error) return std::nullopt;
  const std::optional<std::string> text = read_file(path);
  if (!text) return refuse("cannot be read");
  const std::size_t end = text->find('\n');
  if (end == std::string::npos || end + 1 == text->size())
    return refuse("the saved value is missing");
  if (text->substr(0, end) == configured) return text->substr(end + 1);
  remove();
  return std::nullopt;
}

void SavedSetting::remove() const {
  std::error_code ignored;  // The next load() tries again.
  std::filesystem::remove(path, ignored);
}

}  // namespace meseta
