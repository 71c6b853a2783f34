// CdiFile is a parsed specification file of the Container Device Interface (CDI). The file is JSON
// or YAML, up to CDI version 1.1.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/devices/device_plan.hpp"
#include "engine/base/result.hpp"
#include "text/yaml.hpp"

namespace meseta {

// In a CdiFile, a device node has the major number 0 if the file gives no number, so that the
// number must be read from the host.
struct CdiFile {
  struct Device {
    std::string name;
    DeviceEdits edits;
  };
  std::string kind;  // The vendor and class of the file's devices, such as `nvidia.com/gpu`.
  std::vector<Device> devices;
  DeviceEdits common;  // The edits that apply to a container that has any of the file's devices.
};

// Converts the parsed YAML `root` of the file at `path`. Error messages begin with
// `FILE:LINE:COLUMN: `. An unknown field is an error, as the CDI specification requires.
[[nodiscard]] Result<CdiFile> read_cdi_file(const YamlNode& root, const std::string& path);

}  // namespace meseta
