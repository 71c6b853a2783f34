// HostResolver is the host's resolv.conf(5) for a container with a network of its own.
//
// Such a container cannot reach name servers on the host's loopback link, so these are removed. If
// no other remains, the servers that the host's own one asks take their place.
#pragma once

#include <string>
#include <vector>

namespace meseta {

struct HostResolver {
  std::string text;
  std::string removed;                   // Addresses, separated by commas.
  std::string servers;                   // Those in `text`, in the same form.
  std::vector<std::string> own_servers;  // The host asks these, in this order. It is never empty.

  [[nodiscard]] static HostResolver read();
};

}  // namespace meseta
