// PeerSession is a session between a master and an agent in different processes, over one
// FrameStream.
//
// The agent opens it, and ends it if the master does not answer its pings. A frame is a message, a
// ping or its answer, the agent's trouble or report, or a notice. Other frames are skipped.
//
//     agent    dial ----------> master      /peer?process=NAME&version=N
//              RegisterAgent ->             'm' and the message
//                            <- ping        'p', answered by 'a'
//              trouble ------->             't' and why it is degraded, or nothing
//              report -------->             'r', its abilities, a zero byte, and its conditions
//                            <- notice      'n' and what agents know of accounts
//
// Agents authenticate with that request, as every client does.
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

// The encoding of the messages of an agent that this process sends.
[[nodiscard]] std::string peer_version();
// The encoding that an agent asks for. Masters also accept agents of the previous release. Empty if
// it is another one.
[[nodiscard]] std::optional<std::uint32_t> encoding_of_peer(std::string_view version);

// The callbacks of its stream own it, so it lives until the session ends or the reactor is gone.
class PeerSession final : public RemoteSession, public std::enable_shared_from_this<PeerSession> {
 public:
  struct Remote {
    PeerRole role;
    NodeId node;
    Text principal = {};  // Empty if the peer has not authenticated.
    std::uint32_t encoding = kEncoding;
    // Called with each frame. False: the component no longer takes messages, so the session ends.
    std::function<bool()> accepts_frame;
    Duration silence_max = FrameStream::kSilenceMax;  // Of a master.
    // Called when a master is late with the answer to a ping, and when the session is lost.
    std::function<void()> late = {};
    std::function<void()> lost = {};
    std::function<void(std::string_view)> noticed = {};
    std::function<void()> removed = {};  // The master has said that the agent is gone for good.
    // Of an agent. False: the session ends.
    std::function<bool(const RegisterAgent&)> may_register = {};
    std::function<void(AgentId)> registered = {};
    // Gets the messages about the private network. Earlier releases skip them.
    std::function<void(std::string_view)> network = {};
    std::function<void(std::string_view)> side = {};  // See side_messages.hpp.
  };

  PeerSession(Reactor& reactor, SessionRouter& router, EventLog& log,
              std::shared_ptr<FrameStream> stream, Remote remote);

  void begin(SessionId session);
  void ping();
  // Sends a ping, and calls `answered` when the peer has answered this very ping. It replaces the
  // callback of an earlier call.
  void challenge(std::function<void()> answered);
  void notify(const std::string& notice);
  void send_network(const std::string& message);
  void send_side(std::string_view frame);
  void cut();
  [[nodiscard]] bool is_open() const { return open_; }
  [[nodiscard]] const Text& principal() const { return remote_.principal; }

  void send(const Body& message) override;
  void closed() override;
  void send_trouble(const std::string& trouble) override;
  void send_report(const AgentReport& report) override;

 private:
  [[nodiscard]] Duration ping_interval() const;
  void expect_answers(Duration next);
  [[nodiscard]] bool repeats_answered(std::string_view frame) const;
  void receive(std::string_view frame);
  void log_dropped(const std::string& why);
  void end();
  // Keeps this object alive until the handlers that are running now have returned.
  void linger();

  Reactor& reactor_;
  SessionRouter& router_;
  EventLog& log_;
  std::shared_ptr<FrameStream> stream_;
  Remote remote_;
  SessionId session_;
  std::uint32_t unanswered_ = 0;  // Pings since the latest frame.
  std::uint64_t pings_ = 0;
  std::uint64_t answers_ = 0;
  std::uint64_t challenge_ = 0;  // The number of the ping that `challenge_answered_` waits for.
  std::function<void()> challenge_answered_;
  std::size_t registration_bytes_ = 0;  // Of the latest frame with one.
  std::size_t registration_hash_ = 0;
  Time answer_awaited_until_;  // The answer to it is on its way.
  bool open_ = false;
};

}  // namespace meseta
