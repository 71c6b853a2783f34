#include "backends/linux/daemon/endpoints/operators/saved_setting.hpp"

namespace meseta {

Result<std::optional<std::string>> SavedSetting::value_in(const RegistryEntries& entries) const {
  const auto entry = entries.find(name);
  if (entry == entries.end()) return std::nullopt;
  const std::string& text = entry->second;
  const std::size_t end = text.find('\n');
  if (end == std::string::npos || end + 1 == text.size())
    return refuse("the saved value is missing");
  if (text.substr(0, end) == configured) return text.substr(end + 1);
  return std::nullopt;
}

}  // namespace meseta
