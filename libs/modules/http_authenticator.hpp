// HttpAuthenticator is the interface of modules that identify the client that has sent an HTTP
// request.
//
// The module is called for each request whose client is not identified by --credentials, except for
// the requests of executors. Several background threads call the module concurrently, so a call may
// block, for example to ask another server.
#pragma once

#include <optional>
#include <string>

#include "engine/base/result.hpp"
#include "modules/named_values.hpp"

namespace meseta {

struct AuthenticationRequest {
  std::string method;
  std::string path;
  NamedValues headers;  // The request's headers, with their names in lower case.
  // The token from the header `Authorization: Bearer`, or empty if there is none.
  std::string bearer;
  // The user name from the header `Authorization: Basic`, or empty if there is none.
  std::string user;
  std::string password;  // The password from the header `Authorization: Basic`.
};

class HttpAuthenticator {
 public:
  HttpAuthenticator() = default;
  HttpAuthenticator(const HttpAuthenticator&) = delete;
  HttpAuthenticator& operator=(const HttpAuthenticator&) = delete;
  virtual ~HttpAuthenticator() = default;

  // Returns the client's principal, which must have 1 to 1024 bytes and no control characters.
  // Returns nothing if the request has no credential that this module understands. Returns an error
  // if the credential is invalid, and the client then sees the error's message.
  [[nodiscard]] virtual Result<std::optional<std::string>> authenticate(
      const AuthenticationRequest& request) const = 0;
};

}  // namespace meseta
