// Login is which clients must authenticate for a part of a daemon's API (basic authentication).
//
// Frameworks, agents, readers and writers have a realm each.
#pragma once

#include <optional>
#include <string>
#include <tl/expected.hpp>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

struct Login {
  std::string realm;
  bool required = false;  // Else a missing or invalid credential is ignored.

  // The client's principal, which Authenticator has found, or none. An error is the answer to the
  // client.
  using Identity = tl::expected<std::optional<std::string>, HttpResponse>;
  [[nodiscard]] Identity authenticate(const HttpRequest& request) const;
};

}  // namespace meseta
