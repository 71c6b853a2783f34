// ZooKeeperSession wraps one session of ZooKeeper's C client. The session's ephemeral nodes are
// removed when it ends.
//
// Calls block until a server answers or the C client stops waiting for that server. The class is
// thread-safe.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/io/coordination/coordinator.hpp"

struct _zhandle;  // NOLINT(bugprone-reserved-identifier): the library's name.

namespace meseta {

class ZooKeeperSession {
 public:
  struct Node {
    bool exists = false;
    std::string bytes;
    std::int32_t version = 0;
    std::int64_t created_by = 0;  // The id of the transaction that created the node (czxid).
  };
  struct Step {
    enum class Kind : std::uint8_t { Create, Set, Remove, Check };
    Kind kind = Kind::Check;
    std::string path;
    std::string_view bytes;
    std::int32_t version = -1;  // The version that the node must have. -1 matches any version.
    bool ephemeral = false;
    bool sequential = false;
    // If true, everyone may read the created node. If false and the session has a login, only that
    // login may read it.
    bool for_all_readers = false;
  };

  // Opens a session, and waits until a server has accepted it.
  [[nodiscard]] static Result<std::shared_ptr<ZooKeeperSession>> open(
      const StoreAccess& access, const std::function<void()>& changed);
  ~ZooKeeperSession();
  ZooKeeperSession(const ZooKeeperSession&) = delete;
  ZooKeeperSession& operator=(const ZooKeeperSession&) = delete;

  [[nodiscard]] Result<void> await_connection();
  // Returns true if the session has expired, or has had no connection for a whole session timeout.
  // The C client alone would wait for a server to report the expiry, and a server that has lost its
  // data never does so.
  [[nodiscard]] bool ended() const;
  [[nodiscard]] Duration granted_timeout() const;

  // Returns the names of the children of `path`, or an empty list if the node does not exist. If
  // `watched` is true, the `changed` callback of open() is called when the list changes.
  [[nodiscard]] Result<std::vector<std::string>> children(const std::string& path,
                                                          bool watched = false);
  [[nodiscard]] Result<std::vector<Node>> nodes(const std::string& folder,
                                                std::span<const std::string> names);
  // Returns true if `failure`, an error from children() or nodes(), is permanent, so that a retry
  // would fail in the same way.
  [[nodiscard]] static bool is_permanent(const Refusal& failure);
  // Makes the connected server synchronize with the ZooKeeper leader before it answers the next
  // call.
  void sync(const std::string& path);
  // Applies `steps` as one transaction. The version in the outcome is the new version of the node
  // that the last Set step wrote, or 0 if there is no Set step.
  [[nodiscard]] Coordinator::Outcome apply(const std::vector<Step>& steps);

 private:
  using Instant = std::chrono::steady_clock::time_point;

  ZooKeeperSession(const StoreAccess& access, std::function<void()> changed);
  [[nodiscard]] Result<void> begin(const StoreUrl& url, std::size_t first_server);
  [[nodiscard]] bool logs_in(const StoreUrl& url);
  [[nodiscard]] bool connects_within(std::chrono::nanoseconds time);
  static void on_event(_zhandle* handle, int type, int state, const char* path, void* session);

  const bool has_login_;
  const std::chrono::nanoseconds timeout_;
  const std::function<void()> changed_;
  _zhandle* handle_ = nullptr;

  mutable std::mutex mutex_;
  std::condition_variable state_changed_;
  bool connected_ = false;
  // While the session has no connection, the time at which it counts as ended.
  Instant ends_at_ = Instant::max();
  // The time at which await_connection() next makes the C client skip a server.
  Instant next_skip_at_;
};

}  // namespace meseta
