// RegistryHead is the value that says which parts make up a registry in ZooKeeper or etcd.
//
//     meseta-registry 1 encoding 10 cluster c0ffee01 epoch 1766579000 parts 17 42 crc 891568578
//     writer 0b6f...-4e2a 25
//
// No two commits write the same text, so a writer can tell by it whether its commit was applied.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/io/store/cluster_identity.hpp"
#include "engine/event/records.hpp"

namespace meseta {

struct RegistryHead {
  std::uint32_t encoding = kEncoding;
  ClusterIdentity identity;
  std::uint64_t first = 0;  // The numbers of the parts are first to end - 1.
  std::uint64_t end = 0;
  std::uint32_t checksum = 0;  // CRC-32 of these parts.
  std::string writer;          // Random.
  std::uint64_t commits = 0;   // Of this writer.
  std::string moved_to;        // If it is set, the text ends with ` moved PLACE`.
};

[[nodiscard]] std::string to_string(const RegistryHead& head);
// An error also if a later version has written it.
[[nodiscard]] Result<RegistryHead> parse_registry_head(const std::string& text);

}  // namespace meseta
