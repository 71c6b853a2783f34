// RemoteRegistry stores a registry in ZooKeeper or etcd. The serialized registry is split into
// numbered parts:
//
//     parts     15 16 | 17 18 ... 41 | 42 43
//            replaced | the registry | a write that is not finished
//                     ^ head.first   ^ head.end
//
// A write adds parts, and the commit of its last part advances `head.end`. A compaction is a write
// that also advances `head.first`. Each commit compares the version of the head, and a claim
// changes that version. This fences off an old leader without relying on clocks.
//
// A commit whose outcome is unknown is sent again. If the retry finds a different version, the text
// of the head shows whether the first attempt was applied. After one write has failed, all later
// writes fail too.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>

#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/store/registry_head.hpp"
#include "backends/linux/io/store/registry_store.hpp"
#include "engine/registry/registry.hpp"

namespace meseta {

class RemoteRegistry final : public RegistryStore {
 public:
  struct Options {
    std::string location;  // The location of the registry, for use in messages.
    // The token of the master's election entry. Empty for commands, which take no part in the
    // election.
    std::string election_entry;
    Duration retry_timeout = seconds(10);  // How long a failed call to the store is retried.
    bool convert = false;  // If true, claim() converts records that have an earlier encoding.
    Registry::Options limits;
    // The registry is compacted when it reaches twice its size after the last compaction, plus this
    // many bytes.
    std::size_t growth_bytes_min = 4U << 20U;
  };

  RemoteRegistry(std::shared_ptr<Coordinator> store, Options options);

  // Returns true if claim() found no registry in the store, although the master's work folder shows
  // that the cluster existed before.
  [[nodiscard]] bool was_lost() const { return lost_; }

  [[nodiscard]] Result<RegistryContent> claim(const Claimant& claimant) override;
  [[nodiscard]] Result<void> append(std::span<const std::string> records, Epoch epoch) override;
  [[nodiscard]] Result<void> put(std::span<const EntryChange> changes) override;
  [[nodiscard]] std::uint64_t bytes() const override { return bytes_; }
  [[nodiscard]] Result<RegistryContent> read() override;
  [[nodiscard]] Result<void> replace(const RegistryContent& content) override;
  [[nodiscard]] Result<void> mark_moved(const std::string& to, Epoch epoch) override;
  [[nodiscard]] bool abandon() override { return abandoned_ = true; }
  [[nodiscard]] std::uint32_t encoding() const override { return encoding_; }
  [[nodiscard]] const std::string& path() const override { return options_.location; }

 private:
  template <class Call>
  [[nodiscard]] auto with_retries(const Call& call) const -> decltype(call());
  [[nodiscard]] Result<void> read_head();
  [[nodiscard]] Result<RegistryContent> load();
  [[nodiscard]] Result<void> commit(RegistryHead next, Coordinator::Change change = {});
  [[nodiscard]] Result<void> write(std::string_view bytes, RegistryHead next);
  [[nodiscard]] Result<void> add(const std::string& bytes);
  [[nodiscard]] Result<void> rewrite(const RegistryContent& content);
  [[nodiscard]] Result<void> remove_other_parts();
  [[nodiscard]] std::size_t load_cost() const;

  const std::shared_ptr<Coordinator> store_;
  const Options options_;
  const std::string writer_;
  std::atomic<bool> abandoned_ = false;
  std::atomic<std::uint32_t> encoding_ = kEncoding;
  bool lost_ = false;

  std::mutex mutex_;
  RegistryHead head_;
  std::optional<std::int64_t> version_;
  std::uint64_t commits_ = 0;
  Result<void> writable_ = refuse("this process has not claimed the registry");
  std::atomic<std::size_t> bytes_ = 0;
  std::size_t compacted_cost_ = 0;
};

}  // namespace meseta
