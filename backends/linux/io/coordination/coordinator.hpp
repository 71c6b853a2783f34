// Coordinator is a client of ZooKeeper or etcd, reduced to what masters need of both.
//
//     election an entry for each master that runs, in the order of their arrival. The first leads.
//     head     a small value. Each commit compares its version and replaces it.
//     parts    values by name, which only commits create and remove.
//
// Each implementation must obey these rules:
//   1. A commit is applied whole or not at all, and only if the head has the expected version and
//      the writer still has its election entry.
//   2. A read shows all that this client has written, and all that has made its commits fail.
//   3. An election entry ends with leave(), or a session timeout after its process has ended or was
//   cut off.
//   4. Each call blocks, for a time that the session timeout bounds, and tries no commit twice.
//
// It is thread-safe, but only one thread may stand, renew and leave.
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
  std::shared_ptr<const Tls> tls;  // Null: plain connections.
  Duration session_timeout = seconds(10);
  // Turns the `info` of an election entry into protobuf, for old clients of ZooKeeper. Null: they
  // get none.
  std::string (*protobuf_info)(const std::string& info) = nullptr;
};

class Coordinator {
 public:
  // Some sites lower the jute.maxbuffer of ZooKeeper to 256 KB.
  static constexpr std::size_t kPartBytesMax = 192U << 10U;
  static constexpr std::size_t kRemovalsMax = 100;  // Of one commit.

  struct Head {
    std::string text;
    std::optional<std::int64_t> version;  // None: there is no head.
  };
  struct Part {
    std::string name;
    std::string bytes;
  };
  struct Change {
    Head head;                    // The new text, and the expected version.
    std::string election_entry;   // The token of the writer. Empty: it needs no election entry.
    std::optional<Part> created;  // It must not exist.
    std::vector<std::string> removed;  // They must exist.
  };
  struct Outcome {
    enum class Kind : std::uint8_t {
      Done,
      Conflict,  // Not applied, by rule 1.
      Refused,   // Not applied, for example as the store is full.
      Unknown,   // It may have been applied, or be applied later.
    };
    Kind kind = Kind::Unknown;
    std::int64_t version = 0;  // Of the head, if it is done.
    std::string why;
  };
  struct ElectionEntry {
    std::string token;  // Empty: it is a master of Mesos.
    std::string info;   // MasterInfo as JSON.
    std::string report;
  };

  // Does not connect yet. `changed` is called from any thread when the election entries may have
  // changed since they were read. That is a hint, which can be lost. An error if this build lacks
  // the client.
  [[nodiscard]] static Result<std::shared_ptr<Coordinator>> of(const StoreAccess& access,
                                                               std::function<void()> changed = {});
  Coordinator() = default;
  Coordinator(const Coordinator&) = delete;
  Coordinator& operator=(const Coordinator&) = delete;
  virtual ~Coordinator() = default;

  [[nodiscard]] virtual Result<Head> head() = 0;
  [[nodiscard]] virtual Result<std::vector<std::string>> part_names() = 0;
  // The bytes of these parts, one after the other. The names are sorted, and no other part lies
  // between them. None: one is missing.
  [[nodiscard]] virtual Result<std::optional<std::string>> read(
      std::span<const std::string> names) = 0;
  [[nodiscard]] virtual Outcome commit(const Change& change) = 0;

  // Takes the last election entry. Returns the session timeout that the store has granted. After an
  // error the election entry may exist until leave().
  [[nodiscard]] virtual Result<Duration> stand(const std::string& token,
                                               const std::string& info) = 0;
  // False: the election entry has ended.
  [[nodiscard]] virtual Result<bool> renew(const std::string& report) = 0;
  virtual void leave() = 0;
  [[nodiscard]] virtual Result<std::vector<ElectionEntry>> election_entries() = 0;
  // The `info` of each election entry. It needs no right to read the registry.
  [[nodiscard]] virtual Result<std::vector<std::string>> master_infos() = 0;
};

// Removes the path in ZooKeeper, with all nodes below it.
[[nodiscard]] Result<void> remove_zookeeper_path(const StoreUrl& url);

}  // namespace meseta
