// A FolderTransfer is one run of meseta-archive: a folder to stdout, or stdin to a folder.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/containers/archive/entry_rules.hpp"

namespace meseta {

struct FolderTransfer {
  std::string folder;
  EntryRules rules;
  bool is_live = false;         // See TreeReading.
  std::uint64_t bytes_max = 0;  // See TreeWriter.
  // The folder in the archive whose entries are unpacked. Empty: the top of the archive.
  std::string from;
  // The folder of a volume with folders that gets these entries. Empty: the top of the volume.
  std::string into;
  // Another volume, whose folders except `into` are copied first. They do not count for
  // `bytes_max`.
  std::string kept_folder;

  [[nodiscard]] Result<void> pack() const;
  // It waits for another one in the same folder, and empties that. A failure leaves what was
  // unpacked until then.
  [[nodiscard]] Result<void> unpack() const;
};

}  // namespace meseta
