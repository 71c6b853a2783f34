// This file is a fast path for the usual ACKNOWLEDGE call: a valid call in JSON that has each field
// exactly once, and no other fields.
//
// Most calls that a master receives have this form, so they are read and written without a protobuf
// message. The result is the same as with the general parser, which handles all other input and
// reports the errors.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "api/scheduler.hpp"

namespace meseta::api {

// Parses a plain, valid ACKNOWLEDGE call. Returns std::nullopt for any other text, which the caller
// must pass to the general parser.
[[nodiscard]] std::optional<SchedulerCall> read_ack_fast(std::string_view json);

struct AckTexts {
  std::string_view framework;
  std::string_view agent;
  std::string_view task;
  std::string_view uuid;  // The raw bytes of the uuid, not encoded in base64.
};

// Returns the ACKNOWLEDGE call as JSON, exactly as to_json() would write it.
[[nodiscard]] std::string write_ack_fast(const AckTexts& ack);

}  // namespace meseta::api
