// make_container_namespace() creates a network namespace with the settings that tasks expect.
//
// A new network namespace normally has the kernel's default settings. This function instead applies
// the TCP settings that the host had when the function was first called. The namespace also gets
// its own table of TCP sockets, which Linux supports since 6.1. Without its own table, reading the
// statistics of one container would walk through the sockets of all containers.
#pragma once

#include "backends/linux/io/os/network_namespace.hpp"

namespace meseta {

[[nodiscard]] Result<NetworkNamespace> make_container_namespace();

}  // namespace meseta
