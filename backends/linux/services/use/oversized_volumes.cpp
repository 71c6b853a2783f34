#include "backends/linux/services/use/oversized_volumes.hpp"

#include <map>

#include "text/readable.hpp"

namespace meseta {

std::vector<std::string> oversized_volumes(const services::ServiceStatus& service,
                                           const ServiceUse& use) {
  std::map<std::pair<std::string_view, std::string_view>, std::uint64_t> used;
  for (const VolumeUse& one : use.volumes) used[{one.id, one.hostname}] = one.used;
  std::vector<std::string> sentences;
  for (const services::VolumeStatus& one : service.volumes) {
    const std::uint64_t bytes = used[{one.id, one.hostname}];
    if ((one.state != "used" && one.state != "kept") || bytes <= std::uint64_t{one.megabytes}
                                                                     << 20U)
      continue;
    sentences.push_back("volume " + std::to_string(one.index) + " on " + one.hostname + " holds " +
                        readable_bytes(static_cast<double>(bytes)) + ", more than its size of " +
                        readable_size(one.megabytes));
  }
  return sentences;
}

}  // namespace meseta
