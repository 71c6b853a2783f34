#include "backends/linux/io/store/entry_files.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <map>
#include <utility>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/os/secret.hpp"

namespace meseta {

namespace {

constexpr const char* kPreparedEntries = ".saving-";

std::string entry_path(const std::string& folder, const std::string& name) {
  return folder + "/" + name + ".saved";
}

}  // namespace

bool EntryFiles::has_file(const std::string& name) {
  return std::find(kNames.begin(), kNames.end(), name) != kNames.end();
}

Result<std::optional<std::string>> EntryFiles::read(const std::string& folder,
                                                    const std::string& name) {
  const std::string path = entry_path(folder, name);
  auto text = read_file(path);
  if (text || errno == ENOENT) return text;
  return refuse(
      path +
      ": cannot be read; remove the file to use the value of the corresponding flag instead");
}

Result<void> EntryFiles::cancel_all(const std::string& folder) {
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    if (!entry->path().filename().string().starts_with(kPreparedEntries)) continue;
    std::filesystem::remove_all(entry->path(), error);
    if (error) break;
  }
  if (error) return refuse(folder + ": " + error.message());
  return {};
}

EntryFiles::EntryFiles(std::string folder)
    : folder_(std::move(folder)), own_(folder_ + "/" + kPreparedEntries + new_secret()) {}

EntryFiles::~EntryFiles() {
  // If the removal fails, the next leader removes the folder in cancel_all().
  std::error_code ignored;
  if (!prepared_.empty()) std::filesystem::remove_all(own_, ignored);
}

Result<void> EntryFiles::prepare(std::span<const EntryChange> changes) {
  std::map<std::string, std::optional<std::string>> latest;
  for (const auto& [name, value] : changes) {
    if (has_file(name)) latest[name] = value;
  }
  for (const auto& [name, value] : latest) {
    if (const auto present = read(folder_, name); present && *present == value) continue;
    if (prepared_.empty() && mkdir(own_.c_str(), 0700) != 0) {
      return refuse(entry_path(folder_, name) + ": " + strerror(errno));
    }
    prepared_.push_back({name, value});
    if (!value) continue;
    const auto written = write_durably(entry_path(own_, name), *value);
    if (!written) return refuse(entry_path(folder_, name) + ": " + written.error().message);
  }
  return {};
}

Result<void> EntryFiles::publish() const {
  for (const auto& [name, value] : prepared_) {
    const std::string path = entry_path(folder_, name);
    const std::string own = entry_path(own_, name);
    const auto renamed = value ? rename_durably(own, path) : rename_durably(path, own);
    if (!renamed) return refuse(path + ": " + renamed.error().message);
  }
  return {};
}

}  // namespace meseta
