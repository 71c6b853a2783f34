// RemoteMaster is the leading master as the agents of another process see it.
//
// An agent dials the master that is taken for the leader, and where that redirects it. If there
// are other masters, a LeaderSearch runs while that one refuses, is late or has ended the session.
// When the search or the store names a new leader, the agents dial it without their backoff.
//
//   1. An agent has at most one dial or session. Two addresses can be those of one master, which
//      pings only the newest connection.
//   2. A leader that refuses an agent is dialed with the backoff.
//   3. A store that fails or lists nobody changes nothing.
//   4. Each dial asks for the newest encoding first, as the master may have been upgraded.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/transport/session_router.hpp"
#include "backends/linux/io/net/caller.hpp"
#include "backends/linux/io/net/frame_stream.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class LeaderSearch;
class MasterWatch;
class PeerSession;
class SideMessages;
struct ProbeAnswer;
struct StoreAccess;

class RemoteMaster final : public RemotePeer {
 public:
  // Of each LeaderIs for this node. The epochs of a remote master do not matter to agents.
  static constexpr Epoch kEpoch{1};

  // `addresses`: see address.hpp. At least one, unless follow() is called.
  RemoteMaster(Reactor& reactor, SessionRouter& router, EventLog& log,
               std::vector<std::string> addresses, Caller caller,
               Duration silence_max = FrameStream::kSilenceMax);
  ~RemoteMaster() override;

  // Takes the addresses from a store. `changed` gets each new list, with the leader first.
  using Listed = std::function<void(const std::vector<std::string>& addresses)>;
  [[nodiscard]] Result<void> follow(const StoreAccess& store, Listed changed);

  // For masters that tell of each other: see accounts/notice.hpp.
  void on_notice(std::function<void(std::string_view)> noticed) { noticed_ = std::move(noticed); }
  void set_addresses(std::vector<std::string> addresses) { addresses_ = std::move(addresses); }

  // These are for the process's claim to its identity. See process/identity_keeper.hpp.
  struct Claimant {
    std::function<std::string(NodeId)> query;  // Returns further parameters for a dial, after `&`.
    std::function<void()> admitted;
    std::function<void(NodeId)> refused_as_copy;
    std::function<void()> removed;
  };
  void claim_by(Claimant claimant) { claimant_ = std::move(claimant); }
  // Returns the name by which masters recognize this process.
  [[nodiscard]] const std::string& process() const { return process_; }

  // `heard` gets the messages about the private network. Each session begins with `report()`.
  void on_network(std::function<void(std::string_view)> heard, std::function<std::string()> report);
  void send_network_report();
  void carry(SideMessages& side);

  [[nodiscard]] NodeId node() const { return node_; }
  void dial(NodeId from) override;
  void watch(NodeId, Duration, std::uint32_t) override {}  // Agents do not watch their master.
  void unwatch() override {}

 private:
  // The latest dial of an agent, and the session that came of it.
  struct Link {
    std::string address;
    std::uint64_t number = 0;
    std::function<void()> give_up;  // Set while it dials.
    std::weak_ptr<PeerSession> session;

    [[nodiscard]] bool active() const { return give_up || !session.expired(); }
  };

  void dial_at(NodeId from, const std::string& address, std::size_t redirects,
               std::uint32_t encoding = kEncoding);
  void begin_session(NodeId from, std::shared_ptr<FrameStream> stream, std::uint32_t encoding);
  void fail(NodeId from);
  [[nodiscard]] bool has_choice() const;
  void search();
  void end_search();
  void hear(const std::string& address, const ProbeAnswer& answer);
  void list(const std::vector<std::string>& addresses);
  void turn_to(const std::string& leader, bool is_new);
  void report(const std::string& error);

  Reactor& reactor_;
  SessionRouter& router_;
  EventLog& log_;
  std::vector<std::string> addresses_;
  std::string leader_;             // The next dial goes there. Empty: no master is known.
  std::set<std::string> leading_;  // Those that led when they were last heard of.
  Caller caller_;
  Duration silence_max_;
  std::string process_;
  std::string query_;  // It ends with the name of the parameter for the encoding.
  Claimant claimant_;
  std::set<std::string> reported_;  // The errors since the latest session began.
  NodeId node_;
  std::map<NodeId, Link> links_;
  std::shared_ptr<LeaderSearch> search_;
  std::string found_;  // The leader that the search has just found, and the connection to it.
  std::shared_ptr<ClientConnection> found_connection_;
  std::unique_ptr<MasterWatch> store_;
  std::function<void(std::string_view)> noticed_;
  std::function<void(std::string_view)> network_;
  std::function<std::string()> network_report_;
  std::weak_ptr<PeerSession> network_session_;
  SideMessages* side_ = nullptr;
};

}  // namespace meseta
