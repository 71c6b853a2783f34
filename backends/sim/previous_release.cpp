#include "backends/sim/previous_release.hpp"

#include <string>

#include "engine/base/check.hpp"
#include "engine/event/decoder.hpp"

namespace meseta {

namespace {

constexpr std::uint32_t kPreviousEncoding = 7;

}  // namespace

Body in_previous_release(const Body& message, Bodies& bodies) {
  if (message.is<AgentRefused>()) return {};
  if (message.is<Drain>() && !message.as<Drain>().spared.empty()) return {};
  std::string bytes;
  Encoder encoder(bytes, kPreviousEncoding);
  encode_body(encoder, message);
  Decoder decoder(kPreviousEncoding);
  decoder.feed(bytes);
  Body arrives = decode_body(decoder, message.kind(), bodies);
  CHECK(arrives);
  if (!arrives.is<RegisterAgent>()) return arrives;
  RegisterAgent registration = arrives.as<RegisterAgent>();
  registration.earlier = true;
  return bodies.take(registration);
}

}  // namespace meseta
