// UseFigures holds the measured resource use of a container, together with its requests and limits.
// It can also hold the sum over an instance or a service. A value that was not measured, or a limit
// that is not set, is nullopt.
#pragma once

#include <cstdint>
#include <optional>

#include "services/visit_all.hpp"

namespace meseta {

struct UseFigures {
  using Number = std::optional<std::uint64_t>;

  Number cpus;  // The CPU use, in thousandths of a CPU.
  Number cpus_limit;
  // The share, in thousandths, of the active CPU periods in which the container reached
  // `cpus_limit`.
  Number throttled;
  Number memory;  // The memory use in bytes, without the file cache, which the kernel can reclaim.
  Number memory_limit;
  std::uint64_t cpus_request = 0;
  std::uint64_t memory_request = 0;
  // How often a sidecar has restarted inside its container. Such a restart does not end the task.
  Number restarts;
  Number memory_kills;

  // The requests are not encoded. Agents do not send them, because the master already knows them.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.cpus, self.cpus_limit, self.throttled, self.memory,
                        self.memory_limit, self.restarts, self.memory_kills);
  }
};

// Adds `part` to `sum`. The sum has a limit only if every part has one, and its `throttled` is the
// highest value of any part.
void add_use(const UseFigures& part, std::optional<UseFigures>& sum);

}  // namespace meseta
