// Coordinator is a client of ZooKeeper or etcd. It offers only the operations that masters need, in
// the same form for both stores. The store holds three kinds of data:
//
//     election  One entry for each running master, in order of arrival. The first master leads.
//     head      A small value. Each commit compares its version and replaces it.
//     parts     Named values, which are created and removed only by commits.
//
// Each implementation must obey these rules:
//   1. A commit is atomic. It is applied only if the head has the expected version and the writer
//      still has its election entry.
//   2. A read sees all earlier writes of this client, and all writes of other clients that have
//      caused a commit of this client to fail.
//   3. An election entry is removed by leave_election(), or one session timeout after its process
//   has exited
//      or lost its connection to the store.
//   4. Each call blocks for a time that is bounded by the session timeout, and never retries a
//      commit.
//
// The class is thread-safe, but join_election(), renew() and leave_election() may be called by only
// one thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "backends/linux/io/coordination/store_url.hpp"
#include "backends/linux/io/net/tls.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct StoreAccess {
  StoreUrl url;
  std::shared_ptr<const Tls> tls;  // The TLS settings for the store. Null for plain connections.
  Duration session_timeout = seconds(10);
  // Converts the `info` of an election entry to protobuf, for old Mesos clients that read it from
  // ZooKeeper. If this is null, no protobuf copy is stored.
  std::string (*protobuf_info)(const std::string& info) = nullptr;
};

class Coordinator {
 public:
  // The maximum size of a part. It is this small because some sites lower ZooKeeper's
  // jute.maxbuffer to 256 KB.
  static constexpr std::size_t kPartBytesMax = 192U << 10U;
  // The maximum number of parts that one commit may remove.
  static constexpr std::size_t kRemovalsMax = 100;

  struct Head {
    std::string text;
    // The version of the head. Empty if the store has no head.
    std::optional<std::int64_t> version;
  };
  struct Part {
    std::string name;
    std::string bytes;
  };
  struct Change {
    // The new text of the head, and the version that the stored head is expected to have.
    Head head;
    // The token of the writer's election entry, which must still exist. If it is empty, the commit
    // does not require an election entry.
    std::string election_entry;
    std::optional<Part> created;       // A part to create. It must not exist yet.
    std::vector<std::string> removed;  // The names of the parts to remove. All must exist.
  };
  struct Outcome {
    enum class Kind : std::uint8_t {
      Done,
      // Not applied, because the head has another version or the writer's election entry is gone.
      Conflict,
      Refused,  // Not applied for another reason, for example because the store is full.
      Unknown,  // The commit may have been applied, or may still be applied later.
    };
    Kind kind = Kind::Unknown;
    std::int64_t version = 0;  // The new version of the head, if `kind` is Done.
    std::string why;
  };
  struct ElectionEntry {
    // The token that the master passed to join_election(). Empty if the entry belongs to a Mesos
    // master.
    std::string token;
    std::string info;  // MasterInfo as JSON.
    std::string report;
  };

  // Creates a client for the store, without connecting yet. Returns an error if this build has no
  // client for that kind of store. `changed` is called, from any thread, when the election entries
  // may have changed since they were last read. The call is only a hint, and may be missed.
  [[nodiscard]] static Result<std::shared_ptr<Coordinator>> create(
      const StoreAccess& access, std::function<void()> changed = {});
  Coordinator() = default;
  Coordinator(const Coordinator&) = delete;
  Coordinator& operator=(const Coordinator&) = delete;
  virtual ~Coordinator() = default;

  [[nodiscard]] virtual Result<Head> head() = 0;
  [[nodiscard]] virtual Result<std::vector<std::string>> part_names() = 0;
  // Returns the concatenated bytes of the named parts, or nothing if one of the parts is missing.
  // `names` must be sorted, and the store must have no other part whose name sorts between them.
  [[nodiscard]] virtual Result<std::optional<std::string>> read(
      std::span<const std::string> names) = 0;
  [[nodiscard]] virtual Outcome commit(const Change& change) = 0;

  // Joins the election by adding an entry after all existing entries. Returns the session timeout
  // that the store has granted. Even after an error, the entry may exist until leave_election() is
  // called.
  [[nodiscard]] virtual Result<Duration> join_election(const std::string& token,
                                                       const std::string& info) = 0;
  // Keeps this client's election entry alive and stores `report` with it. Returns false if the
  // entry no longer exists.
  [[nodiscard]] virtual Result<bool> renew(const std::string& report) = 0;
  virtual void leave_election() = 0;
  [[nodiscard]] virtual Result<std::vector<ElectionEntry>> election_entries() = 0;
  // Returns the `info` of each election entry. This works without the permission to read the
  // registry.
  [[nodiscard]] virtual Result<std::vector<std::string>> master_infos() = 0;
};

// Removes the path in ZooKeeper, with all nodes below it.
[[nodiscard]] Result<void> remove_zookeeper_path(const StoreUrl& url);

}  // namespace meseta
