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

  [[nodiscard]] Result<void> pack() const;
  // It waits for another one in the same folder, and empties that. A failure leaves what was
  // unpacked until then.
  [[nodiscard]] Result<void> unpack() const;
};

}  // namespace meseta
