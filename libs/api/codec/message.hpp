// parse() and serialize() read and write whole messages, as JSON or protobuf.
#pragma once

#include <google/protobuf/arena.h>
#include <google/protobuf/message.h>

#include <array>
#include <cstddef>
#include <string>
#include <string_view>

#include "api/encoding.hpp"
#include "engine/base/result.hpp"

namespace meseta::api {

// A short-lived message with many allocations, such as a call or an event. They all come from one
// arena, which begins with a buffer in this object and is freed at once.
template <class Message>
class ArenaMessage {
 public:
  ArenaMessage() = default;
  ArenaMessage(const ArenaMessage&) = delete;
  ArenaMessage& operator=(const ArenaMessage&) = delete;

  Message& operator*() { return *message_; }
  Message* operator->() { return message_; }

 private:
  alignas(std::max_align_t) std::array<char, 4'096> buffer_;
  google::protobuf::Arena arena_{buffer_.data(), buffer_.size()};
  // Arena::Create() of protobuf 3.21 would leave the message's fields on the heap.
  Message* message_ = Message::default_instance().New(&arena_);
};

// Refuses a message without a required field. Errors name the field.
[[nodiscard]] Result<void> parse(std::string_view body, Encoding encoding,
                                 google::protobuf::Message& to);
[[nodiscard]] std::string serialize(const google::protobuf::Message& message, Encoding encoding);
// The same with standard JSON, so that no number or name of a framework breaks the tools of
// operators.
[[nodiscard]] std::string serialize_for_readers(const google::protobuf::Message& message,
                                                Encoding encoding);

}  // namespace meseta::api
