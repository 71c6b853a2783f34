// A backup file holds the content of a registry, in the same format for every kind of store:
//
//     meseta-backup 1 encoding 10 cluster c0ffee01 epoch 1766579000
//     the registry, encoded as in registry_bytes.hpp
//     crc 3520ff42                                       CRC-32 of everything before this line
#pragma once

#include <string>

#include "backends/linux/io/store/registry_store.hpp"

namespace meseta {

// Writes `content` to a backup file with mode 0600. An earlier backup at `path` is replaced
// atomically. Any other non-empty file at `path` is an error.
[[nodiscard]] Result<void> write_backup(const std::string& path, const RegistryContent& content);
[[nodiscard]] Result<RegistryContent> read_backup(const std::string& path);

}  // namespace meseta
