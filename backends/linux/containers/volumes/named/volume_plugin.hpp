// VolumePlugin is a server that speaks Docker's protocol for volume plugins.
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

  // By a file DRIVER.sock, .spec or .json. Refused: there is none, or the first is invalid.
  [[nodiscard]] static Result<VolumePlugin> find(const std::string& driver,
                                                 const NamedVolumeOptions& options);

  struct Answer {
    std::string failure;   // Empty: done.
    bool refused = false;  // By the plugin. After any other failure the effect is unknown.
    JsonValue body;
  };
  // `method`: such as `VolumeDriver.Mount`. Calls `done` once, later.
  void call(Reactor& reactor, const std::string& method, const std::string& json,
            std::function<void(const Answer&)> done) const;
};

// Docker ignores the case of names. A missing field is null.
[[nodiscard]] const JsonValue& plugin_field(const JsonValue& object, const char* name);

}  // namespace meseta
