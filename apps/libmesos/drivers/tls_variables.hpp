// This file reads the `LIBPROCESS_SSL_*` environment variables, which configure TLS for a driver's
// connections to masters and agents.
#pragma once

#include <memory>

#include "backends/linux/io/net/tls.hpp"

namespace meseta::libmesos {

// Returns the TLS configuration from the environment variables, or null if TLS is not enabled.
[[nodiscard]] Result<std::shared_ptr<const Tls>> tls_of_environment();

}  // namespace meseta::libmesos
