#include "planning/calibrate/mock_agent.hpp"

#include <string>
#include <utility>

#include "backends/linux/daemon/transport/peer_codec.hpp"
#include "backends/linux/daemon/transport/peer_session.hpp"
#include "engine/resources/text_form.hpp"
#include "model/components/unwrap.hpp"

namespace meseta::planning {

namespace {

// The framing constants, which must match FrameStream and PeerSession.
constexpr std::size_t kFrameSizeBytes = 4;
constexpr char kMessageFrame = 'm';

}  // namespace

MockAgent::MockAgent(MasterConnections& wires, Bodies& bodies, AgentArrivals& arrivals,
                     std::uint32_t index)
    : wires_(wires),
      bodies_(bodies),
      arrivals_(arrivals),
      info_(make_ref(AgentInfo{.hostname = Text("agent-" + std::to_string(index)),
                               .resources = unwrap(parse_resources(
                                   "cpus:32;mem:131072;disk:500000;ports:[31000-32000]")),
                               .ip = Text("127.0.0.1"),
                               .port = Text("5051")})),
      latest_update_{.high = index, .low = 0} {}

void MockAgent::connect() {
  upgraded_ = false;
  connection_ = wires_.open([this](std::string_view bytes) {
    return upgraded_ ? read_frame(bytes) : read_upgrade(bytes);
  });
  wires_.write(connection_, "GET /peer?process=" + info_->hostname.str() +
                                "&version=" + peer_version() +
                                " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: Upgrade\r\n"
                                "Upgrade: meseta\r\n\r\n");
}

void MockAgent::disconnect() { wires_.close(connection_); }

std::size_t MockAgent::read_upgrade(std::string_view bytes) {
  constexpr std::string_view kEndOfHead = "\r\n\r\n";
  const std::size_t end = bytes.find(kEndOfHead);
  if (end == std::string_view::npos) return 0;
  if (!bytes.starts_with("HTTP/1.1 101")) {
    wires_.fail("the master refused an agent: " + std::string(bytes.substr(0, bytes.find('\r'))));
  }
  upgraded_ = true;
  RegisterAgent greeting{.agent = identity_.agent, .info = info_, .cluster = identity_.cluster};
  for (const RunTask& run : tasks_) {
    greeting.tasks.push_back({.framework = run.framework,
                              .task = run.task,
                              .state = TaskState::Running,
                              .status_state = TaskState::Running,
                              .owner = run.owner});
  }
  send(bodies_.make(std::move(greeting)));
  return end + kEndOfHead.size();
}

std::size_t MockAgent::read_frame(std::string_view bytes) {
  if (bytes.size() < kFrameSizeBytes) return 0;
  std::size_t size = 0;
  for (std::size_t i = 0; i < kFrameSizeBytes; ++i) {
    size |= std::size_t{static_cast<unsigned char>(bytes[i])} << (8 * i);
  }
  if (bytes.size() < kFrameSizeBytes + size) return 0;
  const std::string_view frame = bytes.substr(kFrameSizeBytes, size);
  if (!frame.starts_with(kMessageFrame)) return kFrameSizeBytes + size;
  const Body message = decode_message(frame.substr(1), PeerRole::Master, bodies_);
  if (message.is<AgentRegistered>()) {
    identity_ = message.as<AgentRegistered>();
    ++arrivals_.registrations;
  } else if (message.is<RunTask>()) {
    tasks_.push_back(message.as<RunTask>());
    ++arrivals_.tasks;
  } else if (message.is<KillTask>()) {
    ++arrivals_.kills;
  } else if (message.is<AckForward>()) {
    ++arrivals_.acknowledgements;
  } else if (!message.is<ShutdownFramework>()) {
    wires_.fail(std::string("an agent got the unexpected message ") +
                (message ? kind_name(message.kind()) : "of an unknown type"));
  }
  return kFrameSizeBytes + size;
}

void MockAgent::report(TaskState state) {
  ++latest_update_.low;
  send(bodies_.make(Update{{.framework = tasks_.back().framework,
                            .agent = identity_.agent,
                            .task = tasks_.back().task->name,
                            .uuid = latest_update_,
                            .state = state,
                            .latest_state = state,
                            .source = StatusSource::Executor}}));
  if (is_terminal(state)) tasks_.pop_back();
}

void MockAgent::send(const Body& message) {
  const std::string frame = kMessageFrame + encode_message(message);
  std::string size;
  for (std::size_t i = 0; i < kFrameSizeBytes; ++i)
    size += static_cast<char>(frame.size() >> (8 * i));
  wires_.write(connection_, size + frame);
}

}  // namespace meseta::planning
