#include "backends/linux/io/store/registry_file.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <set>
#include <system_error>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr int kAttempts = 100;
constexpr std::string_view kMovedMark = "This registry of Meseta has moved to ";

std::string path_of(const std::string& folder, std::uint32_t number) {
  return folder + (number == 0 ? "/registry.db" : "/registry-" + std::to_string(number) + ".db");
}

bool exists(const std::string& path) {
  std::error_code error;
  return std::filesystem::exists(path, error);
}

std::uint32_t number_in_name(const std::string& path) {
  std::uint32_t number = 0;
  std::from_chars(path.data() + (path.find_last_of("-/") + 1), path.data() + path.size(), number);
  return number;
}

std::set<std::string> registry_files_in(const std::string& folder) {
  std::set<std::string> paths;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::string path = folder + "/" + entry->path().filename().string();
    if (path == path_of(folder, number_in_name(path))) paths.insert(path);
  }
  return paths;
}

// Returns a value that changes whenever SQLite restarts the database's write-ahead log. If there is
// no log, the value changes whenever the database file is modified.
std::string log_generation(const std::string& database) {
  std::array<char, 32> header{};
  if (std::ifstream(database + "-wal").read(header.data(), header.size())) {
    return {header.data(), header.size()};
  }
  std::error_code error;
  return std::to_string(
      std::filesystem::last_write_time(database, error).time_since_epoch().count());
}

}  // namespace

// SQLite appends changed pages to the log (`-wal`), and moves them to the database later. So the
// log contains every page that changed while the database was being read, unless the log was
// restarted, in which case the copy is retried. The database file is written last, because the copy
// counts as existing as soon as that file exists.
Result<void> copy_database(const std::string& from, const std::string& to) {
  for (int i = 0; i < kAttempts; ++i) {
    const std::string before = log_generation(from);
    const auto database = read_file(from);
    if (!database) return refuse(from + ": " + strerror(errno));
    const auto log = read_file(from + "-wal");
    if (!log && errno != ENOENT) return refuse(from + "-wal: " + strerror(errno));
    if (log_generation(from) != before) continue;
    auto written = write_durably(to + "-wal", log.value_or(""));
    if (written) written = write_durably(to, *database);
    return written ? written : refuse(to + ": " + written.error().message);
  }
  return refuse(from + ": another process keeps writing to it");
}

std::optional<std::string> latest_registry_file(const std::string& folder, std::uint32_t replaced) {
  while (!exists(path_of(folder, replaced))) {
    if (replaced-- == 0) return std::nullopt;
  }
  return path_of(folder, replaced);
}

Result<std::string> registry_file(const std::string& folder, std::uint32_t replaced) {
  const std::string path = path_of(folder, replaced);
  if (const auto latest = latest_registry_file(folder, replaced); latest && latest != path) {
    TRY(copy_database(*latest, path));
  }
  return path;
}

std::uint32_t last_registry_number(const std::string& folder) {
  std::uint32_t last = 0;
  for (const std::string& path : registry_files_in(folder)) {
    last = std::max(last, number_in_name(path));
  }
  return last;
}

bool holds_registry(const std::string& folder) {
  return !registry_files_in(folder).empty() && registry_moved_to(folder).empty();
}

std::string registry_moved_to(const std::string& folder) {
  std::array<char, 4'096> line{};
  std::ifstream(path_of(folder, 0)).getline(line.data(), line.size());
  const std::string text = line.data();
  return text.starts_with(kMovedMark) ? text.substr(kMovedMark.size()) : "";
}

// `registry.db` sorts after the numbered files. So it is the first file that this function marks,
// and the last file that remove_moved_marks() removes.
Result<void> mark_registry_moved(const std::string& folder, const std::string& to) {
  std::set<std::string> paths = registry_files_in(folder);
  paths.insert(path_of(folder, 0));
  const std::string mark = std::string(kMovedMark) + to + "\n";
  for (auto path = paths.rbegin(); path != paths.rend(); ++path) {
    TRY(write_durably(*path, mark));
    for (const char* const other : {"-wal", "-shm"}) {
      std::error_code error;
      std::filesystem::remove(*path + other, error);
      if (error) return refuse(*path + other + ": " + error.message());
    }
  }
  return {};
}

Result<void> remove_moved_marks(const std::string& folder) {
  if (registry_moved_to(folder).empty()) return {};
  for (const std::string& path : registry_files_in(folder)) {
    std::error_code error;
    std::filesystem::remove(path, error);
    if (error) return refuse(path + ": " + error.message());
  }
  return {};
}

}  // namespace meseta
