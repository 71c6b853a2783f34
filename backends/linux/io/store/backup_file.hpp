// A backup file is the content of a registry, of whichever store.
//
//     meseta-backup 1 encoding 10 cluster c0ffee01 epoch 1766579000
//     the bytes of registry_bytes.hpp
//     crc 3520ff42                                       CRC-32 of all before this line
#pragma once

#include <string>

#include "backends/linux/io/store/registry_store.hpp"

namespace meseta {

// The file gets the mode 0600. It replaces an earlier backup as a whole, and no other file.
[[nodiscard]] Result<void> write_backup(const std::string& path, const RegistryContent& content);
[[nodiscard]] Result<RegistryContent> read_backup(const std::string& path);

}  // namespace meseta
