// Short forms are alternative ways to write the keys of a service, familiar from other programs.
// These functions replace each short form (left) in the YAML tree by the form of the schema
// (right), so both forms produce the same version of the service.
//
//     environment: [A=b]               environment: {A: b}
//     ports: ["8080:80/udp"]           ports: [{host: 8080, port: 80, protocol: udp}]
//     resources: {cpus: 1, mem: 1GB}   resources: cpus:1;mem:1024
//     command: [sleep, 5]              arguments: [sleep, 5]
//     x-defaults: ...                  nothing
#pragma once

#include "text/yaml.hpp"

namespace meseta {

// Expands only the short forms of `environment`, `ports` and `publish`. Call this before the
// overrides are applied, so that their paths can refer to the expanded values.
[[nodiscard]] Result<void> expand_short_lists(YamlNode& root, const Sources& sources);
[[nodiscard]] Result<void> expand_short_forms(YamlNode& root, const Sources& sources);

}  // namespace meseta
