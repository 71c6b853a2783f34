#include "backends/linux/pull/http_client.hpp"

#include <strings.h>

#include <array>
#include <cstdlib>

#include "backends/linux/pull/limits.hpp"

namespace meseta {

namespace {

constexpr long kRedirectsMax = 10;
constexpr long kConnectSecondsMax = 30;
constexpr long kStallSecondsMax = 60;
constexpr std::size_t kChallengeMax = 4096;  // Bytes.

struct Incoming {
  CURL* curl;
  const std::function<Result<void>(std::string_view)>& take;
  std::int64_t left;  // Bytes.
  HttpAnswer answer;
  Result<void> taken;
};

std::size_t take_data(char* data, std::size_t /*always 1*/, std::size_t size, void* context) {
  auto& incoming = *static_cast<Incoming*>(context);
  incoming.left -= static_cast<std::int64_t>(size);
  long status = 0;
  curl_easy_getinfo(incoming.curl, CURLINFO_RESPONSE_CODE, &status);
  if (incoming.left < 0) {
    incoming.taken = refuse("the answer is too long");
  } else if (status == 200) {
    incoming.taken = incoming.take({data, size});
  }
  return incoming.taken ? size : 0;  // A smaller number ends the transfer.
}

// Of several challenges, one for a token counts: registries that know both prefer it.
std::size_t take_header(char* data, std::size_t /*always 1*/, std::size_t size, void* context) {
  constexpr std::string_view kName = "www-authenticate:";
  HttpAnswer& answer = static_cast<Incoming*>(context)->answer;
  std::string_view line(data, size);
  if (line.starts_with("HTTP/")) answer.challenge.clear();  // A redirect came before.
  if (size < kName.size() || strncasecmp(data, kName.data(), kName.size()) != 0) return size;
  line.remove_prefix(kName.size());
  while (line.starts_with(' ')) line.remove_prefix(1);
  while (line.ends_with('\n') || line.ends_with('\r')) line.remove_suffix(1);
  const bool token = line.size() > 6 && strncasecmp(line.data(), "bearer", 6) == 0;
  if ((token || answer.challenge.empty()) && line.size() <= kChallengeMax) answer.challenge = line;
  return size;
}

}  // namespace

Result<HttpAnswer> HttpClient::send(const HttpRequest& request, std::int64_t bytes_max,
                                    const std::function<Result<void>(std::string_view)>& take) {
  Incoming incoming{curl_.get(), take, bytes_max, {}, {}};
  std::array<char, CURL_ERROR_SIZE> why{};
  curl_slist* list = nullptr;
  for (const std::string& header : request.headers) list = curl_slist_append(list, header.c_str());
  const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers(list,
                                                                            curl_slist_free_all);
  curl_easy_reset(curl_.get());
  const auto set = [&](CURLoption what, auto value) { curl_easy_setopt(curl_.get(), what, value); };
  const char* const protocols = request.url.starts_with("http://") ? "http,https" : "https";
  set(CURLOPT_URL, request.url.c_str());
  set(CURLOPT_PROTOCOLS_STR, protocols);
  set(CURLOPT_REDIR_PROTOCOLS_STR, protocols);
  set(CURLOPT_FOLLOWLOCATION, 1L);
  set(CURLOPT_MAXREDIRS, kRedirectsMax);
  set(CURLOPT_CONNECTTIMEOUT, kConnectSecondsMax);
  set(CURLOPT_TIMEOUT, request.seconds_max);
  set(CURLOPT_LOW_SPEED_LIMIT, 1L);
  set(CURLOPT_LOW_SPEED_TIME, kStallSecondsMax);
  set(CURLOPT_USERAGENT, "meseta-pull");
  set(CURLOPT_ERRORBUFFER, why.data());
  set(CURLOPT_HTTPHEADER, headers.get());
  set(CURLOPT_HEADERFUNCTION, &take_header);
  set(CURLOPT_HEADERDATA, &incoming);
  set(CURLOPT_WRITEFUNCTION, &take_data);
  set(CURLOPT_WRITEDATA, &incoming);
  if (!request.form.empty()) set(CURLOPT_POSTFIELDS, request.form.c_str());
  if (local_) set(CURLOPT_NOPROXY, "*");
  // libcurl itself does not read this variable, which OpenSSL and other programs honour.
  if (const char* const trusted = std::getenv("SSL_CERT_FILE")) set(CURLOPT_CAINFO, trusted);

  const CURLcode code = curl_easy_perform(curl_.get());
  curl_easy_setopt(curl_.get(), CURLOPT_ERRORBUFFER, nullptr);
  if (!incoming.taken) return tl::unexpected(incoming.taken.error());
  if (code == CURLE_SSL_CONNECT_ERROR) return HttpAnswer{};
  if (code != CURLE_OK) return refuse(why[0] != '\0' ? why.data() : curl_easy_strerror(code));
  curl_easy_getinfo(curl_.get(), CURLINFO_RESPONSE_CODE, &incoming.answer.status);
  return incoming.answer;
}

Result<HttpAnswer> HttpClient::send(const HttpRequest& request, std::string& body) {
  body.clear();
  return send(request, kDocumentMax, [&](std::string_view part) -> Result<void> {
    body += part;
    return {};
  });
}

}  // namespace meseta
