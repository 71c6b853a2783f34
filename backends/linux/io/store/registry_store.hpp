// RegistryStore is the interface through which one leader accesses the registry of its cluster. The
// registry is in a folder, in ZooKeeper or in etcd.
//
//     claim --> append, put ... --> another master claims --> each write fails
//
// Besides the engine's records, a registry holds entries, which are named texts such as the saved
// ACLs.
//
// Each implementation must obey these rules:
//   1. claim() returns all writes that were confirmed before, and an epoch above all earlier
//   epochs.
//   2. After a claim, no write of an earlier claimant is confirmed.
//   3. A write of any size is atomic.
//   4. The stored size depends on what the registry holds, not on how often it has changed.
//   5. read() returns all writes that were confirmed before the call, and changes nothing.
//   6. replace() counts as a claim, and its epoch is also above the epoch of the new content.
//   7. A registry that has moved cannot be claimed until its content is replaced.
//
// Calls block, unless their comment says otherwise. After claim(), the class is thread-safe.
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
  std::string moved_to;  // The location to which the registry has moved. Empty if it has not moved.
};

struct EntryChange {
  std::string name;
  // The new value of the entry. If there is no value, the entry is removed.
  std::optional<std::string> value;
};

class RegistryStore : public RecordSink {
 public:
  [[nodiscard]] virtual Result<RegistryContent> claim(const Claimant& claimant) = 0;
  [[nodiscard]] virtual Result<void> put(std::span<const EntryChange> changes) = 0;
  // Returns the stored size of the records and entries, without blocking. Valid only after claim().
  [[nodiscard]] virtual std::uint64_t bytes() const = 0;

  // read(), replace() and mark_moved() are for a process that has not claimed the registry. read()
  // returns the content, which has the epoch 0 if no registry exists.
  [[nodiscard]] virtual Result<RegistryContent> read() = 0;
  // Replaces the whole registry with `content`, even if the registry is damaged. `content` must
  // have a cluster id.
  [[nodiscard]] virtual Result<void> replace(const RegistryContent& content) = 0;
  // Records that the registry has moved to `to`. `epoch` is the epoch that read() returned. Returns
  // an error if the registry was claimed after that read.
  [[nodiscard]] virtual Result<void> mark_moved(const std::string& to, Epoch epoch) = 0;
};

}  // namespace meseta
