#include "backends/linux/daemon/election/leader_lock.hpp"

#include <unistd.h>

#include <ctime>
#include <fstream>

namespace meseta {

namespace {

constexpr const char* kLeads = "leads";
constexpr const char* kWaits = "waits";

}  // namespace

std::string leader_lock_path(const std::string& folder, std::uint32_t number) {
  return folder + (number == 0 ? "/daemon.lock" : "/daemon-" + std::to_string(number) + ".lock");
}

std::uint32_t latest_leader_lock(const std::string& folder) {
  std::uint32_t number = 0;
  // Test for each file by opening it, because a remote file system may answer stat() from its
  // cache.
  while (std::ifstream(leader_lock_path(folder, number + 1))) ++number;
  return number;
}

std::optional<Lease> read_lease(const std::string& path) {
  std::ifstream file(path);
  std::string word;
  std::int64_t timeout = 0;
  Lease lease;
  if (!(file >> word >> timeout >> lease.renewals)) return std::nullopt;
  if ((word != kLeads && word != kWaits) || timeout <= 0) return std::nullopt;
  lease.leads = word == kLeads;
  lease.timeout = milliseconds(timeout);
  return lease;
}

bool write_lease(const FileLock& lock, const std::optional<Lease>& lease) {
  if (!lease) return ftruncate(*lock, 0) == 0;
  const std::string text = std::string(lease->leads ? kLeads : kWaits) + " " +
                           std::to_string(lease->timeout / milliseconds(1)) + " " +
                           std::to_string(lease->renewals) + "\n";
  // Sync the file, so that other computers see the lease. If the previous text was longer, its rest
  // stays in the file after the line feed, where readers ignore it.
  return pwrite(*lock, text.data(), text.size(), 0) == static_cast<ssize_t>(text.size()) &&
         fdatasync(*lock) == 0;
}

Time lease_clock() {
  timespec t{};
  clock_gettime(CLOCK_BOOTTIME, &t);
  return Time{} + seconds(t.tv_sec) + nanoseconds(t.tv_nsec);
}

}  // namespace meseta
