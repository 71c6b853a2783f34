#include "backends/linux/daemon/transport/peer_session.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "api/payload_priorities.hpp"
#include "backends/linux/io/store/held_framework.hpp"
#include "engine/event/history.hpp"

namespace meseta {

namespace {

constexpr char kMessage = 'm';
constexpr char kPing = 'p';
constexpr char kAnswer = 'a';
constexpr char kProblem = 't';
constexpr char kReport = 'r';
constexpr char kNotice = 'n';
constexpr char kNetwork = 'w';
constexpr char kSide = 's';
constexpr std::size_t kProblemBytesMax = 200;
constexpr std::size_t kReportBytesMax = 64U << 10U;

constexpr std::uint32_t kPreviousRelease = 7;

constexpr std::uint32_t kUnansweredMax = 3;
constexpr Duration kLateAnswerAfter = seconds(1);
constexpr Duration kAnswerTransitMax = seconds(10);
constexpr std::size_t kRepeatedBytesMax = 1U << 20U;

Body with_priorities_in_payloads(const Body& message, Bodies& bodies) {
  if (message.is<RunTask>()) {
    RunTask run = message.as<RunTask>();
    api::keep_priority_in_payload(run.task);
    return bodies.make(std::move(run));
  }
  if (!message.is<RunTaskGroup>()) return message;
  RunTaskGroup run = message.as<RunTaskGroup>();
  for (Ref<TaskInfo>& task : run.tasks) api::keep_priority_in_payload(task);
  return bodies.make(std::move(run));
}

}  // namespace

std::string peer_version() { return std::to_string(kEncoding); }

std::optional<std::uint32_t> encoding_of_peer(std::string_view version) {
  for (std::uint32_t known = kPreviousRelease; known <= kEncoding; ++known) {
    if (version == std::to_string(known)) return known;
  }
  return std::nullopt;
}

PeerSession::PeerSession(Reactor& reactor, SessionRouter& router, EventLog& log,
                         std::shared_ptr<FrameStream> stream, Remote remote)
    : reactor_(reactor),
      router_(router),
      log_(log),
      stream_(std::move(stream)),
      remote_(std::move(remote)) {}

void PeerSession::begin(SessionId session) {
  session_ = session;
  open_ = true;
  stream_->start({.received = [this](std::string_view frame) { receive(frame); },
                  .closed = [self = shared_from_this()] { self->end(); },
                  .dropped = [this](const std::string& why) { log_dropped(why); }});
  if (remote_.role != PeerRole::Master) return;
  // All agents connect at the same time after an election. Give each a different phase, so that
  // they do not keep pinging at the same time.
  constexpr std::int64_t kPhases = 1'000;
  check_liveness(ping_interval() / kPhases * (1 + reactor_.clock().now().ns / 1'000 % kPhases));
}

Duration PeerSession::ping_interval() const {
  return remote_.silence_max / std::int64_t{kUnansweredMax};
}

// Pings the master periodically, and closes the session after kUnansweredMax pings without a reply.
// TCP alone cannot detect a master that hangs, because its kernel still acknowledges the data.
// Pings are counted instead of measuring time, because this process may itself have been paused.
void PeerSession::check_liveness(Duration next) {
  if (!open_) return;
  if (unanswered_++ == kUnansweredMax) return abort();
  ping();
  if (remote_.on_late) {
    reactor_.after(std::min(kLateAnswerAfter, ping_interval() / 2), [self = weak_from_this()] {
      const auto session = self.lock();
      if (session && session->open_ && session->unanswered_ > 0) session->remote_.on_late();
    });
  }
  reactor_.after(next, [self = weak_from_this()] {
    if (const auto session = self.lock()) session->check_liveness(session->ping_interval());
  });
}

void PeerSession::ping() {
  ++pings_;
  stream_->write({&kPing, 1});
}

void PeerSession::challenge(std::function<void()> answered) {
  ping();
  challenge_ = pings_;
  challenge_answered_ = std::move(answered);
}

void PeerSession::send_notice(const std::string& notice) { stream_->write(kNotice + notice); }

void PeerSession::send_network(const std::string& message) { stream_->write(kNetwork + message); }

void PeerSession::send_side(std::string_view frame) {
  if (is_open()) stream_->write(kSide + std::string(frame));
}

void PeerSession::abort() {
  keep_alive();
  stream_->close();
  end();
}

void PeerSession::send(const Body& message) {
  if (remote_.on_registered && message.is<AgentRegistered>())
    remote_.on_registered(message.as<AgentRegistered>().agent);
  if (message.is<AgentRegistered>())
    answer_awaited_until_ = reactor_.clock().now() + kAnswerTransitMax;
  // An agent repeats its registration. Skip the repetition while much data is unsent, because a
  // large earlier registration may still be in transit.
  if (message.is<RegisterAgent>() && stream_->unsent() > kRepeatedBytesMax) return;
  Bodies& bodies = reactor_.loop().dispatcher().bodies();
  const bool older = remote_.encoding < kPrioritiesEncoding;
  const std::string bytes = encode_message(
      older ? with_priorities_in_payloads(message, bodies) : message, remote_.encoding);
  if (!bytes.empty()) stream_->write(kMessage + bytes);
}

void PeerSession::send_problem(const std::string& trouble) { stream_->write(kProblem + trouble); }

void PeerSession::send_report(const AgentReport& report) {
  stream_->write(kReport + report.abilities + '\0' + report.conditions);
}

void PeerSession::log_dropped(const std::string& why) {
  log_.write(LogLevel::Error, "frame_dropped", {{"peer", stream_->peer()}, {"why", why}});
}

void PeerSession::closed() {
  keep_alive();
  stream_->close();
  open_ = false;
}

void PeerSession::keep_alive() {
  reactor_.after({}, [self = shared_from_this()] {});
}

// Returns true if `frame` repeats a registration that the master has just answered. Agents repeat
// their registration while a master is busy, and each copy lists all their tasks, so handling it
// again would be expensive.
bool PeerSession::is_repeated_registration(std::string_view frame) const {
  return frame.size() == registration_bytes_ && reactor_.clock().now() < answer_awaited_until_ &&
         std::hash<std::string_view>()(frame) == registration_hash_;
}

void PeerSession::receive(std::string_view frame) {
  unanswered_ = 0;
  if (frame.empty()) return;
  if (!remote_.accepts_frame()) return abort();
  if (frame.front() == kNotice && remote_.on_notice) remote_.on_notice(frame.substr(1));
  if (frame.front() == kNetwork && remote_.on_network) remote_.on_network(frame.substr(1));
  if (frame.front() == kSide && remote_.on_side) remote_.on_side(frame.substr(1));
  if (frame.front() == kPing) stream_->write({&kAnswer, 1});
  if (frame.front() == kAnswer && ++answers_ == challenge_) challenge_answered_();
  if (frame.front() == kProblem) {
    std::string trouble(frame.substr(1, kProblemBytesMax));
    std::erase_if(trouble, [](char letter) { return letter < ' ' || letter > '~'; });
    router_.set_problem(remote_.node, trouble);
  }
  if (frame.front() == kReport && remote_.role == PeerRole::Agent &&
      frame.size() <= kReportBytesMax) {
    const std::size_t end = std::min(frame.find('\0'), frame.size());
    router_.set_report(remote_.node, {std::string(frame.substr(1, end - 1)),
                                      std::string(frame.substr(std::min(end + 1, frame.size())))});
  }
  if (frame.front() != kMessage || is_repeated_registration(frame)) return;
  Bodies& bodies = reactor_.loop().dispatcher().bodies();
  Body message = decode_message(frame.substr(1), remote_.role, bodies, remote_.encoding);
  if (!message) {
    log_dropped("received an unknown or damaged message of " + std::to_string(frame.size()) +
                " bytes");
    return abort();
  }
  // In a registration, replace the principal that the agent claims with the authenticated one.
  if (message.is<RegisterAgent>()) {
    registration_bytes_ = frame.size();
    registration_hash_ = std::hash<std::string_view>()(frame);
    answer_awaited_until_ = {};
    RegisterAgent greeting = message.as<RegisterAgent>();
    if (remote_.may_register && !remote_.may_register(greeting)) return abort();
    greeting.principal = remote_.principal;
    greeting.earlier = remote_.encoding == kPreviousRelease;
    if (remote_.encoding < kPrioritiesEncoding) api::restore_priorities(greeting);
    hold_folder_frameworks(greeting);
    message = bodies.make(std::move(greeting));
  }
  const bool is_removal = message.is<ShutdownAgent>() && message.as<ShutdownAgent>().gone;
  router_.deliver(session_, std::move(message));
  reactor_.schedule_turn();
  // `on_removed` makes the engine close the session, so the engine must handle the message first.
  if (is_removal && remote_.on_removed) reactor_.post(remote_.on_removed);
}

void PeerSession::end() {
  if (!open_) return;
  keep_alive();
  router_.end_session(session_);
  if (remote_.on_lost) remote_.on_lost();
  reactor_.schedule_turn();
  open_ = false;
}

}  // namespace meseta
