#include "backends/linux/io/coordination/zookeeper/zookeeper_session.hpp"

#define THREADED  // Makes zookeeper.h declare the blocking calls.
#include <zookeeper/zookeeper.h>

#include <algorithm>
#include <array>
#include <future>
#include <random>
#include <utility>

#include "engine/base/try.hpp"

namespace meseta {

namespace {

// Makes the C client resolve server names only when it connects. Otherwise a hanging DNS server
// would delay all calls.
constexpr int kLookUpOnlyToConnect = -1;
// How many times per session timeout await_connection() skips a server. In that time, the C client
// goes through its server list 60 times.
constexpr int kSkipsInTimeout = 20;
constexpr std::chrono::nanoseconds kHeadStartMax = std::chrono::milliseconds(500);
constexpr std::chrono::nanoseconds kAttemptPoll = std::chrono::milliseconds(10);
constexpr std::chrono::nanoseconds kConnectionWaitMin = std::chrono::seconds(1);

std::chrono::nanoseconds connection_wait(std::chrono::nanoseconds session_timeout) {
  return std::max(session_timeout / 4, kConnectionWaitMin);
}

// Returns the server list for the C client, beginning at index `first` and padded to an odd length.
// After a failure, the client advances by two servers. With a list of even length, it would never
// try half of the servers, and could retry the other half without a pause.
std::string servers_from(StoreUrl url, std::size_t first) {
  auto& servers = url.servers;
  std::rotate(servers.begin(), servers.begin() + static_cast<std::ptrdiff_t>(first), servers.end());
  if (servers.size() % 2 == 0) servers.push_back(servers.front());
  // The C client takes the port from after the last colon, and does not accept brackets around IPv6
  // addresses.
  std::string list = url.server_list();
  std::erase_if(list, [](char c) { return c == '[' || c == ']'; });
  return list;
}

std::string zookeeper_error(int code) {
  if (code == ZNOAUTH) {
    return "access is denied; expected the USER:PASSWORD with which the path was created";
  }
  return zerror(code);
}

const ACL_vector* acl_of_node(bool has_login, bool for_all_readers) {
  static std::array<ACL, 2> rights{
      {{ZOO_PERM_READ, ZOO_ANYONE_ID_UNSAFE}, {ZOO_PERM_ALL, ZOO_AUTH_IDS}}};
  static const ACL_vector kReadable{2, rights.data()};
  if (!has_login) return &ZOO_OPEN_ACL_UNSAFE;
  return for_all_readers ? &kReadable : &ZOO_CREATOR_ALL_ACL;
}

using PromisedNode = std::promise<Result<ZooKeeperSession::Node>>;

void node_was_read(int code, const char* bytes, int size, const Stat* stat, const void* promised) {
  const std::unique_ptr<PromisedNode> node(static_cast<PromisedNode*>(const_cast<void*>(promised)));
  if (code == ZNONODE) return node->set_value({});
  if (code != ZOK) return node->set_value(refuse(zookeeper_error(code)));
  node->set_value(ZooKeeperSession::Node{.exists = true,
                                         .bytes = size > 0 ? std::string(bytes, size) : "",
                                         .version = stat->version,
                                         .created_by = stat->czxid});
}

Coordinator::Outcome::Kind outcome_of_code(int code) {
  using Kind = Coordinator::Outcome::Kind;
  if (code == ZOK) return Kind::Done;
  if (code == ZBADVERSION || code == ZNONODE || code == ZNODEEXISTS) return Kind::Conflict;
  constexpr int kQuotaExceeded = -125;
  const bool refused = code == ZNOAUTH || code == ZINVALIDACL || code == ZBADARGUMENTS ||
                       code == ZNOTEMPTY || code == ZNOCHILDRENFOREPHEMERALS ||
                       code == kQuotaExceeded;
  return refused ? Kind::Refused : Kind::Unknown;
}

}  // namespace

ZooKeeperSession::ZooKeeperSession(const StoreAccess& access, std::function<void()> changed)
    : has_login_(!access.url.user.empty()),
      timeout_(access.session_timeout.ns),
      changed_(std::move(changed)) {}

// The C client waits two thirds of the session timeout for a server that hangs. To avoid that wait,
// an additional client is started on the next server after each head start, and the first client
// that connects is kept.
Result<std::shared_ptr<ZooKeeperSession>> ZooKeeperSession::open(
    const StoreAccess& access, const std::function<void()>& changed) {
  const std::size_t count = access.url.servers.size();
  const std::size_t first = std::random_device()() % count;
  const auto wait = connection_wait(std::chrono::nanoseconds(access.session_timeout.ns));
  const auto head_start = std::min(kHeadStartMax, wait / static_cast<int>(count));
  std::vector<std::shared_ptr<ZooKeeperSession>> attempts;
  Instant next_at;
  for (Instant end = Instant::max(); Instant::clock::now() < end;) {
    if (attempts.size() < count && Instant::clock::now() >= next_at) {
      attempts.emplace_back(new ZooKeeperSession(access, changed));
      TRY(attempts.back()->begin(access.url, (first + attempts.size()) % count));
      next_at = Instant::clock::now() + head_start;
      end = std::min(end, Instant::clock::now() + wait);
    }
    for (const auto& attempt : attempts) {
      if (attempt->connects_within(kAttemptPoll) && attempt->logs_in(access.url)) return attempt;
    }
  }
  return refuse("no server is responding");
}

Result<void> ZooKeeperSession::begin(const StoreUrl& url, std::size_t first_server) {
  // With several servers, the C client must try them in the given order. With a single name, it
  // shuffles the addresses of that name instead. This setting is global to the process.
  static std::once_flag once;
  std::call_once(once, zoo_deterministic_conn_order, url.servers.size() > 1 ? 1 : 0);
  handle_ = zookeeper_init2(servers_from(url, first_server).c_str(), on_event,
                            static_cast<int>(timeout_ / std::chrono::milliseconds(1)), nullptr,
                            this, 0, [](const char*) {});
  if (handle_ == nullptr) return refuse("none of the server names can be resolved");
  zoo_set_servers_resolution_delay(handle_, kLookUpOnlyToConnect);
  return {};
}

// Passes the login, if there is one, to the C client. Returns false if the client refuses it, which
// happens between two connection attempts. Once the client has accepted a login, it sends the login
// to every later server by itself.
bool ZooKeeperSession::logs_in(const StoreUrl& url) {
  const std::string login = url.user + ":" + url.password;
  return !has_login_ || zoo_add_auth(handle_, "digest", login.data(),
                                     static_cast<int>(login.size()), nullptr, nullptr) == ZOK;
}

bool ZooKeeperSession::connects_within(std::chrono::nanoseconds time) {
  std::unique_lock lock(mutex_);
  return state_changed_.wait_for(lock, time, [this] { return connected_; });
}

ZooKeeperSession::~ZooKeeperSession() {
  if (handle_ != nullptr) zookeeper_close(handle_);
}

void ZooKeeperSession::on_event(_zhandle* handle, int type, int state, const char* /*path*/,
                                void* session) {
  auto& self = *static_cast<ZooKeeperSession*>(session);
  if (type == ZOO_SESSION_EVENT) {
    const std::lock_guard lock(self.mutex_);
    if (std::exchange(self.connected_, state == ZOO_CONNECTED_STATE)) {
      self.ends_at_ = Instant::clock::now() + std::chrono::milliseconds(zoo_recv_timeout(handle));
      self.next_skip_at_ = Instant::clock::now() + self.timeout_ / kSkipsInTimeout;
    }
    if (state == ZOO_EXPIRED_SESSION_STATE || state == ZOO_AUTH_FAILED_STATE) self.ends_at_ = {};
    self.state_changed_.notify_all();
  }
  if (self.changed_) self.changed_();
}

// While it waits, this function regularly makes the C client skip one server. The client advances
// by two servers after a failure, so it misses half of a list of even length. That length is
// possible despite servers_from(), because a name can resolve to no address or to two.
Result<void> ZooKeeperSession::await_connection() {
  const Instant end = Instant::clock::now() + connection_wait(timeout_);
  const auto decided = [this] { return connected_ || ends_at_ == Instant(); };
  std::unique_lock lock(mutex_);
  while (!state_changed_.wait_until(lock, Instant(std::min(end, next_skip_at_)), decided)) {
    const Instant now = Instant::clock::now();
    if (now >= end) break;
    if (now < next_skip_at_) continue;
    next_skip_at_ = now + timeout_ / kSkipsInTimeout;
    lock.unlock();
    zoo_cycle_next_server(handle_);
    lock.lock();
  }
  if (connected_) return {};
  return refuse(ends_at_ == Instant() ? "the session has expired" : "no server is responding");
}

bool ZooKeeperSession::ended() const {
  const std::lock_guard lock(mutex_);
  return !connected_ && Instant::clock::now() >= ends_at_;
}

Duration ZooKeeperSession::granted_timeout() const {
  return milliseconds(zoo_recv_timeout(handle_));
}

Result<std::vector<std::string>> ZooKeeperSession::children(const std::string& path, bool watched) {
  String_vector found{};
  const int code = zoo_get_children(handle_, path.c_str(), watched && changed_ ? 1 : 0, &found);
  if (code != ZOK && code != ZNONODE) return refuse(zookeeper_error(code));
  std::vector<std::string> names(found.data, found.data + found.count);
  deallocate_String_vector(&found);
  return names;
}

// The reads are pipelined: several requests are sent before the first answer is awaited.
Result<std::vector<ZooKeeperSession::Node>> ZooKeeperSession::nodes(
    const std::string& folder, std::span<const std::string> names) {
  const std::string prefix = folder + "/";
  // Only a few reads are in flight at once. A session answers in order, so a ping or a renewal that
  // waited behind the whole registry would be too late. Large parts are usually consecutive, so
  // after a large part only one read is in flight.
  constexpr std::size_t kReadsAtOnce = 8;
  constexpr std::size_t kLargeNodeBytes = 32U << 10U;
  std::vector<std::future<Result<Node>>> answers;
  std::vector<Node> nodes;
  while (nodes.size() < names.size()) {
    const bool after_large = !nodes.empty() && nodes.back().bytes.size() > kLargeNodeBytes;
    const std::size_t ahead = after_large ? 1 : kReadsAtOnce;
    while (answers.size() < std::min(names.size(), nodes.size() + ahead)) {
      const std::string path = prefix + names[answers.size()];
      auto* const promised = new PromisedNode;
      answers.push_back(promised->get_future());
      const int code = zoo_aget(handle_, path.c_str(), 0, node_was_read, promised);
      if (code != ZOK) node_was_read(code, nullptr, 0, nullptr, promised);
    }
    auto& answer = answers[nodes.size()];
    if (answer.wait_for(timeout_) != std::future_status::ready)
      return refuse("no server is responding");
    Result<Node> node = answer.get();
    if (!node) return refuse(node.error().message);
    nodes.push_back(*std::move(node));
  }
  return nodes;
}

bool ZooKeeperSession::is_permanent(const Refusal& failure) {
  return failure.message == zookeeper_error(ZNOAUTH) ||
         failure.message == zookeeper_error(ZBADARGUMENTS);
}

void ZooKeeperSession::sync(const std::string& path) {
  zoo_async(
      handle_, path.c_str(), [](int, const char*, const void*) {}, nullptr);
}

Coordinator::Outcome ZooKeeperSession::apply(const std::vector<Step>& steps) {
  std::vector<zoo_op_t> operations;
  Stat stat{};
  for (const Step& step : steps) {
    zoo_op_t* const operation = &operations.emplace_back();
    const char* const path = step.path.c_str();
    const char* const bytes = step.bytes.empty() ? "" : step.bytes.data();
    const auto size = static_cast<int>(step.bytes.size());
    switch (step.kind) {
      case Step::Kind::Create:
        zoo_create_op_init(
            operation, path, bytes, size, acl_of_node(has_login_, step.for_all_readers),
            (step.ephemeral ? ZOO_EPHEMERAL : 0) | (step.sequential ? ZOO_SEQUENCE : 0), nullptr,
            0);
        break;
      case Step::Kind::Set:
        zoo_set_op_init(operation, path, bytes, size, step.version, &stat);
        break;
      case Step::Kind::Remove:
        zoo_delete_op_init(operation, path, step.version);
        break;
      case Step::Kind::Check:
        zoo_check_op_init(operation, path, step.version);
        break;
    }
  }
  std::vector<zoo_op_result_t> results(steps.size());
  const int code =
      zoo_multi(handle_, static_cast<int>(steps.size()), operations.data(), results.data());
  return {.kind = outcome_of_code(code), .version = stat.version, .why = zookeeper_error(code)};
}

}  // namespace meseta
