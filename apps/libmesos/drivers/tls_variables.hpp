// The TLS variables are `LIBPROCESS_SSL_*`, by which a driver is told how to reach daemons.
#pragma once

#include <memory>

#include "backends/linux/io/net/tls.hpp"

namespace meseta::libmesos {

// Null if TLS is not enabled.
[[nodiscard]] Result<std::shared_ptr<const Tls>> tls_of_environment();

}  // namespace meseta::libmesos
