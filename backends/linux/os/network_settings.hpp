// NetworkSettings is a folder of sysctls below /proc/sys/net, such as `ipv4`.
//
// They are those of the network namespace in which it was made. To find the folder, the kernel
// looks through that of every namespace. So one object should serve many settings.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class NetworkSettings {
 public:
  explicit NetworkSettings(const std::string& folder = "ipv4");

  [[nodiscard]] std::optional<std::string> get(const std::string& name) const;
  [[nodiscard]] Result<void> set(const std::string& name, const std::string& value) const;

 private:
  std::string path_;
  Descriptor folder_;
};

}  // namespace meseta
