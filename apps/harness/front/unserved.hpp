// unserved() answers requests for features that only a real cluster has.
#pragma once

#include <optional>
#include <string_view>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta::harness {

// Returns the response to a request for a feature that a simulated cluster lacks, or nothing if the
// cluster can serve the request. `path` is the request's route.
[[nodiscard]] std::optional<HttpResponse> unserved(std::string_view path,
                                                   const HttpRequest& request);

}  // namespace meseta::harness
