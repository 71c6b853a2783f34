#include "backends/linux/fetch/curl_client.hpp"

#include <strings.h>

#include <array>
#include <cstdlib>

namespace meseta {

namespace {

constexpr std::size_t kChallengeMax = 4096;  // Bytes.

struct Incoming {
  CURL* curl;
  const CurlClient::Take& take;
  std::int64_t left;  // Bytes.
  Result<void> taken;
};

long status_of(CURL* curl) {
  long status = 0;
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
  return status;
}

std::size_t take_data(char* data, std::size_t /*always 1*/, std::size_t size, void* context) {
  auto& incoming = *static_cast<Incoming*>(context);
  incoming.left -= static_cast<std::int64_t>(size);
  if (incoming.left < 0) return 0;  // A smaller number ends the transfer.
  if (status_of(incoming.curl) == 200) incoming.taken = incoming.take({data, size});
  return incoming.taken ? size : 0;
}

// Of several challenges, one for a token counts: registries that know both prefer it.
std::string challenge_of(CURL* curl) {
  constexpr int kAfterRedirects = -1;
  std::string challenge;
  curl_header* header = nullptr;
  for (std::size_t i = 0; curl_easy_header(curl, "WWW-Authenticate", i, CURLH_HEADER,
                                           kAfterRedirects, &header) == CURLHE_OK;
       ++i) {
    const std::string_view value = header->value;
    const bool token = value.size() > 6 && strncasecmp(header->value, "bearer", 6) == 0;
    if ((token || challenge.empty()) && value.size() <= kChallengeMax) challenge = value;
  }
  return challenge;
}

}  // namespace

Result<CurlClient::Answer> CurlClient::send(const Request& request, const Take& take) {
  CURL* const curl = curl_.get();
  Incoming incoming{curl, take, request.bytes_max, {}};
  std::array<char, CURL_ERROR_SIZE> why{};
  curl_slist* list = nullptr;
  for (const std::string& header : request.headers) list = curl_slist_append(list, header.c_str());
  const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers(list,
                                                                            curl_slist_free_all);
  curl_easy_reset(curl);
  const auto set = [&](CURLoption what, auto value) { curl_easy_setopt(curl, what, value); };
  const bool plain = options_.follows_https_to_http || request.url.starts_with("http://");
  const char* const protocols = plain ? "http,https" : "https";
  set(CURLOPT_URL, request.url.c_str());
  set(CURLOPT_PROTOCOLS_STR, protocols);
  set(CURLOPT_REDIR_PROTOCOLS_STR, protocols);
  set(CURLOPT_FOLLOWLOCATION, 1L);
  set(CURLOPT_MAXREDIRS, options_.redirects_max);
  set(CURLOPT_CONNECTTIMEOUT, options_.connect_seconds_max);
  set(CURLOPT_TIMEOUT, request.seconds_max);
  set(CURLOPT_LOW_SPEED_LIMIT, 1L);
  set(CURLOPT_LOW_SPEED_TIME, options_.stall_seconds_max);
  set(CURLOPT_USERAGENT, options_.user_agent.c_str());
  set(CURLOPT_ERRORBUFFER, why.data());
  set(CURLOPT_HTTPHEADER, headers.get());
  set(CURLOPT_WRITEFUNCTION, &take_data);
  set(CURLOPT_WRITEDATA, &incoming);
  if (!request.form.empty()) set(CURLOPT_POSTFIELDS, request.form.c_str());
  if (!options_.uses_proxy) set(CURLOPT_NOPROXY, "*");
  if (options_.stops_early) {
    set(CURLOPT_FAILONERROR, 1L);
    set(CURLOPT_MAXFILESIZE_LARGE, request.bytes_max);
  }
  // libcurl itself does not read this variable, which OpenSSL and other programs honour.
  if (const char* const trusted = std::getenv("SSL_CERT_FILE")) set(CURLOPT_CAINFO, trusted);

  const CURLcode code = curl_easy_perform(curl);
  set(CURLOPT_ERRORBUFFER, nullptr);
  if (!incoming.taken) return tl::unexpected(incoming.taken.error());
  if (incoming.left < 0 || code == CURLE_FILESIZE_EXCEEDED) return refuse(options_.too_long);
  if (code == CURLE_OK || code == CURLE_HTTP_RETURNED_ERROR) {
    return Answer{.status = status_of(curl), .challenge = challenge_of(curl)};
  }
  const std::string error = why[0] != '\0' ? why.data() : curl_easy_strerror(code);
  if (code == CURLE_SSL_CONNECT_ERROR) return Answer{.tls_error = error};
  return refuse(error);
}

}  // namespace meseta
