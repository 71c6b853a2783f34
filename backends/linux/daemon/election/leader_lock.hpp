// A leader lock is the file that the leading master of a folder holds, with its lease:
//
//     daemon.lock      leads 10000 17     still held by a leader that hangs
//     daemon-1.lock    waits 10000 3      held by the master that replaces it
//
// The numbers are the timeout of the lease in milliseconds, and how often it was renewed. Without a
// lease a master leads until its process ends.
//
// A standby master that sees no renewal for the timeout takes the next file, and leads when the
// timeout has passed once more. By then the lease of the earlier leader has ended, as a leader
// renews it only while there is no next file. Each master uses its own clock, for spans only.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "backends/linux/io/os/file_lock.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct Lease {
  bool leads = false;  // Otherwise the lease of the earlier leader may not have ended.
  Duration timeout;
  std::uint64_t renewals = 0;

  bool operator==(const Lease&) const = default;
};

[[nodiscard]] std::string leader_lock_path(const std::string& folder, std::uint32_t number);
// The number of the file that counts now: the last one.
[[nodiscard]] std::uint32_t latest_leader_lock(const std::string& folder);

// Nothing if the file has no lease.
[[nodiscard]] std::optional<Lease> read_lease(const std::string& path);
// False if that failed. Without a lease the file becomes empty.
[[nodiscard]] bool write_lease(const FileLock& lock, const std::optional<Lease>& lease);

// The time by which leases are measured. It goes on while the computer sleeps.
[[nodiscard]] Time lease_clock();
// How long another master waits for the end of a lease. Clocks may differ by a tenth.
[[nodiscard]] inline Duration patience(Duration timeout) { return timeout + timeout / 8; }

}  // namespace meseta
