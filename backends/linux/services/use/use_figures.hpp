// UseFigures are what a container uses, beside what it has asked for and may have. They can also be
// the sum over an instance or a service. What is not measured is empty, and so is a missing limit.
#pragma once

#include <cstdint>
#include <optional>

#include "services/visit_all.hpp"

namespace meseta {

struct UseFigures {
  using Number = std::optional<std::uint64_t>;

  Number cpus;  // In thousandths.
  Number cpus_limit;
  Number throttled;  // Thousandths of the periods with work in which it has reached `cpus_limit`.
  Number memory;     // Bytes, without the cache of files, which the kernel can take back.
  Number memory_limit;
  std::uint64_t cpus_request = 0;
  std::uint64_t memory_request = 0;
  Number restarts;  // Of a sidecar that starts again in its container, so that no task ends.
  Number memory_kills;

  // Agents do not send the requests, as the master knows them.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.cpus, self.cpus_limit, self.throttled, self.memory,
                        self.memory_limit, self.restarts, self.memory_kills);
  }
};

// A sum has a limit only if each part has one, and is as throttled as its worst part.
void add_use(const UseFigures& part, std::optional<UseFigures>& sum);

}  // namespace meseta
