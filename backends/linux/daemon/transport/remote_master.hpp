// RemoteMaster represents the leading master, which runs in another process, for the agents of this
// process.
//
// An agent dials the master that is believed to be the leader, and follows its redirects. If there
// are other masters, a LeaderSearch runs while that master refuses the agent, answers late, or has
// closed the session. When the search or the store (ZooKeeper or etcd) names a new leader, the
// agents dial it without waiting for their backoff.
//
//   1. An agent has at most one dial or session at a time. Two addresses can belong to the same
//      master, which pings only the newest connection.
//   2. If a leader refuses an agent, the agent waits for its backoff before it dials again.
//   3. If the store fails or lists no master, the known addresses stay as they are.
//   4. Each dial asks for the newest encoding first, because the master may have been upgraded.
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
  // The epoch in every LeaderIs event that names this node. It is constant, because agents do not
  // need a remote master's real epoch.
  static constexpr Epoch kEpoch{1};

  // `addresses` are the masters' addresses, in the format of address.hpp. There must be at least
  // one, unless watch_store() is called.
  RemoteMaster(Reactor& reactor, SessionRouter& router, EventLog& log,
               std::vector<std::string> addresses, Caller caller,
               Duration silence_max = FrameStream::kSilenceMax);
  ~RemoteMaster() override;

  // watch_store() watches ZooKeeper or etcd for the masters' addresses. `changed` is called with
  // each new list, in which the leader comes first.
  using Listed = std::function<void(const std::vector<std::string>& addresses)>;
  [[nodiscard]] Result<void> watch_store(const StoreAccess& store, Listed changed);

  // on_notice() sets the callback for the notices in which masters announce each other's addresses;
  // see accounts/notice.hpp.
  void on_notice(std::function<void(std::string_view)> noticed) { on_notice_ = std::move(noticed); }
  void set_addresses(std::vector<std::string> addresses) { addresses_ = std::move(addresses); }

  // The callbacks through which this process claims its identity and learns the master's verdict.
  // See process/identity_keeper.hpp.
  struct Claimant {
    // Returns additional query parameters for a dial, each preceded by `&`.
    std::function<std::string(NodeId)> query;
    std::function<void()> admitted;
    std::function<void(NodeId)> refused_as_copy;
    std::function<void()> removed;
  };
  void set_claimant(Claimant claimant) { claimant_ = std::move(claimant); }
  // Returns the name by which masters recognize this process.
  [[nodiscard]] const std::string& process() const { return process_; }

  // Sets the callbacks for the private network. `listener` is called with each message from the
  // master. The result of `report()` is sent to the master at the start of each session.
  void on_network(std::function<void(std::string_view)> listener,
                  std::function<std::string()> report);
  void send_network_report();
  void carry_side_messages(SideMessages& side);

  [[nodiscard]] NodeId node() const { return node_; }
  void dial(NodeId from) override;
  void watch(NodeId, Duration, std::uint32_t) override {}  // Agents do not watch their master.
  void unwatch() override {}

 private:
  // An agent's most recent dial, and the session that resulted from it.
  struct Link {
    std::string address;
    std::uint64_t number = 0;
    // Cancels the dial. It is set only while the dial is in progress.
    std::function<void()> cancel;
    std::weak_ptr<PeerSession> session;

    [[nodiscard]] bool active() const { return cancel || !session.expired(); }
  };

  void dial_at(NodeId from, const std::string& address, std::size_t redirects,
               std::uint32_t encoding = kEncoding);
  void begin_session(NodeId from, std::shared_ptr<FrameStream> stream, std::uint32_t encoding);
  void fail(NodeId from);
  [[nodiscard]] bool has_other_masters() const;
  void search();
  void end_search();
  void on_probe_answer(const std::string& address, const ProbeAnswer& answer);
  void apply_master_list(const std::vector<std::string>& addresses);
  void switch_leader(const std::string& leader, bool is_new);
  void log_error_once(const std::string& error);

  Reactor& reactor_;
  SessionRouter& router_;
  EventLog& log_;
  std::vector<std::string> addresses_;
  std::string leader_;  // The address that the next dial goes to. Empty if no master is known.
  // The addresses of the masters that were leading when they last answered.
  std::set<std::string> leading_;
  Caller caller_;
  Duration silence_max_;
  std::string process_;
  // The query string for /peer. It ends with `version=`, to which the encoding is appended.
  std::string query_;
  Claimant claimant_;
  // The errors that have been logged since the latest session began.
  std::set<std::string> reported_;
  NodeId node_;
  std::map<NodeId, Link> links_;
  std::shared_ptr<LeaderSearch> search_;
  // The address of the leader that the search has just found, and the open connection to it, which
  // the next dial reuses.
  std::string found_;
  std::shared_ptr<ClientConnection> found_connection_;
  std::unique_ptr<MasterWatch> store_;
  std::function<void(std::string_view)> on_notice_;
  std::function<void(std::string_view)> network_;
  std::function<std::string()> network_report_;
  std::weak_ptr<PeerSession> network_session_;
  SideMessages* side_ = nullptr;
};

}  // namespace meseta
