// A usual ACKNOWLEDGE is a valid one in JSON that has each field once, and no other.
//
// Most calls that a master gets are such, so they are read and written without a message of
// protobuf. The result of reading is that of the general reader, which also has the errors.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "api/scheduler.hpp"

namespace meseta::api {

// Nothing for any other text.
[[nodiscard]] std::optional<SchedulerCall> read_usual_ack(std::string_view json);

struct AckTexts {
  std::string_view framework;
  std::string_view agent;
  std::string_view task;
  std::string_view uuid;  // Bytes.
};

// The same text as to_json() makes of the call.
[[nodiscard]] std::string write_usual_ack(const AckTexts& ack);

}  // namespace meseta::api
