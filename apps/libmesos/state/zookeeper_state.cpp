#include "libmesos/state/zookeeper_state.hpp"

#include <algorithm>
#include <deque>
#include <thread>
#include <utility>

#include "backends/linux/io/net/address.hpp"
#include "engine/base/try.hpp"
#include "libmesos/state/state_nodes.hpp"

namespace meseta::libmesos {

namespace {

constexpr std::size_t kStateQueueBytesMax = 256U << 20U;
// The memory that is counted for each queued operation in addition to its name and value.
constexpr std::size_t kStateOperationBytes = 1024;
constexpr std::size_t kStatePathBytesMax = 4096;
// A session timeout outside these bounds is clamped, not refused. ZooKeeper servers clamp the
// timeout too, so frameworks do not expect an error.
constexpr std::chrono::nanoseconds kStateTimeoutMin = std::chrono::seconds(1);
constexpr std::chrono::nanoseconds kStateTimeoutMax = std::chrono::minutes(10);

// Validates `path` and returns it without a trailing slash, so the root becomes the empty string.
// `option` names the option in the error message.
Result<std::string> state_path(const std::string& option, std::string path) {
  if (path.ends_with('/')) path.pop_back();
  if (path.empty()) return path;
  if (path.starts_with('/') && path.size() <= kStatePathBytesMax &&
      check_node_name(path.substr(1))) {
    return path;
  }
  return refuse(option + ": expected a path such as /chronos/state, of at most " +
                std::to_string(kStatePathBytesMax) + " bytes");
}

Result<StoreUrl> state_url(const ZooKeeperState::Options& options) {
  const std::size_t slash = std::min(options.servers.find('/'), options.servers.size());
  std::string list = options.servers.substr(0, slash);
  std::erase(list, ' ');
  const auto servers = parse_addresses(list);
  if (!servers) {
    return refuse("servers: expected 1 to " + std::to_string(kAddressesMax) +
                  " addresses as HOST:PORT, separated by commas");
  }
  const auto root = state_path("servers", options.servers.substr(slash));
  TRY(root);
  const auto znode = state_path("znode", options.znode);
  TRY(znode);
  StoreUrl url{.servers = *servers, .path = *root + *znode};
  if (!options.credentials) return url;
  if (options.scheme != "digest") return refuse("scheme: expected 'digest'");
  const std::size_t colon = options.credentials->find(':');
  if (colon == 0 || colon == std::string::npos) {
    return refuse("credentials: expected USER:PASSWORD");
  }
  url.user = options.credentials->substr(0, colon);
  url.password = options.credentials->substr(colon + 1);
  return url;
}

void fail_operation(StateFuture& future, const std::string& what, const std::string& why) {
  future.finish(refuse("ZooKeeperState cannot " + what + ": " + why));
}

}  // namespace

struct ZooKeeperState::Queue {
  struct Operation {
    std::string what;
    std::size_t bytes = 0;
    Work work;
    Future future;
  };

  explicit Queue(StoreAccess access) : nodes(std::move(access)) {}

  std::optional<Operation> take() {
    std::unique_lock lock(mutex);
    changed.wait(lock, [this] { return closed || !waiting.empty(); });
    if (waiting.empty()) return std::nullopt;
    Operation first = std::move(waiting.front());
    waiting.pop_front();
    bytes -= first.bytes;
    return first;
  }

  void run() {
    while (const auto operation = take()) {
      StateFuture& future = *operation->future;
      try {
        auto answer = operation->work(nodes, future);
        if (answer) {
          future.finish(std::move(answer));
        } else {
          fail_operation(future, operation->what, answer.error().message);
        }
        // An uncaught exception would terminate the framework's process.
      } catch (const std::exception& exception) {
        fail_operation(future, operation->what, exception.what());
      }
    }
  }

  StateNodes nodes;
  std::mutex mutex;
  std::condition_variable changed;
  std::deque<Operation> waiting;
  std::size_t bytes = 0;
  bool closed = false;
};

Result<std::shared_ptr<ZooKeeperState>> ZooKeeperState::open(const Options& options) {
  const auto url = state_url(options);
  TRY(url);
  const auto timeout = std::clamp(options.timeout, kStateTimeoutMin, kStateTimeoutMax);
  const StoreAccess access{.url = *url, .session_timeout = Duration{timeout.count()}};
  return std::shared_ptr<ZooKeeperState>(new ZooKeeperState(std::make_shared<Queue>(access)));
}

ZooKeeperState::ZooKeeperState(std::shared_ptr<Queue> queue) : queue_(std::move(queue)) {
  std::thread(&Queue::run, queue_).detach();
}

ZooKeeperState::~ZooKeeperState() {
  queue_->nodes.stop_waiting();
  const std::lock_guard lock(queue_->mutex);
  queue_->closed = true;
  queue_->changed.notify_one();
}

ZooKeeperState::Future ZooKeeperState::submit(const std::string& what, std::size_t bytes,
                                              Work work) {
  Future future = std::make_shared<StateFuture>();
  bytes += kStateOperationBytes + 2 * what.size();
  const std::lock_guard lock(queue_->mutex);
  if (queue_->bytes + bytes > kStateQueueBytesMax) {
    fail_operation(*future, what, "more than 256 MiB of operations would be queued for ZooKeeper");
    return future;
  }
  queue_->waiting.push_back({what, bytes, std::move(work), future});
  queue_->bytes += bytes;
  queue_->changed.notify_one();
  return future;
}

ZooKeeperState::Future ZooKeeperState::fetch(const std::string& name) {
  if (const auto valid = check_node_name(name); !valid) {
    Future refused = std::make_shared<StateFuture>();
    fail_operation(*refused, "fetch '" + name.substr(0, kStatePathBytesMax) + "'",
                   valid.error().message);
    return refused;
  }
  return submit("fetch '" + name + "'", 0, [name](StateNodes& nodes, StateFuture& future) {
    return nodes.fetch(name, future);
  });
}

ZooKeeperState::Future ZooKeeperState::store(const SharedVariable& variable) {
  return submit("store '" + variable->name + "'", variable->value.size(),
                [variable](StateNodes& nodes, StateFuture& future) {
                  return nodes.store(*variable, future);
                });
}

ZooKeeperState::Future ZooKeeperState::expunge(const SharedVariable& variable) {
  return submit("expunge '" + variable->name + "'", variable->value.size(),
                [variable](StateNodes& nodes, StateFuture& future) {
                  return nodes.expunge(*variable, future);
                });
}

ZooKeeperState::Future ZooKeeperState::names() {
  return submit("list its names", 0, &StateNodes::names);
}

}  // namespace meseta::libmesos
