// A leader lock is a file in the masters' folder. The leader keeps the file locked, and stores its
// lease in it:
//
//     daemon.lock      leads 10000 17     still held by a leader that hangs
//     daemon-1.lock    waits 10000 3      held by the master that replaces it
//
// The two numbers are the timeout of the lease in milliseconds, and the number of renewals. A
// master without a lease leads until its process ends.
//
// A standby master that sees no renewal for one timeout locks the next file, and starts to lead
// when the timeout has passed once more. By then the earlier leader's lease has expired, because a
// leader renews its lease only while the next file does not exist. Each master uses its own clock,
// and only to measure durations.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "backends/linux/io/os/file_lock.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct Lease {
  // True if the holder of the lock may lead. False while the previous leader's lease may still be
  // valid.
  bool leads = false;
  Duration timeout;
  std::uint64_t renewals = 0;

  bool operator==(const Lease&) const = default;
};

[[nodiscard]] std::string leader_lock_path(const std::string& folder, std::uint32_t number);
// Returns the highest number among the lock files in `folder`. Only that lock file decides who
// leads.
[[nodiscard]] std::uint32_t latest_leader_lock(const std::string& folder);

// Returns the lease in the lock file at `path`, or nullopt if the file has no lease.
[[nodiscard]] std::optional<Lease> read_lease(const std::string& path);
// Writes `lease` to the lock file, or empties the file if `lease` is nullopt. Returns false if the
// write fails.
[[nodiscard]] bool write_lease(const FileLock& lock, const std::optional<Lease>& lease);

// Returns the time of the clock that measures leases. This clock keeps running while the computer
// is suspended.
[[nodiscard]] Time lease_clock();
// Returns how long another master waits for a lease with this timeout to expire. The extra time
// allows the speeds of the masters' clocks to differ by a tenth.
[[nodiscard]] inline Duration expiry_wait(Duration timeout) { return timeout + timeout / 8; }

}  // namespace meseta
