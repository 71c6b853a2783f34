// CdiFile is a file of the Container Device Interface, in JSON or YAML, up to version 1.1.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/devices/device_plan.hpp"
#include "engine/base/result.hpp"
#include "text/yaml.hpp"

namespace meseta {

// Nodes have the major number 0 if the file leaves their number to the host.
struct CdiFile {
  struct Device {
    std::string name;
    DeviceEdits edits;
  };
  std::string kind;  // Such as `nvidia.com/gpu`.
  std::vector<Device> devices;
  DeviceEdits common;  // For a container with any of the devices.
};

// Errors begin with `FILE:LINE:COLUMN: `. Unknown fields are errors, as the specification demands.
[[nodiscard]] Result<CdiFile> read_cdi_file(const YamlNode& root, const std::string& path);

}  // namespace meseta
