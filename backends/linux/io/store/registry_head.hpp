// RegistryHead is the small value in ZooKeeper or etcd that says which parts make up the registry.
// It is stored as one line of text:
//
//     meseta-registry 1 encoding 10 cluster c0ffee01 epoch 1766579000 parts 17 42 crc 891568578
//     writer 0b6f...-4e2a 25
//
// No two commits write the same text, so a writer can read the head to find out whether its commit
// was applied.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/io/store/cluster_identity.hpp"
#include "engine/event/records.hpp"

namespace meseta {

struct RegistryHead {
  std::uint32_t encoding = kEncoding;
  ClusterIdentity identity;
  std::uint64_t first = 0;  // The registry consists of the parts numbered `first` to `end - 1`.
  std::uint64_t end = 0;
  std::uint32_t checksum = 0;  // The CRC-32 of the concatenated parts.
  std::string writer;          // A random id of the writer that made the last commit.
  std::uint64_t commits = 0;   // The number of commits that `writer` has made.
  // The location to which the registry has moved, or empty. If it is set, the text of the head ends
  // with ` moved PLACE`.
  std::string moved_to;
};

[[nodiscard]] std::string to_string(const RegistryHead& head);
// Parses the text of a head. Returns an error if it is damaged or was written by a later version of
// Meseta.
[[nodiscard]] Result<RegistryHead> parse_registry_head(const std::string& text);

}  // namespace meseta
