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

// Holds a short-lived protobuf message that needs many allocations, such as a call or an event. All
// allocations come from one arena, which starts with a buffer inside this object and is freed in
// one step.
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
  // We use New(), because Arena::Create() in protobuf 3.21 would allocate the message's fields on
  // the heap.
  Message* message_ = Message::default_instance().New(&arena_);
};

// Parses `body` into `to`. Fails if a required field is missing. An error message names the invalid
// field.
[[nodiscard]] Result<void> parse(std::string_view body, Encoding encoding,
                                 google::protobuf::Message& to);
[[nodiscard]] std::string serialize(const google::protobuf::Message& message, Encoding encoding);
// Like serialize(), but writes strictly standard JSON, so that an unusual number or name from a
// framework cannot break the tools of operators.
[[nodiscard]] std::string serialize_strict(const google::protobuf::Message& message,
                                           Encoding encoding);

}  // namespace meseta::api
