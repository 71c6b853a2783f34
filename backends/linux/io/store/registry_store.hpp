// RegistryStore is the registry of a cluster for one leader: in a folder, in ZooKeeper or in etcd.
//
//     claim --> append, put ... --> another master claims --> each write fails
//
// Besides the engine's records it has entries: texts by name, such as the saved ACLs.
//
// Each implementation must obey these rules:
//   1. A claim returns all that was confirmed before, and an epoch above all earlier ones.
//   2. After a claim no write of an earlier claim is confirmed.
//   3. A write of any size is applied whole or not at all.
//   4. Its size depends on what it holds, not on how often that has changed.
//   5. A read returns all that was confirmed before it, and changes nothing.
//   6. A replacement counts as a claim, and its epoch is also above that of the new content.
//   7. A registry that has moved cannot be claimed until it is replaced.
//
// Calls block. After the claim it is thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "backends/linux/io/store/cluster_identity.hpp"
#include "backends/linux/io/store/record_sink.hpp"
#include "engine/event/records.hpp"

namespace meseta {

using RegistryEntries = std::map<std::string, std::string>;

struct RegistryContent {
  ClusterIdentity identity;
  std::uint32_t encoding = kEncoding;
  std::vector<Record> records;
  RegistryEntries entries;
  std::string moved_to;  // Empty: the registry is still here.
};

struct EntryChange {
  std::string name;
  std::optional<std::string> value;  // None removes the entry.
};

class RegistryStore : public RecordSink {
 public:
  [[nodiscard]] virtual Result<RegistryContent> claim(const Claimant& claimant) = 0;
  [[nodiscard]] virtual Result<void> put(std::span<const EntryChange> changes) = 0;
  // Of records and entries as they are stored, after the claim. It does not block.
  [[nodiscard]] virtual std::uint64_t bytes() const = 0;

  // These are for a process that has not claimed it. Without a registry, read() gives the epoch 0.
  [[nodiscard]] virtual Result<RegistryContent> read() = 0;
  // Also a damaged registry. The content must have the id of its cluster.
  [[nodiscard]] virtual Result<void> replace(const RegistryContent& content) = 0;
  // An error if it was claimed since a read has returned this epoch.
  [[nodiscard]] virtual Result<void> mark_moved(const std::string& to, Epoch epoch) = 0;
};

}  // namespace meseta
