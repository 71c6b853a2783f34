// MemoryProtection is the memory that the containers' parent cgroup keeps when the computer runs
// out of it.
//
// With cgroups of version 2 a container keeps its soft limit only if its parent keeps at least as
// much, so the parent needs the sum of all.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace meseta {

class MemoryProtection : public std::enable_shared_from_this<MemoryProtection> {
 public:
  // Counts a container as long as the caller holds the result.
  [[nodiscard]] std::shared_ptr<const void> protect(const std::string& cgroup, std::uint64_t bytes);
  // Changes the amount of a container that is counted.
  void resize(const std::string& cgroup, std::uint64_t bytes);

 private:
  void set(const std::string& cgroup, std::uint64_t bytes);

  std::mutex mutex_;
  std::map<std::string, std::uint64_t> amounts_;  // By cgroup.
  std::map<std::string, std::uint64_t> sums_;  // By parent. Recovered containers can have another.
};

}  // namespace meseta
