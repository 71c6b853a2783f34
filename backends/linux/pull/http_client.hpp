// HttpClient sends requests to a registry, one after the other.
#pragma once

#include <curl/curl.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/pull/limits.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct HttpRequest {
  std::string url;
  std::vector<std::string> headers;        // `Name: value`. Other hosts get no Authorization.
  std::string form = {};                   // Sent by POST; empty: GET.
  long seconds_max = kDocumentSecondsMax;  // From the first byte sent to the last received.
};

struct HttpAnswer {
  long status = 0;        // 0: the server does not speak TLS.
  std::string challenge;  // How to authenticate: the value of WWW-Authenticate.
};

class HttpClient {
 public:
  // `local`: the registry is on this computer, so it needs no proxy.
  explicit HttpClient(bool local) : curl_(curl_easy_init(), curl_easy_cleanup), local_(local) {}

  // `take` gets the body of an answer with the status 200. Others have none that matters. Blocks,
  // but not for longer than a minute without a byte, or than the request allows.
  [[nodiscard]] Result<HttpAnswer> send(const HttpRequest& request, std::int64_t bytes_max,
                                        const std::function<Result<void>(std::string_view)>& take);
  // The same for a short text. Empty unless the status is 200.
  [[nodiscard]] Result<HttpAnswer> send(const HttpRequest& request, std::string& body);

 private:
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl_;
  bool local_;
};

}  // namespace meseta
