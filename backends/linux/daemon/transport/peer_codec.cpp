#include "backends/linux/daemon/transport/peer_codec.hpp"

#include "engine/event/decoder.hpp"

namespace meseta {

namespace {

using FromMaster = TypeList<AgentRegistered, ShutdownAgent, RunTask, RunTaskGroup, KillTask,
                            ShutdownFramework, AckForward, ApplyOperation, OperationAckForward,
                            MissedTasks, Drain, AgentRefused, ShutdownExecutor, MessageToExecutor>;
using FromAgent = TypeList<RegisterAgent, Update, OperationUpdate, ExitedExecutor, AgentTotal,
                           UnregisterAgent, MessageToFramework>;

template <class... Messages>
bool is_one_of(std::uint64_t kind, TypeList<Messages...>) {
  return ((kind == kind_of<Messages>) || ...);
}

}  // namespace

std::string encode_message(const Body& message, std::uint32_t encoding) {
  if (message.is<AgentRefused>() && encoding < 8) return {};
  const bool spares = message.is<Drain>() && !message.as<Drain>().spared.empty();
  if (spares && encoding < Drain::kSparingEncoding) return {};
  std::string bytes;
  Encoder encoder(bytes, encoding);
  encoder.put_word(message.kind());
  encode_body(encoder, message);
  return bytes;
}

Body decode_message(std::string_view bytes, PeerRole sender, Bodies& bodies,
                    std::uint32_t encoding) {
  Decoder decoder(encoding);
  decoder.feed(bytes);
  const std::uint64_t kind = decoder.get_word();
  const bool allowed =
      sender == PeerRole::Master ? is_one_of(kind, FromMaster{}) : is_one_of(kind, FromAgent{});
  return allowed ? decode_body(decoder, kind, bodies) : Body();
}

}  // namespace meseta
