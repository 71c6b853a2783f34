// A FolderTransfer is one run of meseta-archive. It either packs a folder to stdout, or unpacks
// stdin into a folder.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/containers/archive/entry_rules.hpp"

namespace meseta {

struct FolderTransfer {
  std::string folder;
  EntryRules rules;
  // True if a task may change the folder while it is packed. See TreeReadOptions::is_live.
  bool is_live = false;
  // The most disk space that the unpacked files may take, or 0 for no limit. See TreeWriter.
  std::uint64_t bytes_max = 0;
  // The folder inside the archive whose entries are unpacked. If empty, the whole archive is
  // unpacked.
  std::string from;
  // For a volume with folders, the name of the folder that receives the unpacked entries. If empty,
  // they are written to the top of the volume.
  std::string into;
  // The path of another volume whose folders, except `into`, are copied before the archive is
  // unpacked. The copied files do not count against `bytes_max`. If empty, nothing is copied.
  std::string kept_folder;

  [[nodiscard]] Result<void> pack() const;
  // Empties `folder` and unpacks stdin into it. First waits until any other unpack() into the same
  // folder has ended. After a failure, the files that were already unpacked remain.
  [[nodiscard]] Result<void> unpack() const;
};

}  // namespace meseta
