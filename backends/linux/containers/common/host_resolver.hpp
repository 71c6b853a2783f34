// HostResolver is the host's resolv.conf(5), adapted for a container that has its own network.
//
// Such a container cannot reach name servers on the host's loopback interface, so these servers are
// removed. If no server remains, the upstream servers of the host's local name server are used
// instead.
#pragma once

#include <string>
#include <vector>

namespace meseta {

struct HostResolver {
  std::string text;
  std::string removed;  // The addresses of the name servers that were removed, separated by commas.
  std::string servers;  // The addresses of the name servers in `text`, separated by commas.
  // The name servers that the host itself uses, in order. The list is never empty.
  std::vector<std::string> own_servers;

  [[nodiscard]] static HostResolver read();
};

}  // namespace meseta
