#include "backends/linux/daemon/transport/remote_master.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "api/error_texts.hpp"
#include "backends/linux/daemon/transport/identity_guard.hpp"
#include "backends/linux/daemon/transport/leader_search.hpp"
#include "backends/linux/daemon/transport/peer_session.hpp"
#include "backends/linux/daemon/transport/side_messages.hpp"
#include "backends/linux/io/coordination/master_watch.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::size_t kRedirectsMax = 5;
constexpr std::size_t kRememberedTextsMax = 100;
constexpr Duration kFoundConnectionAgeMax = seconds(5);
constexpr std::uint32_t kOldestMasterEncoding = 10;

// Returns the encoding of an older master that has refused the agent, if the agent can speak it.
std::optional<std::uint32_t> encoding_of_older_master(const std::string& refusal) {
  const std::uint64_t older = api::encoding_in_refusal(refusal).value_or(0);
  if (older < kOldestMasterEncoding || older >= kEncoding) return std::nullopt;
  return static_cast<std::uint32_t>(older);
}

// Adds `text` to `texts`, and returns true if it was not there yet. The set is cleared when it is
// full.
bool remember_text(std::set<std::string>& texts, const std::string& text) {
  if (texts.size() == kRememberedTextsMax) texts.clear();
  return texts.insert(text).second;
}

}  // namespace

RemoteMaster::RemoteMaster(Reactor& reactor, SessionRouter& router, EventLog& log,
                           std::vector<std::string> addresses, Caller caller, Duration silence_max)
    : reactor_(reactor),
      router_(router),
      log_(log),
      addresses_(std::move(addresses)),
      leader_(addresses_.empty() ? "" : addresses_.front()),
      caller_(std::move(caller)),
      silence_max_(silence_max),
      process_(new_secret()),
      query_("process=" + process_ + "&fields=1&version="),
      node_(router.add_peer(*this)) {}

RemoteMaster::~RemoteMaster() = default;

Result<void> RemoteMaster::watch_store(const StoreAccess& store, Listed changed) {
  const auto seen = [this, url = store.url.display_text(), changed = std::move(changed)](
                        const Result<std::vector<std::string>>& masters) {
    if (!masters) return log_error_once(url + ": " + masters.error().message);
    if (masters->empty()) return log_error_once(url + ": no master is listed there");
    if (*masters == addresses_) return;
    apply_master_list(*masters);
    changed(addresses_);
  };
  auto watch = MasterWatch::start(store, [this, seen](const auto& masters) {
    reactor_.post([seen, masters] { seen(masters); });
  });
  TRY(watch);
  store_ = *std::move(watch);
  return {};
}

void RemoteMaster::apply_master_list(const std::vector<std::string>& addresses) {
  const bool replaced = addresses_.empty() || addresses_.front() != addresses.front();
  addresses_ = addresses;
  const bool searched = std::exchange(search_, nullptr) != nullptr;
  if (replaced) {
    leading_.clear();
    switch_leader(addresses_.front(), true);
  }
  if (searched) search();
}

void RemoteMaster::dial(NodeId from) {
  links_.try_emplace(from);
  leader_.empty() ? fail(from) : dial_at(from, leader_, 0);
}

void RemoteMaster::dial_at(NodeId from, const std::string& address, std::size_t redirects,
                           std::uint32_t encoding) {
  Link& link = links_[from];
  if (link.cancel) link.cancel();
  link = {.address = address, .number = link.number + 1};
  const std::string claim = claimant_.query ? claimant_.query(from) : "";
  link.cancel = meseta::dial(
      reactor_, address, caller_, "/peer?" + query_ + std::to_string(encoding) + claim,
      [=, this, &link](Result<std::shared_ptr<FrameStream>> stream, const std::string& redirect,
                       unsigned status) {
        link.cancel = nullptr;
        if (stream) return begin_session(from, *std::move(stream), encoding);
        const auto older = encoding_of_older_master(stream.error().message);
        if (encoding == kEncoding && older) return dial_at(from, address, redirects, *older);
        if (!redirect.empty() && redirects < kRedirectsMax) {
          return dial_at(from, redirect, redirects + 1);
        }
        log_error_once(link.address + ": " + stream.error().message);
        if (status == kCopyStatus && claimant_.refused_as_copy) claimant_.refused_as_copy(from);
        if (status == kRemovedStatus && claimant_.removed) claimant_.removed();
        fail(from);
      },
      address == found_ ? std::exchange(found_connection_, nullptr) : nullptr);
  if (!has_other_masters()) return;
  reactor_.after(kLeaderHeadStart, [this, &link, number = link.number] {
    if (link.number == number && link.cancel) search();
  });
}

void RemoteMaster::begin_session(NodeId from, std::shared_ptr<FrameStream> stream,
                                 std::uint32_t encoding) {
  Link& link = links_[from];
  leader_ = link.address;
  remember_text(leading_, leader_);
  reported_.clear();
  end_search();
  if (claimant_.admitted) claimant_.admitted();
  PeerSession::Remote remote{.role = PeerRole::Master,
                             .node = node_,
                             .encoding = encoding,
                             .accepts_frame = [this] { return end_search(), true; },
                             .silence_max = silence_max_,
                             .on_notice = on_notice_,
                             .on_removed = claimant_.removed,
                             .on_network = network_};
  if (side_ != nullptr)
    remote.on_side = std::bind_front(&SideMessages::deliver_to_agent, side_, from);
  if (has_other_masters() || on_notice_) {
    remote.on_late = [this] { search(); };
    remote.on_lost = [this, &link] {
      link.session.reset();
      search();
    };
  }
  const auto session =
      std::make_shared<PeerSession>(reactor_, router_, log_, std::move(stream), std::move(remote));
  link.session = session;
  session->begin(router_.connected(from, node_, *session));
  network_session_ = session;
  send_network_report();
  reactor_.schedule_turn();
}

void RemoteMaster::on_network(std::function<void(std::string_view)> listener,
                              std::function<std::string()> report) {
  network_ = std::move(listener);
  network_report_ = std::move(report);
}

void RemoteMaster::send_network_report() {
  const auto session = network_session_.lock();
  if (session && session->is_open() && network_report_) session->send_network(network_report_());
}

void RemoteMaster::carry_side_messages(SideMessages& side) {
  side_ = &side;
  side.set_master_sender([this](NodeId agent, std::string_view frame) {
    if (const auto session = links_[agent].session.lock()) session->send_side(frame);
  });
}

void RemoteMaster::fail(NodeId from) {
  router_.unreachable(from, node_);
  reactor_.schedule_turn();
  if (has_other_masters()) search();
}

bool RemoteMaster::has_other_masters() const {
  const auto is_redirected = [this](const auto& link) {
    return link.second.address != addresses_.front();
  };
  return store_ || addresses_.size() > 1 ||
         std::any_of(links_.begin(), links_.end(), is_redirected);
}

void RemoteMaster::search() {
  if (search_) return;
  if (store_) store_->set_urgent(true);
  const auto is_awaited = [this](const std::string& address) {
    return std::any_of(links_.begin(), links_.end(), [&](const auto& link) {
      return link.second.address == address && link.second.active();
    });
  };
  search_ = std::make_shared<LeaderSearch>(
      reactor_,
      LeaderSearch::Options{caller_, query_ + std::to_string(kOldestMasterEncoding), is_awaited,
                            std::bind_front(&RemoteMaster::on_probe_answer, this)});
  search_->add(leader_);
  for (const std::string& address : addresses_) search_->add(address);
}

void RemoteMaster::end_search() {
  if (!search_) return;
  search_ = nullptr;
  if (store_) store_->set_urgent(false);
}

void RemoteMaster::on_probe_answer(const std::string& address, const ProbeAnswer& answer) {
  if (answer.leads()) {
    end_search();
    // Keep the probe's connection for a short time. A dial that reuses it saves the leader a second
    // TLS handshake.
    found_ = address;
    found_connection_ = answer.connection;
    if (found_connection_) {
      reactor_.after(kFoundConnectionAgeMax, [this, kept = std::weak_ptr(found_connection_)] {
        if (kept.lock() == found_connection_) found_connection_ = nullptr;
      });
    }
    return switch_leader(address, remember_text(leading_, address));
  }
  leading_.erase(address);
  if (answer.redirect.empty()) log_error_once(address + ": " + answer.why);
}

void RemoteMaster::switch_leader(const std::string& leader, bool is_new) {
  leader_ = leader;
  for (auto& [agent, link] : links_) {
    if (link.active() ? link.address == leader : !is_new) continue;
    if (link.active()) leading_.erase(link.address);
    // Announce first that there is no leader, which makes the agent close its session and reset its
    // backoff.
    reactor_.loop().post(agent, LeaderIs{NodeId{}, kEpoch}, reactor_.clock().now());
    reactor_.loop().post(agent, LeaderIs{node_, kEpoch}, reactor_.clock().now());
    if (link.cancel) dial_at(agent, leader, 0);
  }
  reactor_.schedule_turn();
}

// Logs a connection error. Each distinct error is logged only once until a session begins, because
// agents retry continually.
void RemoteMaster::log_error_once(const std::string& error) {
  if (!remember_text(reported_, error)) return;
  log_.write(LogLevel::Warning, "master_unreachable", {{"why", error}});
}

}  // namespace meseta
