// This file defines and reads the --store-* flags, which configure TLS for connections to etcd.
#pragma once

#include "backends/linux/io/coordination/coordinator.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] CommandLine with_store_flags(CommandLine line);

// Returns `url` together with the TLS settings from the --store-* flags. Fails if these flags are
// given and `url` is not an etcd URL. Error messages begin with the name of a flag.
[[nodiscard]] Result<StoreAccess> store_access(const Flags& flags, StoreUrl url);

}  // namespace meseta::cli
