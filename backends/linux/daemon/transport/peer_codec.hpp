// The peer codec is the encoding of messages between masters and agents: the number of the kind,
// then the fields as in histories.
//
// It decodes only messages that the sender's role may send. So a peer cannot inject other events,
// such as reports of a backend or calls of operators.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/event/bodies.hpp"

namespace meseta {

enum class PeerRole : std::uint8_t { Master, Agent };

// Empty if the version `encoding` does not have this message.
[[nodiscard]] std::string encode_message(const Body& message, std::uint32_t encoding = kEncoding);

// An empty body if the sender may not send this kind of message, or if the bytes are invalid.
[[nodiscard]] Body decode_message(std::string_view bytes, PeerRole sender, Bodies& bodies,
                                  std::uint32_t encoding = kEncoding);

}  // namespace meseta
