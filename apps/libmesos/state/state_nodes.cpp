#include "libmesos/state/state_nodes.hpp"

#include <algorithm>
#include <optional>

#include "engine/base/try.hpp"
#include "libmesos/drivers/driver_life.hpp"

namespace meseta::libmesos {

namespace {

// The maximum size of a request. We check the size ourselves, because ZooKeeper closes the
// connection instead of rejecting a larger request.
constexpr std::size_t kStateRequestBytesMax = 1U << 20U;
constexpr std::size_t kStateRequestHeadBytes = 128;
// The maximum number of attempts for one request. Only attempts that were made while connected
// count. Without a limit, one request could block all others.
constexpr int kStateAttemptsMax = 8;
constexpr std::chrono::milliseconds kStateRetryPause{200};

auto refuse_unconfirmed_write() {
  return refuse("ZooKeeper did not confirm the write in " + std::to_string(kStateAttemptsMax) +
                " attempts; check its jute.maxbuffer, and fetch the variable to see its state");
}

}  // namespace

Result<void> StateNodes::connect() {
  if (session_ && !session_->ended()) return session_->await_connection();
  session_.reset();
  const auto opened = ZooKeeperSession::open(access_, {});
  TRY(opened);
  session_ = *opened;
  return {};
}

template <class Ask>
auto StateNodes::retry_request(const StateFuture& future, const Ask& ask) -> decltype(ask()) {
  for (int attempts = 0; !future.cancelled() && (waits_for_server_ || reachable_);) {
    const Result<void> connected = connect();
    if (std::exchange(reachable_, connected.has_value()) != connected.has_value()) {
      log_line("ZooKeeperState at " + access_.url.display_text() + ": " +
               (connected ? "connected" : connected.error().message + "; operations are waiting"));
    }
    if (connected) {
      // Let the server catch up with ZooKeeper's leader first. A server that lags behind could hide
      // a write, or show a conflict that does not exist.
      session_->sync("/");
      auto answer = ask();
      if (answer || ZooKeeperSession::is_permanent(answer.error()) ||
          ++attempts == kStateAttemptsMax) {
        return answer;
      }
    }
    future.wait(kStateRetryPause);
  }
  return refuse("no server responds, and the state object has been finalized");
}

Result<StateNodes::Found> StateNodes::read(const std::string& name, const StateFuture& future) {
  const auto nodes = retry_request(future, [&] {
    return session_->nodes(access_.url.path, {&name, 1});
  });
  TRY(nodes);
  const ZooKeeperSession::Node& node = nodes->front();
  if (!node.exists) return Found{};
  const auto variable = variable_of_node(name, node.bytes);
  TRY(variable);
  return Found{.variable = *variable, .version = node.version, .created_by = node.created_by};
}

Result<StateNodes::Outcome::Kind> StateNodes::write(const Step& step, StateFuture& future) {
  if (!future.begin_write()) return refuse("the operation was cancelled");
  const Outcome outcome = session_->apply({step});
  if (outcome.kind == Outcome::Kind::Refused) return refuse(outcome.why);
  return outcome.kind;
}

// Creates the missing nodes on the path to the variables. Checks first whether each node exists,
// because ZooKeeper answers with a permission error, even for an existing node, if the parent
// belongs to another user. Connection errors are ignored, because the caller's next attempt calls
// this function again.
Result<void> StateNodes::make_folders() {
  const std::string& path = access_.url.path;
  for (std::size_t end = 0; end < path.size();) {
    end = path.find('/', end + 1);
    const std::string folder = path.substr(0, end);
    const auto found = session_->nodes("", std::vector{folder.substr(1)});
    if (!found || found->front().exists) continue;
    const Outcome outcome =
        session_->apply({{.kind = Step::Kind::Create, .path = folder, .for_all_readers = true}});
    if (outcome.kind == Outcome::Kind::Refused) return refuse(folder + ": " + outcome.why);
  }
  return {};
}

// Fails if the node `parent` does not exist. The parent is not created automatically, because
// names() would then list a node that is not a variable.
Result<void> StateNodes::check_parent(const std::string& parent) {
  const auto found = session_->nodes(access_.url.path, {&parent, 1});
  if (!found || found->front().exists) return {};
  return refuse("'" + parent + "' does not exist; store it first");
}

Result<StateAnswer> StateNodes::fetch(const std::string& name, const StateFuture& future) {
  const auto found = read(name, future);
  TRY(found);
  return found->variable ? found->variable : new_variable(name, "");
}

Result<StateAnswer> StateNodes::store(const StateVariable& variable, StateFuture& future) {
  const SharedVariable next = new_variable(variable.name, variable.value);
  const std::string path = access_.url.path + "/" + variable.name;
  const std::string bytes = node_of_variable(*next);
  if (kStateRequestHeadBytes + path.size() + bytes.size() > kStateRequestBytesMax) {
    return refuse("the value has " + std::to_string(variable.value.size()) +
                  " bytes; with its name and path it must be below 1 MiB");
  }
  // The state of the node before a write whose response was lost. Empty if no response was lost.
  std::optional<Found> doubted;
  for (int attempt = 0;; ++attempt) {
    const auto found = read(variable.name, future);
    TRY(found);
    if (found->variable && found->variable->uuid == next->uuid) return next;
    if (doubted && (found->version > std::int64_t{doubted->version} + 1 ||
                    (doubted->variable && found->created_by != doubted->created_by))) {
      return refuse(
          "the response was lost and another client has since changed the variable, so the value "
          "may have been stored; fetch it again");
    }
    if (found->variable && found->variable->uuid != variable.uuid) return SharedVariable();
    if (attempt == kStateAttemptsMax) return refuse_unconfirmed_write();
    const auto outcome = write({.kind = found->variable ? Step::Kind::Set : Step::Kind::Create,
                                .path = path,
                                .bytes = bytes,
                                .version = found->version,
                                .for_all_readers = true},
                               future);
    TRY(outcome);
    if (*outcome == Outcome::Kind::Done) return next;
    if (*outcome == Outcome::Kind::Unknown) doubted = *found;
    if (*outcome == Outcome::Kind::Conflict && !found->variable) {
      const std::size_t slash = variable.name.rfind('/');
      TRY(slash == std::string::npos ? make_folders()
                                     : check_parent(variable.name.substr(0, slash)));
    }
  }
}

Result<StateAnswer> StateNodes::expunge(const StateVariable& variable, StateFuture& future) {
  std::optional<Found> doubted;
  for (int attempt = 0;; ++attempt) {
    const auto found = read(variable.name, future);
    TRY(found);
    if (doubted && found->created_by != doubted->created_by) return StateAnswer(true);
    if (!found->variable || found->variable->uuid != variable.uuid) return StateAnswer(false);
    if (attempt == kStateAttemptsMax) return refuse_unconfirmed_write();
    const auto outcome = write({.kind = Step::Kind::Remove,
                                .path = access_.url.path + "/" + variable.name,
                                .version = found->version},
                               future);
    TRY(outcome);
    if (*outcome == Outcome::Kind::Done) return StateAnswer(true);
    if (*outcome == Outcome::Kind::Unknown) doubted = *found;
  }
}

Result<StateAnswer> StateNodes::names(const StateFuture& future) {
  const std::string folder = access_.url.path.empty() ? "/" : access_.url.path;
  auto children = retry_request(future, [&] { return session_->children(folder); });
  TRY(children);
  std::sort(children->begin(), children->end());
  return *std::move(children);
}

}  // namespace meseta::libmesos
