// An ImportPlan says which part of a volume `meseta data import` replaces with an archive, and how
// much space that needs. This depends on the archive's layout and on what the user names:
//
//     the user names   the archive contains          it replaces
//     a service        anything                      the whole volume, if that has no folders
//     a service        paths like NAME/data/...      the whole volume, with all its folders
//     a service        plain files                   the only folder, or the folder that has
//                                                    the service's name
//     a volume         an export with that folder    that folder, with its part of the archive
//     a volume         plain files                   that folder
//
// A "volume" that the user names is a Compose volume, which is stored as a folder inside the
// service's persistent volume.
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
  // The Compose volume that the user named, or empty if the user named only the service.
  std::string volume_name = {};
  services::VolumeStatus volume = {};
  // The summary of the archive, or nullopt if the archive was not read in advance.
  std::optional<ArchiveContents> contents = {};
  // The size from --unpacked-size, which is used if `contents` is nullopt.
  std::uint64_t stated_bytes = 0;
  // The number of bytes that the volume currently uses, or 0 if that is unknown.
  std::uint64_t used_bytes = 0;
};

struct ImportPlan {
  services::ArchiveRequest archive;
  std::vector<std::string> notes;  // Notes and warnings to print for the user.
};

// If `argument` names a Compose volume, returns the service that stores this volume. Returns an
// empty string if there is no such volume, or if `argument` names a service with data, which takes
// precedence.
[[nodiscard]] Result<std::string> owner_of_volume(
    const std::vector<services::ServiceStatus>& services, const std::string& argument);

[[nodiscard]] Result<ImportPlan> plan_import(const services::ServiceStatus& service,
                                             const ImportFacts& facts);

}  // namespace meseta::cli
