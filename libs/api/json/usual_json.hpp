// Usual JSON is a message as to_json() writes it, without maps. Its members may have any order, and
// may be unknown, null or repeated.
//
// It is translated to the wire format, which the generated code reads much faster than reflection
// sets fields. The result is that of the general reader, which also has the errors.
#pragma once

#include <google/protobuf/message.h>
#include <simdjson.h>

namespace meseta::api {

// `message` must be empty. For any other JSON it stays so, and the result is false. Only for short
// texts: the thread keeps the buffer, and each level of a message can move the bytes inside it.
[[nodiscard]] bool read_usual_json(const simdjson::dom::element& json,
                                   google::protobuf::Message& message);

}  // namespace meseta::api
