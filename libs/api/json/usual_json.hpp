// This file is a fast path for parsing "usual" JSON: a message without maps, in the form that
// to_json() writes. Its members may be in any order, and may be unknown, null or repeated.
//
// The JSON is translated to the protobuf wire format, which the generated code parses much faster
// than reflection can set fields. The result is the same as with the general parser, which handles
// all other input and reports the errors.
#pragma once

#include <google/protobuf/message.h>
#include <simdjson.h>

namespace meseta::api {

// Parses `json` into `message`, which must be empty. Returns false and leaves `message` empty if
// the JSON does not have the usual form. Use this only for short texts, because the thread keeps
// the buffer, and each nesting level may have to move the bytes inside that level.
[[nodiscard]] bool read_json_fast(const simdjson::dom::element& json,
                                  google::protobuf::Message& message);

}  // namespace meseta::api
