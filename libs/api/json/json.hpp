// to_json() and from_json() write and read any protobuf message as JSON, in the format of the Mesos
// API.
//
//     {"type": "SUBSCRIBED", "subscribed": {"framework_id": {"value": "..."}}}
//
// Fields have the same names as in the schema. Enum values are written as names, bytes in base64,
// and maps as objects. We cannot use protobuf's own JSON mapping, because it writes 64-bit integers
// as strings, and clients expect numbers.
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

// Returns `message` as JSON. Fields are in the order of the schema, and map entries are sorted by
// key. A field that is not set is still written if it has a default value and is not deprecated.
[[nodiscard]] std::string to_json(const google::protobuf::Message& message);
// Like to_json(), but produces standard JSON, which the readers of HTTP pages expect. Infinity and
// NaN become strings such as `"Infinity"`, and bytes that are not valid UTF-8 become U+FFFD.
[[nodiscard]] std::string to_standard_json(const google::protobuf::Message& message);

// Parses `text` into `message`. Tolerates what clients are known to send: unknown fields are
// ignored, null means that a field is not set, a single value may stand for a list, and numbers and
// booleans may be strings. Fails for invalid JSON, values of the wrong type, missing required
// fields, and unknown names in a required enum field. Unknown names in other enum fields are
// ignored. An error message begins with the field, as in `accept.offer_ids[1].value: expected a
// string, not 3`.
[[nodiscard]] Result<void> from_json(std::string_view text, google::protobuf::Message& message);
// Like from_json(), but allows required fields to be missing, so that the caller can fill them in.
[[nodiscard]] Result<void> from_partial_json(std::string_view text,
                                             google::protobuf::Message& message);
[[nodiscard]] Result<void> check_required(const google::protobuf::Message& message);

// Returns the names and values of the members of a JSON object that are numbers. The list is empty
// if `text` is not a JSON object.
[[nodiscard]] std::vector<std::pair<std::string, double>> numbers_in(std::string_view text);

}  // namespace meseta::api
