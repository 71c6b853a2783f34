// ZooKeeperSession is one session of ZooKeeper's C client. Its ephemeral nodes end with it.
//
// Calls block until a server answers, or the client gives that server up. It is thread-safe.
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
    std::int64_t created_by = 0;  // The number of a transaction.
  };
  struct Step {
    enum class Kind : std::uint8_t { Create, Set, Remove, Check };
    Kind kind = Kind::Check;
    std::string path;
    std::string_view bytes;
    std::int32_t version = -1;  // -1 matches any.
    bool ephemeral = false;
    bool numbered = false;
    bool for_all_readers = false;  // Otherwise only for the login, if there is one.
  };

  // Waits until a server has granted it.
  [[nodiscard]] static Result<std::shared_ptr<ZooKeeperSession>> open(
      const StoreAccess& access, const std::function<void()>& changed);
  ~ZooKeeperSession();
  ZooKeeperSession(const ZooKeeperSession&) = delete;
  ZooKeeperSession& operator=(const ZooKeeperSession&) = delete;

  [[nodiscard]] Result<void> await_connection();
  // Also true after a whole timeout without a server. The library would wait for a server to report
  // the expiry, which one that has lost its data never does.
  [[nodiscard]] bool ended() const;
  [[nodiscard]] Duration granted_timeout() const;

  // A missing node has no children. `watched`: `changed` is called when the list changes.
  [[nodiscard]] Result<std::vector<std::string>> children(const std::string& path,
                                                          bool watched = false);
  [[nodiscard]] Result<std::vector<Node>> nodes(const std::string& folder,
                                                std::span<const std::string> names);
  // Whether one of these two has failed for a reason that another attempt would meet again.
  [[nodiscard]] static bool is_final(const Refusal& failure);
  // Lets the server catch up with its leader before it answers the next call.
  void catch_up(const std::string& path);
  // One transaction. The version is that of the node of the last step.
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
  Instant ends_at_ = Instant::max();  // If it is not connected.
  Instant next_skip_at_;              // See await_connection().
};

}  // namespace meseta
