#include "backends/linux/store/registry_file.hpp"

#include <filesystem>
#include <system_error>

#include "backends/linux/os/durable_file.hpp"
#include "backends/linux/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr int kAttempts = 100;

std::string path_of(const std::string& folder, std::uint32_t number) {
  return folder + (number == 0 ? "/registry.db" : "/registry-" + std::to_string(number) + ".db");
}

bool exists(const std::string& path) {
  std::error_code error;
  return std::filesystem::exists(path, error);
}

// SQLite writes to the log (`-wal`) first, and moves pages to the database later. So the two belong
// together if the log did not change while the database was read. The copy of the database comes
// last: without it the copy does not exist.
Result<void> copy(const std::string& from, const std::string& to) {
  const auto log = [&from] { return read_file(from + "-wal").value_or(""); };
  for (int i = 0; i < kAttempts; ++i) {
    const std::string before = log();
    const auto database = read_file(from);
    if (!database) return refuse(from + ": cannot be read");
    if (log() != before) continue;
    TRY(write_durably(to + "-wal", before));
    return write_durably(to, *database);
  }
  return refuse(from + ": another process keeps writing to it");
}

}  // namespace

Result<std::string> registry_file(const std::string& folder, std::uint32_t replaced) {
  const std::string path = path_of(folder, replaced);
  std::uint32_t latest = replaced;
  while (latest > 0 && !exists(path_of(folder, latest))) --latest;
  if (latest == replaced || !exists(path_of(folder, latest))) return path;
  if (auto copied = copy(path_of(folder, latest), path); !copied) {
    return refuse(path + ": " + copied.error().message);
  }
  return path;
}

}  // namespace meseta
