// search_data() finds, for each volume that a file mounts, the existing volume and folder that hold
// its data.
//
// A file says which service owns a volume, and gives each folder a name. The conversion from
// Compose derives both from the order of the services and from the files on the user's disk, so
// neither reliably identifies the data. For a Compose project, the source of the mount identifies
// the data instead. A services file is taken literally, unless it is merely another description of
// the data that its services already mount. That happens when two releases convert the same Compose
// file.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/data/data_catalog.hpp"
#include "services/data/project_match.hpp"

namespace meseta::services {

// A DataUse is one mount path in a service's container at which the file may expect persistent
// data.
struct DataUse {
  std::size_t service = 0;  // An index into Stack::services.
  // The mount as the file describes it. If the file is not a Compose project, `source` is the name
  // of the folder.
  ComposeVolume volume;
  // The volume and folder in which the file says the data are. It has no value if the file mounts a
  // copy of local files there, or mounts nothing.
  std::optional<DataPlace> declared;
  // The existing volume and folder that hold the data, if any were found.
  std::optional<DataPlace> found;
};

// Returns the file's mounts in the order of the file, each with the existing data that were found
// for it. Returns an error if the file's data cannot be distinguished from the data of another
// project.
[[nodiscard]] Result<std::vector<DataUse>> search_data(const Stack& stack, const State& state,
                                                       const ProjectMatch& match,
                                                       const DataCatalog& catalog);

}  // namespace meseta::services
