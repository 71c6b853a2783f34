// A file lock (flock(2)) lets a process find out whether another process is still running.
#pragma once

#include <memory>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// Locks the file at `path`, creating it if necessary, and returns the descriptor that holds the
// lock. Processes that inherit the descriptor also hold the lock. Returns an error if another
// process holds the lock, or if the file cannot be opened.
[[nodiscard]] Result<int> lock_file(const std::string& path);

// Works like lock_file(), but waits up to two seconds for another process to release the lock. The
// wait covers brief holders: a child of a killed process holds the lock until it calls exec, and a
// meseta-init holds the lock while it checks whether its agent runs.
[[nodiscard]] Result<int> await_lock(const std::string& path);

// A handle to a file lock. The lock is held as long as any copy of the handle exists.
using FileLock = std::shared_ptr<const int>;

// Locks the file at `path`. Returns null if another process holds the lock, after waiting up to two
// seconds if `patient` is true. Returns an error if the file cannot be opened.
[[nodiscard]] Result<FileLock> try_lock(const std::string& path, bool patient = false);

// Takes the lock of a work folder, which only one daemon may use at a time.
[[nodiscard]] Result<FileLock> lock_work(const std::string& folder);

// Returns true if any process holds the lock on `path`.
[[nodiscard]] bool is_locked(const std::string& path);

}  // namespace meseta
