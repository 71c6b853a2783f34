// Data folders are the parts of a persistent volume whose id has services::kFoldersSuffix. Tasks of
// its role name them by api::kDataFolderLabel, also while another task has the volume.
//
//     VOLUME/NAME/data    what containers see, as with a local named volume
//
// No container gets more of such a volume. So none can turn a folder into a link before the Docker
// engine opens it as root. That is not so for a subpath below `data`: see PlannedVolume.
#pragma once

#include <vector>

#include "backends/linux/containers/common/config.hpp"
#include "engine/base/result.hpp"

namespace meseta {

[[nodiscard]] bool has_data_folders(const std::string& volume_id);
[[nodiscard]] bool names_data_folders(const ContainerConfig& container);

// The folders that the container's labels name. It creates each folder that does not exist yet.
[[nodiscard]] Result<std::vector<PlannedVolume>> data_folders_of(const ContainerConfig& container);

}  // namespace meseta
