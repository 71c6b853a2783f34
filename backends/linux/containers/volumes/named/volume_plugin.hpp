// VolumePlugin is a client for a server that implements Docker's protocol for volume plugins.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "backends/linux/containers/common/named_volume_options.hpp"
#include "backends/linux/io/net/tls.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/result.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta {

struct VolumePlugin {
  std::string address;
  std::shared_ptr<const Tls> tls;
  Duration timeout;

  // Finds the plugin for `driver` through a file DRIVER.sock, DRIVER.spec or DRIVER.json in the
  // plugin folders. Fails if there is no such file, or if the first file found is invalid.
  [[nodiscard]] static Result<VolumePlugin> find(const std::string& driver,
                                                 const NamedVolumeOptions& options);

  struct Answer {
    std::string failure;  // The error message, or empty if the call succeeded.
    // True if the plugin itself refused the call. After any other failure, it is unknown whether
    // the call took effect.
    bool refused = false;
    JsonValue body;
  };
  // Calls `method`, such as `VolumeDriver.Mount`, with the request body `json`. Calls `done` once,
  // asynchronously.
  void call(Reactor& reactor, const std::string& method, const std::string& json,
            std::function<void(const Answer&)> done) const;
};

// Returns the field `name` of `object`, or a JSON null if it is missing. As in Docker, the case of
// the name is ignored.
[[nodiscard]] const JsonValue& plugin_field(const JsonValue& object, const char* name);

}  // namespace meseta
