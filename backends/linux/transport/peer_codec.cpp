#include "backends/linux/transport/peer_codec.hpp"

#include "engine/event/decoder.hpp"
#include "engine/event/visit_body.hpp"

namespace meseta {

namespace {

using FromMaster = TypeList<AgentRegistered, ShutdownAgent, RunTask, RunTaskGroup, KillTask,
                            ShutdownFramework, AckForward, ApplyOperation, OperationAckForward,
                            MissedTasks, Drain, AgentRefused, ShutdownExecutor, MessageToExecutor>;
using FromAgent = TypeList<RegisterAgent, Update, OperationUpdate, ExitedExecutor, AgentTotal,
                           UnregisterAgent, MessageToFramework>;

template <class... Messages>
Body decode_one_of(Kind kind, Decoder& decoder, Bodies& bodies, TypeList<Messages...>) {
  Body body;
  const auto attempt = [&]<EventType Message>(Message message) {
    if (kind != kind_of<Message>) return;
    decoder.decode(message);
    if (decoder.done()) body = bodies.make(std::move(message));
  };
  (attempt(Messages{}), ...);
  return body;
}

}  // namespace

std::string encode_message(const Body& message, std::uint32_t encoding) {
  if (message.is<AgentRefused>() && encoding < 8) return {};
  std::string bytes;
  Encoder encoder(bytes, encoding);
  encoder.put_word(message.kind());
  visit_body(message, [&](const auto& content) { encoder.encode(content); });
  return bytes;
}

Body decode_message(std::string_view bytes, PeerRole sender, Bodies& bodies,
                    std::uint32_t encoding) {
  Decoder decoder(encoding);
  decoder.feed(bytes);
  const std::uint64_t kind = decoder.get_word();
  if (kind > UINT16_MAX) return {};
  return sender == PeerRole::Master
             ? decode_one_of(static_cast<Kind>(kind), decoder, bodies, FromMaster{})
             : decode_one_of(static_cast<Kind>(kind), decoder, bodies, FromAgent{});
}

}  // namespace meseta
