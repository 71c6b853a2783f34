// PeerSession is a session between a master and an agent in different processes, over one
// FrameStream.
//
// The agent opens the session, and closes it if the master does not answer its pings. The first
// byte of a frame gives its type: a message, a ping or its answer, the reason why the agent is
// degraded (trouble), the agent's report, or a notice. Frames of unknown types are skipped.
//
//     agent    dial ----------> master      /peer?process=NAME&version=N
//              RegisterAgent ->             'm' and the message
//                            <- ping        'p', answered by 'a'
//              trouble ------->             't' and why the agent is degraded; empty if it is not
//              report -------->             'r', its abilities, a zero byte, and its conditions
//                            <- notice      'n' and what agents know of accounts
//
// An agent authenticates in its HTTP request for /peer, like any other client.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/transport/peer_codec.hpp"
#include "backends/linux/daemon/transport/session_router.hpp"
#include "backends/linux/io/net/frame_stream.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// Returns the protocol version that the agents of this process use, which is the number of the
// current message encoding.
[[nodiscard]] std::string peer_version();
// Returns the encoding that corresponds to the protocol `version` that an agent sends, or nullopt
// if this master does not support that version. A master also accepts the older encodings of
// earlier releases, from version 7 on.
[[nodiscard]] std::optional<std::uint32_t> encoding_of_peer(std::string_view version);

// A PeerSession is owned by the callbacks of its stream, so it lives until the session ends or the
// reactor is destroyed.
class PeerSession final : public RemoteSession, public std::enable_shared_from_this<PeerSession> {
 public:
  struct Remote {
    PeerRole role;
    NodeId node;
    Text principal = {};  // The peer's principal. Empty if the peer has not authenticated.
    std::uint32_t encoding = kEncoding;
    // Called for each received frame. If it returns false, the local component has stopped taking
    // messages, and the session is closed.
    std::function<bool()> accepts_frame;
    // If the peer is a master, how long it may stay silent before the session is closed.
    Duration silence_max = FrameStream::kSilenceMax;
    // `on_late` is called when a master is slow to answer a ping, and `on_lost` is called when the
    // session is lost.
    std::function<void()> on_late = {};
    std::function<void()> on_lost = {};
    std::function<void(std::string_view)> on_notice = {};
    // Called when the master reports that the agent has been removed permanently.
    std::function<void()> on_removed = {};
    // Called for each registration if the peer is an agent. If it returns false, the session is
    // closed.
    std::function<bool(const RegisterAgent&)> may_register = {};
    std::function<void(AgentId)> on_registered = {};
    // Called with each message about the private network. Earlier releases ignore these messages.
    std::function<void(std::string_view)> on_network = {};
    // Called with each side message; see side_messages.hpp.
    std::function<void(std::string_view)> on_side = {};
  };

  PeerSession(Reactor& reactor, SessionRouter& router, EventLog& log,
              std::shared_ptr<FrameStream> stream, Remote remote);

  void begin(SessionId session);
  void ping();
  // Sends a ping, and calls `answered` when the peer has answered this particular ping. A new call
  // replaces the callback of an earlier call.
  void challenge(std::function<void()> answered);
  void send_notice(const std::string& notice);
  void send_network(const std::string& message);
  void send_side(std::string_view frame);
  void abort();
  [[nodiscard]] bool is_open() const { return open_; }
  [[nodiscard]] const Text& principal() const { return remote_.principal; }

  void send(const Body& message) override;
  void closed() override;
  void send_problem(const std::string& trouble) override;
  void send_report(const AgentReport& report) override;

 private:
  [[nodiscard]] Duration ping_interval() const;
  void check_liveness(Duration next);
  [[nodiscard]] bool is_repeated_registration(std::string_view frame) const;
  void receive(std::string_view frame);
  void log_dropped(const std::string& why);
  void end();
  // Keeps this object alive until the handlers that are running now have returned.
  void keep_alive();

  Reactor& reactor_;
  SessionRouter& router_;
  EventLog& log_;
  std::shared_ptr<FrameStream> stream_;
  Remote remote_;
  SessionId session_;
  // The number of liveness pings that were sent since the last received frame.
  std::uint32_t unanswered_ = 0;
  std::uint64_t pings_ = 0;
  std::uint64_t answers_ = 0;
  // The sequence number of the ping that `challenge_answered_` waits for.
  std::uint64_t challenge_ = 0;
  std::function<void()> challenge_answered_;
  // The size and the hash of the latest frame with a RegisterAgent message, which identify
  // repetitions of that frame.
  std::size_t registration_bytes_ = 0;
  std::size_t registration_hash_ = 0;
  // Until this time, the master's answer to the latest registration is assumed to be in transit,
  // and repetitions of that registration are ignored.
  Time answer_awaited_until_;
  bool open_ = false;
};

}  // namespace meseta
