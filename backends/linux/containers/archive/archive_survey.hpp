// A survey reads the archive on stdin as an import would, but writes nothing.
//
// It runs where the client runs, before the service stops. It does not know the agent's file
// system, so its size is an upper bound of what TreeWriter counts on one with blocks of
// kTreeBlockBytes.
#pragma once

#include "backends/linux/containers/archive/archive_contents.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Refuses an archive that is cut or damaged, or that has an entry which no import allows.
[[nodiscard]] Result<ArchiveContents> survey_archive();

}  // namespace meseta
