#include "backends/linux/io/net/media_types.hpp"

#include <algorithm>

#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::string_view kJson = "application/json";
constexpr std::string_view kProtobuf = "application/x-protobuf";

std::string_view trimmed(std::string_view text) {
  const std::size_t begin = text.find_first_not_of(" \t");
  if (begin == std::string_view::npos) return {};
  return text.substr(begin, text.find_last_not_of(" \t") - begin + 1);
}

// Removes everything up to and including the first `end` from `text`. Returns the part before
// `end`, without surrounding spaces.
std::string_view take_until(char end, std::string_view& text) {
  const std::string_view part = text.substr(0, text.find(end));
  text.remove_prefix(std::min(text.size(), part.size() + 1));
  return trimmed(part);
}

// Returns true if the parameters of a media range include the weight `q=0`, which means that the
// client does not accept the range.
bool excludes(std::string_view parameters) {
  while (!parameters.empty()) {
    const std::string_view parameter = take_until(';', parameters);
    if (parameter.size() < 3 || !equals_ignoring_case(parameter.substr(0, 2), "q=")) continue;
    return parameter.find_first_of("123456789") == std::string_view::npos;
  }
  return false;
}

// Returns true if the Accept header allows `type`. The most specific media range that matches the
// type decides.
bool allows(std::string_view accept, std::string_view type) {
  std::size_t specific = 0;
  bool allowed = false;
  while (!accept.empty()) {
    std::string_view item = take_until(',', accept);
    const std::string_view range = take_until(';', item);
    const std::size_t rank = equals_ignoring_case(range, type)              ? 3
                             : equals_ignoring_case(range, "application/*") ? 2
                             : range == "*/*" || range == "*"               ? 1
                                                                            : 0;
    if (rank <= specific) continue;
    specific = rank;
    allowed = !excludes(item);
  }
  return allowed;
}

}  // namespace

std::string_view media_type(api::Encoding encoding) {
  return encoding == api::Encoding::Json ? kJson : kProtobuf;
}

std::expected<api::Encoding, HttpResponse> encoding_of(const HttpRequest& request,
                                                       const std::string& header) {
  std::string_view rest = request.header(header);
  // Parameters after the `;` are ignored, because neither supported type has any.
  const std::string_view type = take_until(';', rest);
  if (equals_ignoring_case(type, kJson)) return api::Encoding::Json;
  if (equals_ignoring_case(type, kProtobuf)) return api::Encoding::Protobuf;
  if (type.empty())
    return std::unexpected(refused(
        400, "The " + header + " is missing: expected application/json or application/x-protobuf"));
  return std::unexpected(
      refused(415, header + ": '" + std::string(type) +
                       "': expected application/json or application/x-protobuf"));
}

std::optional<api::Encoding> accepted_encoding(std::string_view accept) {
  if (trimmed(accept).empty() || allows(accept, kJson)) return api::Encoding::Json;
  if (allows(accept, kProtobuf)) return api::Encoding::Protobuf;
  return std::nullopt;
}

std::expected<CallEncodings, HttpResponse> call_encodings(const HttpRequest& request) {
  if (request.method != "POST") return std::unexpected(wrong_method(request, "POST"));
  const auto call = encoding_of(request);
  TRY(call);
  const auto answer = accepted_encoding(request.header_list("Accept"));
  if (answer) return CallEncodings{*call, *answer};
  return std::unexpected(
      refused(406, "The Accept header allows neither application/json nor application/x-protobuf"));
}

HttpResponse encoded_response(std::string body, api::Encoding encoding) {
  return {.headers = {{"Content-Type", std::string(media_type(encoding))}},
          .body = std::move(body)};
}

HttpResponse wrong_method(const HttpRequest& request, const std::string& allowed) {
  HttpResponse response =
      refused(405, "Method " + request.method + " is not allowed: expected " + allowed);
  response.headers.emplace_back("Allow", allowed);
  return response;
}

}  // namespace meseta
