// The peer codec encodes the messages between masters and agents. A message is the number of its
// kind, followed by its fields in the same encoding as in history files.
//
// The decoder accepts only the messages that the sender's role may send. So a peer cannot inject
// other events, such as the reports of a backend or the calls of operators.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/event/bodies.hpp"

namespace meseta {

enum class PeerRole : std::uint8_t { Master, Agent };

// Returns the encoded message, or an empty string if the protocol version `encoding` cannot express
// this message.
[[nodiscard]] std::string encode_message(const Body& message, std::uint32_t encoding = kEncoding);

// Returns the decoded message. Returns an empty Body if the bytes are invalid, or if `sender` may
// not send this kind of message.
[[nodiscard]] Body decode_message(std::string_view bytes, PeerRole sender, Bodies& bodies,
                                  std::uint32_t encoding = kEncoding);

}  // namespace meseta
