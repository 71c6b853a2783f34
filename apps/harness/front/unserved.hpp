// unserved() is the answer to a request for something that only a real cluster has.
#pragma once

#include <optional>
#include <string_view>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta::harness {

// `path`: the route of the request. None if a simulated cluster can serve it.
[[nodiscard]] std::optional<HttpResponse> unserved(std::string_view path,
                                                   const HttpRequest& request);

}  // namespace meseta::harness
