// CurlClient is a blocking HTTP client for servers outside the cluster, such as image registries.
//
// It sends one request at a time, follows redirects, and supports only HTTP and HTTPS. It verifies
// certificates against the system's certificate authorities, or against the authorities in
// SSL_CERT_FILE and SSL_CERT_DIR.
//
// After a transient error, such as status 503 or a broken connection, it retries the request a few
// times. A retry resumes the download where it stopped, if the client can tell that the body has
// not changed.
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
    std::string user_agent;  // The User-Agent header. Some servers refuse clients that send none.
    // The error message for a body that is larger than Request::bytes_max.
    std::string too_long_message = "the answer is too long";
    bool uses_proxy = true;  // If true, the proxy named in the environment is used.
    bool follows_https_to_http = false;
    // If true, the body is not read when the status is an error or the announced length is too
    // large.
    bool stops_early = false;
    // If true, a request is also retried after a timeout or when the server cannot be reached.
    bool waits_for_server = true;
    long redirects_max = 10;
    long connect_seconds_max = 30;
    // The longest time that a transfer may go without receiving a byte.
    long stall_seconds_max = 60;
  };
  struct Request {
    std::string url;
    // Extra headers as `Name: value`. Authorization is not sent after a redirect to another host.
    std::vector<std::string> headers;
    std::string form;  // The form data to send with POST. If empty, the request is a GET.
    std::int64_t bytes_max = 0;
    // The time limit for the whole request, including retries. 0 means no limit.
    long seconds_max = 0;
    // True if the URL contains the digest of the body, so that the body cannot change between
    // attempts.
    bool immutable = false;
    bool head = false;  // If true, only the headers are requested (HEAD).
  };
  struct Answer {
    // The HTTP status, or 0 if the TLS handshake failed, as it does with a server without TLS.
    long status = 0;
    std::string tls_error;   // The reason why the TLS handshake failed. It is empty otherwise.
    std::string challenge;   // The value of WWW-Authenticate, which says how to authenticate.
    std::string error_body;  // The beginning of the response body, if the status is not 200.
    // A suffix for an error message that says why the client stopped retrying, such as " (4
    // attempts)". It may be empty.
    std::string attempts_text;
    std::string digest;  // The value of Docker-Content-Digest.
  };
  // A Sink receives the response body in parts through `take`. `clear` discards all parts received
  // so far. After a status other than 200, the sink is left empty.
  struct Sink {
    std::function<Result<void>(std::string_view)> take;
    std::function<Result<void>()> clear;
  };

  // Reads SSL_CERT_FILE immediately. A process calls this before it drops the privileges that it
  // needs to read the file.
  static void read_authorities();
  // Makes `curl` trust the same certificate authorities as this class. It is meant for transfers by
  // other protocols, such as FTPS.
  static void trust_authorities(CURL* curl);

  explicit CurlClient(Options options) : options_(std::move(options)) {}

  [[nodiscard]] Result<Answer> send(const Request& request, const Sink& sink);

 private:
  struct Transfer;

  [[nodiscard]] CURLcode attempt(Transfer& transfer);

  Options options_;
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl_{curl_easy_init(), curl_easy_cleanup};
};

}  // namespace meseta
