// Data folders are the parts of a persistent volume whose id ends with services::kFoldersSuffix. A
// task of the volume's role mounts such a folder by naming it in the label api::kDataFolderLabel,
// even while another task holds the volume.
//
//     VOLUME/NAME/data    what containers see, as with a local named volume
//
// No container can access more of such a volume than these `data` folders. So no container can
// replace a folder with a symbolic link before the Docker engine opens it as root. This guarantee
// does not hold for a subpath below `data` (see PlannedVolume).
#pragma once

#include <vector>

#include "backends/linux/containers/common/config.hpp"
#include "engine/base/result.hpp"

namespace meseta {

[[nodiscard]] bool has_data_folders(const std::string& volume_id);
[[nodiscard]] bool names_data_folders(const ContainerConfig& container);

// Returns the data folders that the container's labels name, and creates each folder that does not
// exist yet.
[[nodiscard]] Result<std::vector<PlannedVolume>> data_folders_of(const ContainerConfig& container);

}  // namespace meseta
