// An oversized volume holds more data than its declared size. Its service is not stopped, but the
// cluster still offers the excess disk space to other tasks. `meseta ps` and `meseta doctor` report
// such volumes.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/services/use/service_use.hpp"
#include "services/status.hpp"

namespace meseta {

// Returns a sentence for each oversized volume of the service. Old copies are ignored, because they
// can neither grow nor be resized.
[[nodiscard]] std::vector<std::string> oversized_volumes(const services::ServiceStatus& service,
                                                         const ServiceUse& use);

}  // namespace meseta
