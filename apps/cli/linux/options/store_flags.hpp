// Store flags: TLS between etcd and a daemon or a command.
#pragma once

#include "backends/linux/io/coordination/coordinator.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] CommandLine with_store_flags(CommandLine line);

// Refuses the flags unless the URL is one of etcd. Errors begin with the name of a flag.
[[nodiscard]] Result<StoreAccess> store_access(const Flags& flags, StoreUrl url);

}  // namespace meseta::cli
