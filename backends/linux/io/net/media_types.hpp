// These functions handle the media types of the v1 APIs. A media type says whether a request or its
// response is encoded in JSON or in protobuf.
#pragma once

#include <optional>
#include <string_view>

#include "api/encoding.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "engine/base/result.hpp"

namespace meseta {

[[nodiscard]] std::string_view media_type(api::Encoding encoding);

// Returns the encoding that `header` gives for the request's body. An error holds the response to
// send to the client.
[[nodiscard]] std::expected<api::Encoding, HttpResponse> encoding_of(
    const HttpRequest& request, const std::string& header = "Content-Type");

// Returns the encoding that an Accept header allows: JSON if it allows both encodings, and nothing
// if it allows neither.
[[nodiscard]] std::optional<api::Encoding> accepted_encoding(std::string_view accept);

struct CallEncodings {
  api::Encoding call;
  api::Encoding answer;
};
// Returns the encodings of an operator API call and of its response. The request must be a POST. An
// error holds the response to send to the client.
[[nodiscard]] std::expected<CallEncodings, HttpResponse> call_encodings(const HttpRequest& request);

[[nodiscard]] HttpResponse encoded_response(std::string body, api::Encoding encoding);
// Returns a response with status 405. `allowed` lists the permitted methods, as in `GET, PUT`.
[[nodiscard]] HttpResponse wrong_method(const HttpRequest& request, const std::string& allowed);

}  // namespace meseta
