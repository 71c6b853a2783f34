// HttpAuthenticator is the interface of modules that find out which client has sent a request.
//
// It is asked about each request that --credentials do not identify, except those of executors.
// Several background threads call it at once, so it may wait for another server.
#pragma once

#include <optional>
#include <string>

#include "engine/base/result.hpp"
#include "modules/named_values.hpp"

namespace meseta {

struct AuthenticationRequest {
  std::string method;
  std::string path;
  NamedValues headers;   // With names in lower case.
  std::string bearer;    // The token of the header `Authorization: Bearer`. Empty: none.
  std::string user;      // Of the header `Authorization: Basic`. Empty: none.
  std::string password;  // Of the same header.
};

class HttpAuthenticator {
 public:
  HttpAuthenticator() = default;
  HttpAuthenticator(const HttpAuthenticator&) = delete;
  HttpAuthenticator& operator=(const HttpAuthenticator&) = delete;
  virtual ~HttpAuthenticator() = default;

  // The client's principal: 1 to 1024 bytes without control characters. None: the request has no
  // credential for this module. Refused: it has an invalid one, and the client is told why.
  [[nodiscard]] virtual Result<std::optional<std::string>> authenticate(
      const AuthenticationRequest& request) const = 0;
};

}  // namespace meseta
