// An ImportPlan is what `meseta data import` makes of an archive and of the name that it was given:
// which part of the volume the archive replaces, and how much space that needs.
//
//     the user names   the archive is                    it replaces
//     a service        anything, for a plain volume      the whole volume
//     a service        of the form NAME/data/...         the whole volume with its folders
//     a service        plain files                       the only folder, or that of its own name
//     a volume         an export with that folder        that folder, by its part of the archive
//     a volume         plain files                       that folder
//
// A user's "volume" is one of Compose, which is a folder in the volume of a service.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/archive/archive_contents.hpp"
#include "engine/base/result.hpp"
#include "services/status.hpp"

namespace meseta::cli {

struct ImportFacts {
  std::string volume_name = {};  // Empty: the user has named only the service.
  services::VolumeStatus volume = {};
  std::optional<ArchiveContents> contents = {};  // Nothing: the archive was not read in advance.
  std::uint64_t stated_bytes = 0;                // What the user says that it needs in that case.
  std::uint64_t used_bytes = 0;                  // What the volume holds now. 0: it is unknown.
};

struct ImportPlan {
  services::ArchiveRequest archive;
  std::vector<std::string> notes;  // Sentences for the user.
};

// Returns the service that keeps the volume which the argument of the command names. The result is
// empty if the argument names a service with data, which comes first, or no volume.
[[nodiscard]] Result<std::string> keeper_of_volume(
    const std::vector<services::ServiceStatus>& services, const std::string& argument);

[[nodiscard]] Result<ImportPlan> plan_import(const services::ServiceStatus& service,
                                             const ImportFacts& facts);

}  // namespace meseta::cli
