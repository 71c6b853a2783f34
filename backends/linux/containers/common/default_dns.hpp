// DefaultDns is the value of --default-container-dns. It lists the name servers for containers that
// get no name servers from their task or from their network.
//
//     {"mesos":  [{"network_mode": "CNI", "network_name": "blue", "dns": {"nameservers": [...]}}],
//      "docker": [{"network_mode": "BRIDGE", "dns": {...}},
//                 {"network_mode": "USER", "dns": {...}}]}
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

class DefaultDns {
 public:
  enum class Mode : std::uint8_t { Cni, DockerBridge, DockerUser };

  struct Settings {
    std::vector<std::string> nameservers;
    std::vector<std::string> search;
    std::vector<std::string> options;
    std::string domain;  // The local domain name of resolv.conf(5). Docker has no such setting.

    // Returns the settings in the format of resolv.conf(5).
    [[nodiscard]] std::string text() const;
  };

  [[nodiscard]] static Result<DefaultDns> parse(std::string_view json);

  // Returns the settings for `network` in `mode`. If no entry names that network, returns the entry
  // for `mode` that has no network name. Returns null if neither entry exists.
  [[nodiscard]] const Settings* find(Mode mode, const std::string& network) const;

 private:
  std::map<std::pair<Mode, std::string>, Settings> entries_;
};

}  // namespace meseta
