// A file lock (flock(2)) tells a process whether another process is still running.
#pragma once

#include <memory>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// Returns a descriptor that holds the lock, also in processes that inherit it. Creates the file if
// necessary. An error if another process holds the lock, or if the file cannot be opened.
[[nodiscard]] Result<int> lock_file(const std::string& path);

// The same, but waits up to two seconds for another process to release the lock. A killed process
// may have left a child that holds it until its exec, and an init holds it while it looks for its
// agent.
[[nodiscard]] Result<int> await_lock(const std::string& path);

// The lock is held as long as this exists.
using FileLock = std::shared_ptr<const int>;

// Null if another process holds the lock. With `patient` it first waits up to two seconds. An error
// if the file cannot be opened.
[[nodiscard]] Result<FileLock> try_lock(const std::string& path, bool patient = false);

// Takes the lock of a work folder, which only one daemon may use at a time.
[[nodiscard]] Result<FileLock> lock_work(const std::string& folder);

// Whether any process holds the lock.
[[nodiscard]] bool is_locked(const std::string& path);

}  // namespace meseta
