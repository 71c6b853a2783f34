// An oversized volume holds more than its size. Nothing stops its service, but the cluster gives
// the disk that it takes beyond its size to others as well. `meseta ps` and `meseta doctor` report
// it.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/services/use/service_use.hpp"
#include "services/status.hpp"

namespace meseta {

// Returns a sentence for each oversized volume of the service. Old copies do not count, as they can
// neither grow nor be resized.
[[nodiscard]] std::vector<std::string> oversized_volumes(const services::ServiceStatus& service,
                                                         const ServiceUse& use);

}  // namespace meseta
