#include "backends/linux/io/store/backup_file.hpp"

#include <zlib.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iomanip>
#include <sstream>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "backends/linux/io/store/registry_bytes.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::string_view kBackupMark = "meseta-backup ";
constexpr std::uint32_t kBackupFormat = 1;
constexpr std::size_t kBackupBytesMax = std::size_t{1} << 30U;

std::string backup_head(const RegistryContent& content) {
  std::ostringstream text;
  text << kBackupMark << kBackupFormat << " encoding " << content.encoding << " cluster "
       << to_string(content.identity.id) << " epoch " << content.identity.epoch.value << '\n';
  return text.str();
}

std::string backup_end(std::string_view bytes) {
  std::ostringstream text;
  text << "\ncrc " << std::hex << std::setfill('0') << std::setw(8)
       << crc32_z(0, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()) << '\n';
  return text.str();
}

Result<RegistryContent> parse_backup(std::string_view bytes) {
  RegistryContent content;
  std::uint32_t format = 0;
  std::string word;
  const std::string head(bytes.substr(0, bytes.find('\n') + 1));
  std::istringstream(head) >> word >> format >> word >> content.encoding >> word >> std::hex >>
      content.identity.id.value >> std::dec >> word >> content.identity.epoch.value;
  if (format > kBackupFormat || content.encoding > kEncoding) {
    return refuse("the backup was written by a later version of Meseta");
  }
  const std::string_view checked = bytes.substr(0, bytes.rfind("\ncrc "));
  if (bytes.substr(checked.size()) != backup_end(checked)) {
    return refuse(
        "the checksum is wrong: the backup is truncated or damaged, or was copied as text");
  }
  if (!checked.starts_with(backup_head(content)) || content.encoding < kOldestEncoding ||
      content.identity.epoch >= kEpochMax) {
    return refuse("the first line of the backup is damaged");
  }
  TRY(read_registry_bytes(checked.substr(head.size()), content));
  return content;
}

Result<void> check_replaceable(const std::string& path) {
  std::error_code error;
  const auto status = std::filesystem::symlink_status(path, error);
  if (!std::filesystem::exists(status)) return {};
  if (!std::filesystem::is_regular_file(status)) {
    return refuse(path + ": the path is a folder, a link or a device; expected a regular file");
  }
  std::ifstream file(path);
  if (!file) return refuse(path + ": " + strerror(errno));
  std::string first(kBackupMark.size(), '\0');
  if (file.read(first.data(), std::ssize(first)).gcount() == 0 || first == kBackupMark) return {};
  return refuse(path + ": the file exists and is not a registry backup; choose another name");
}

}  // namespace

Result<void> write_backup(const std::string& path, const RegistryContent& content) {
  TRY(check_replaceable(path));
  std::string bytes = backup_head(content) + registry_bytes(content);
  bytes += backup_end(bytes);
  if (bytes.size() > kBackupBytesMax) return refuse(path + ": the registry is larger than 1GB");
  // The temporary name is unique, because two backups may run at the same time.
  const std::string own = path + "." + new_secret();
  const auto written =
      write_durably(own, bytes).and_then([&] { return rename_durably(own, path); });
  if (written) return {};
  std::error_code ignored;
  for (const std::string& left : {own, own + ".new"}) std::filesystem::remove(left, ignored);
  return refuse(path + ": " + written.error().message);
}

Result<RegistryContent> read_backup(const std::string& path) {
  std::ifstream file(path);
  std::string bytes;
  std::array<char, 65'536> part{};
  do {
    file.read(part.data(), part.size());
    if (!file && !file.eof()) return refuse(path + ": " + strerror(errno));
    bytes.append(part.data(), static_cast<std::size_t>(file.gcount()));
    if (bytes.empty()) return refuse(path + ": the file is empty");
    if (!bytes.starts_with(kBackupMark)) {
      return refuse(
          path + ": expected a file written by `meseta registry backup`, unpacked and unchanged");
    }
    if (bytes.size() > kBackupBytesMax) return refuse(path + ": the file is larger than 1GB");
  } while (file);
  auto content = parse_backup(bytes);
  if (!content) return refuse(path + ": " + content.error().message);
  return content;
}

}  // namespace meseta
