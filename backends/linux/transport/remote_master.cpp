#include "backends/linux/transport/remote_master.hpp"

#include <memory>
#include <utility>

#include "backends/linux/net/frame_stream.hpp"
#include "backends/linux/os/secret.hpp"
#include "backends/linux/transport/peer_session.hpp"

namespace meseta {

namespace {

constexpr std::size_t kRedirectsMax = 5;

void put_first(std::deque<std::string>& addresses, const std::string& address) {
  std::erase(addresses, address);
  addresses.push_front(address);
}

}  // namespace

RemoteMaster::RemoteMaster(Reactor& reactor, SessionRouter& router, EventLog& log,
                           std::vector<std::string> addresses, Caller caller, Duration silence_max)
    : reactor_(reactor),
      router_(router),
      log_(log),
      addresses_(std::move(addresses)),
      latest_leader_(addresses_.front()),
      caller_(std::move(caller)),
      silence_max_(silence_max),
      process_(new_secret()),
      node_(router.add_peer(*this)) {}

void RemoteMaster::dial(NodeId from) {
  Search search{.from = from, .addresses = {addresses_.begin(), addresses_.end()}, .errors = {}};
  put_first(search.addresses, latest_leader_);
  try_next(std::move(search));
}

void RemoteMaster::try_next(Search search) {
  if (search.addresses.empty()) {
    report(search.errors);
    router_.unreachable(search.from, node_);
    return reactor_.turn();
  }
  const std::string address = search.addresses.front();
  search.addresses.pop_front();
  const std::string path = "/peer?process=" + process_ + "&version=" + peer_version() + "&fields=1";
  meseta::dial(reactor_, address, caller_, path,
               [this, address, search](Result<std::shared_ptr<FrameStream>> stream,
                                       const std::string& redirect) mutable {
                 if (!stream) {
                   if (!search.errors.empty()) search.errors += "; ";
                   search.errors += address + ": " + stream.error().message;
                   if (!redirect.empty() && search.redirects++ < kRedirectsMax) {
                     put_first(search.addresses, redirect);
                   }
                   return try_next(std::move(search));
                 }
                 latest_leader_ = address;
                 latest_error_.clear();
                 const auto session = std::make_shared<PeerSession>(
                     reactor_, router_, log_, *std::move(stream),
                     PeerSession::Remote{.role = PeerRole::Master,
                                         .node = node_,
                                         .accepts_frame = [] { return true; },
                                         .silence_max = silence_max_});
                 session->begin(router_.connected(search.from, node_, *session));
                 reactor_.turn();
               });
}

// Agents try again and again, so the same error is logged once.
void RemoteMaster::report(const std::string& error) {
  if (std::exchange(latest_error_, error) == error) return;
  log_.write(LogLevel::Warning, "master_unreachable", {{"why", error}});
}

}  // namespace meseta
