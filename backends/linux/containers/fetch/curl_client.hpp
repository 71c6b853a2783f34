// CurlClient is a blocking client for servers outside the cluster, such as registries.
//
// It sends one request after the other, follows redirects, and speaks only HTTP and HTTPS. It
// verifies certificates by the system's authorities, or by those in SSL_CERT_FILE and SSL_CERT_DIR.
//
// After a passing error, such as 503 or a broken connection, it repeats the request a few times. It
// asks only for the rest of a body, if it can tell that the body is still the same.
#pragma once

#include <curl/curl.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

class CurlClient {
 public:
  struct Options {
    std::string user_agent;                           // Some servers refuse clients without a name.
    std::string too_long = "the answer is too long";  // The error beyond Request::bytes_max.
    bool uses_proxy = true;                           // The environment names the proxy.
    bool follows_https_to_http = false;
    bool stops_early = false;      // It reads no body after an error status or too large a length.
    bool waits_for_server = true;  // It also repeats a request that has reached no server.
    long redirects_max = 10;
    long connect_seconds_max = 30;
    long stall_seconds_max = 60;  // Without receiving a byte.
  };
  struct Request {
    std::string url;
    std::vector<std::string> headers;  // `Name: value`. Other hosts get no Authorization.
    std::string form;                  // Sent by POST; empty: GET.
    std::int64_t bytes_max = 0;
    long seconds_max = 0;    // From the first byte sent to the last received; 0: no limit.
    bool immutable = false;  // The URL has the digest of the body.
    bool head = false;       // Asks for the headers only.
  };
  struct Answer {
    long status = 0;         // 0: the TLS handshake failed, as with a server that has no TLS.
    std::string tls_error;   // Why it failed.
    std::string challenge;   // How to authenticate: the value of WWW-Authenticate.
    std::string error_body;  // Its beginning, if the status is not 200.
    std::string attempts;  // Why there was no further attempt, for the end of a message; or empty.
    std::string digest;    // The value of Docker-Content-Digest.
  };
  // Gets the body in parts. It holds nothing after a status other than 200.
  struct Sink {
    std::function<Result<void>(std::string_view)> take;
    std::function<Result<void>()> clear;
  };

  // Reads SSL_CERT_FILE now, for a process that is about to give up the right to do so.
  static void read_authorities();
  static void trust_authorities(CURL* curl);  // For a transfer of another protocol.

  explicit CurlClient(Options options) : options_(std::move(options)) {}

  [[nodiscard]] Result<Answer> send(const Request& request, const Sink& sink);

 private:
  struct Transfer;

  [[nodiscard]] CURLcode attempt(Transfer& transfer);

  Options options_;
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl_{curl_easy_init(), curl_easy_cleanup};
};

}  // namespace meseta
