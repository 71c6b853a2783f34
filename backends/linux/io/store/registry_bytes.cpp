#include "backends/linux/io/store/registry_bytes.hpp"

#include <utility>

#include "backends/linux/io/store/record_log.hpp"

namespace meseta {

namespace {

constexpr std::size_t kItemSizeBytes = 4;

void append_sized(std::string& bytes, std::string_view item) {
  for (std::size_t i = 0; i < kItemSizeBytes; ++i) bytes += static_cast<char>(item.size() >> 8 * i);
  bytes += item;
}

std::optional<std::string_view> take_sized(std::string_view& bytes) {
  if (bytes.size() < kItemSizeBytes) return std::nullopt;
  std::size_t size = 0;
  for (std::size_t i = 0; i < kItemSizeBytes; ++i) {
    size |= std::size_t{static_cast<unsigned char>(bytes[i])} << 8 * i;
  }
  const std::string_view item = bytes.substr(kItemSizeBytes, size);
  if (item.size() != size) return std::nullopt;
  bytes.remove_prefix(kItemSizeBytes + size);
  return item;
}

bool take_registry_item(std::string_view& bytes, RegistryContent& content) {
  const char kind = bytes.front();
  bytes.remove_prefix(1);
  const auto first = take_sized(bytes);
  if (!first) return false;
  if (kind == 'r') {
    auto record = RecordLog::decoded(*first, content.encoding);
    if (!record) return false;
    content.records.push_back(*std::move(record));
    return true;
  }
  if (kind == 'd') {
    content.entries.erase(std::string(*first));
    return true;
  }
  const auto value = take_sized(bytes);
  if (kind != 'p' || !value) return false;
  content.entries[std::string(*first)] = *value;
  return true;
}

}  // namespace

std::string registry_bytes(std::span<const std::string> encoded_records) {
  std::string bytes;
  for (const std::string& record : encoded_records) append_sized(bytes += 'r', record);
  return bytes;
}

std::string registry_bytes(std::span<const EntryChange> changes) {
  std::string bytes;
  for (const EntryChange& change : changes) {
    append_sized(bytes += change.value ? 'p' : 'd', change.name);
    if (change.value) append_sized(bytes, *change.value);
  }
  return bytes;
}

std::string registry_bytes(const RegistryContent& content) {
  std::vector<std::string> records;
  records.reserve(content.records.size());
  for (const Record& record : content.records) {
    records.push_back(RecordLog::encoded(record, content.encoding));
  }
  std::vector<EntryChange> entries;
  for (const auto& [name, value] : content.entries) entries.push_back({name, value});
  return registry_bytes(records) + registry_bytes(entries);
}

Result<void> read_registry_bytes(std::string_view bytes, RegistryContent& content) {
  for (std::size_t number = 1; !bytes.empty(); ++number) {
    if (!take_registry_item(bytes, content)) {
      return refuse("record " + std::to_string(number) + " is damaged");
    }
  }
  return {};
}

}  // namespace meseta
