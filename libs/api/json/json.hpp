// to_json() and from_json() write and read any message as JSON, in the format of the Mesos API.
//
//     {"type": "SUBSCRIBED", "subscribed": {"framework_id": {"value": "..."}}}
//
// Fields have the names of the schema. Enums are names, bytes are base64, maps are objects. The
// JSON of protobuf itself is different: it has 64-bit integers as strings, but clients expect
// numbers.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/result.hpp"

namespace google::protobuf {
class Message;
}

namespace meseta::api {

// Fields have the order of the schema, and maps that of their keys. A field that is not set is
// written if it has a default and is not deprecated.
[[nodiscard]] std::string to_json(const google::protobuf::Message& message);
// The same, but infinity and NaN are texts: `"Infinity"`, and bytes that are not UTF-8 are U+FFFD.
// Readers of pages expect standard JSON.
[[nodiscard]] std::string to_standard_json(const google::protobuf::Message& message);

// Reads `message`. It accepts what clients are known to send: unknown fields are ignored, null
// means that the field is not set, a list may be a single value, numbers and booleans may be
// strings. Refuses invalid JSON, values of the wrong type, missing required fields, and unknown
// names in a required enum; in other enums they are ignored. Errors begin with the field:
// `accept.offer_ids[1].value: expected a string, not 3`.
[[nodiscard]] Result<void> from_json(std::string_view text, google::protobuf::Message& message);
// As from_json(), but required fields may be missing. The caller fills them in.
[[nodiscard]] Result<void> from_partial_json(std::string_view text,
                                             google::protobuf::Message& message);
[[nodiscard]] Result<void> check_required(const google::protobuf::Message& message);

// The members of a JSON object that are numbers. Empty for any other text.
[[nodiscard]] std::vector<std::pair<std::string, double>> numbers_in(std::string_view text);

}  // namespace meseta::api
