// A survey reads the archive on stdin as an import would, but writes no files.
//
// The survey runs on the client's machine, before the service is stopped. It does not know the
// agent's file system, so the size that it reports is an upper bound for what TreeWriter counts on
// a file system with blocks of kTreeBlockBytes.
#pragma once

#include "backends/linux/containers/archive/archive_contents.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Reads the archive on stdin and returns a summary of its contents. Fails if the archive is
// truncated or damaged, or has an entry that no import allows.
[[nodiscard]] Result<ArchiveContents> survey_archive();

}  // namespace meseta
