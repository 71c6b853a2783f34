// Short forms are other ways to write a service, known from other programs. They are replaced in
// the tree by what the schema has, so both ways give the same version.
//
//     environment: [A=b]               environment: {A: b}
//     ports: ["8080:80/udp"]           ports: [{host: 8080, port: 80, protocol: udp}]
//     resources: {cpus: 1, mem: 1GB}   resources: cpus:1;mem:1024
//     command: [sleep, 5]              arguments: [sleep, 5]
//     x-defaults: ...                  nothing
#pragma once

#include "text/yaml.hpp"

namespace meseta {

// Only `environment` and `ports`, so that the path of an override can lead into them.
[[nodiscard]] Result<void> expand_short_lists(YamlNode& root, const Sources& sources);
[[nodiscard]] Result<void> expand_short_forms(YamlNode& root, const Sources& sources);

}  // namespace meseta
