// The search for data finds the existing place of each volume that a file mounts.
//
// A file says which service has a volume, and calls each folder something. A conversion chooses
// both by the order of the services and by the user's disk, so neither identifies the data. In a
// project, the source does. A services file is taken as it stands, unless it only describes the
// places that its services mount already in another way, as the conversions of two releases do.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/data/data_catalog.hpp"
#include "services/data/project_match.hpp"

namespace meseta::services {

// One path in the container of a service at which the file may mean data.
struct DataUse {
  std::size_t service = 0;  // An index into Stack::services.
  ComposeVolume volume;     // Without a project, the source is the name of the folder.
  // Where the file puts the data. Nothing if it sends a copy of local files, or mounts nothing.
  std::optional<DataPlace> written;
  std::optional<DataPlace> found;  // The existing place.
};

// Returns the uses in the order of the file. It refuses a file whose data cannot be told from those
// of another project.
[[nodiscard]] Result<std::vector<DataUse>> search_data(const Stack& stack, const State& state,
                                                       const ProjectMatch& match,
                                                       const DataCatalog& catalog);

}  // namespace meseta::services
