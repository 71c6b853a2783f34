// A media type is the encoding in which a client of the v1 APIs writes, or wants its answer.
#pragma once

#include <optional>
#include <string_view>

#include "api/encoding.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "engine/base/result.hpp"

namespace meseta {

[[nodiscard]] std::string_view media_type(api::Encoding encoding);

// The encoding of the request's body. An error is the answer to the client.
[[nodiscard]] tl::expected<api::Encoding, HttpResponse> encoding_of(
    const HttpRequest& request, const std::string& header = "Content-Type");

// The encoding for an Accept header; JSON if it accepts both, nothing if it accepts neither.
[[nodiscard]] std::optional<api::Encoding> accepted(std::string_view accept);

struct CallEncodings {
  api::Encoding call;
  api::Encoding answer;
};
// Of a call of the operator API, which must be a POST. An error is the answer to the client.
[[nodiscard]] tl::expected<CallEncodings, HttpResponse> call_encodings(const HttpRequest& request);

[[nodiscard]] HttpResponse encoded_response(std::string body, api::Encoding encoding);
// Status 405. `allowed`: as in `GET, PUT`.
[[nodiscard]] HttpResponse wrong_method(const HttpRequest& request, const std::string& allowed);

}  // namespace meseta
