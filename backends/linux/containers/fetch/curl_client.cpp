#include "backends/linux/containers/fetch/curl_client.hpp"

#include <strings.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <optional>
#include <thread>

#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::size_t kChallengeMax = 4096;  // Bytes.
constexpr std::size_t kErrorBodyMax = 4096;  // Bytes.
constexpr int kAfterRedirects = -1;
constexpr int kFailuresMax = 4;  // In a row, without getting further.
constexpr int kAttemptsMax = 20;
constexpr std::chrono::milliseconds kFirstPause(500);  // Each later one is twice as long.
constexpr std::chrono::seconds kRetryAfterMax(60);

long status_of(CURL* curl) {
  long status = 0;
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
  return status;
}

std::string header_of(CURL* curl, const char* name) {
  curl_header* header = nullptr;
  const auto found = curl_easy_header(curl, name, 0, CURLH_HEADER, kAfterRedirects, &header);
  return found == CURLHE_OK ? header->value : "";
}

// `why`: libcurl's words. Only they tell a broken handshake from a server without TLS.
bool is_passing(CURLcode code, long status, std::string_view why) {
  if (code == CURLE_OK || code == CURLE_HTTP_RETURNED_ERROR) {
    return status == 408 || status == 429 || status == 500 || (502 <= status && status <= 504);
  }
  if (code == CURLE_SSL_CONNECT_ERROR) {
    const auto says = [&](const char* words) { return why.find(words) != std::string_view::npos; };
    return says("SSL_ERROR_SYSCALL") || says("reset by peer") || says("unexpected eof");
  }
  constexpr std::array kBroken{CURLE_PARTIAL_FILE, CURLE_GOT_NOTHING, CURLE_RECV_ERROR,
                               CURLE_SEND_ERROR,   CURLE_HTTP2,       CURLE_HTTP2_STREAM};
  return std::count(kBroken.begin(), kBroken.end(), code) > 0;
}

// The server or its network may be restarting.
bool is_absence(CURLcode code) {
  return code == CURLE_COULDNT_CONNECT || code == CURLE_COULDNT_RESOLVE_HOST ||
         code == CURLE_COULDNT_RESOLVE_PROXY || code == CURLE_OPERATION_TIMEDOUT;
}

std::string error_of(CURLcode code, const std::string& why) {
  // libcurl quotes the address with its password.
  if (why.starts_with("Unsupported proxy")) return "the agent's environment names an invalid proxy";
  return why.empty() ? curl_easy_strerror(code) : why;
}

// The content of SSL_CERT_FILE; empty: there is none that can be read.
std::string& authorities() {
  const char* const path = std::getenv("SSL_CERT_FILE");
  static std::string text = path == nullptr ? "" : read_file(path).value_or("");
  return text;
}

// libcurl itself does not read these variables, which OpenSSL and other programs honour.
void set_authorities(CURL* curl) {
  curl_blob known{authorities().data(), authorities().size(), CURL_BLOB_NOCOPY};
  if (known.len > 0) {
    curl_easy_setopt(curl, CURLOPT_CAINFO_BLOB, &known);
  } else if (const char* const file = std::getenv("SSL_CERT_FILE")) {
    curl_easy_setopt(curl, CURLOPT_CAINFO, file);  // So the error names it.
  }
  if (const char* const folder = std::getenv("SSL_CERT_DIR"))
    curl_easy_setopt(curl, CURLOPT_CAPATH, folder);
}

// Of several challenges, one for a token counts: registries that know both prefer it.
std::string challenge_of(CURL* curl) {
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

// All attempts of one request.
struct CurlClient::Transfer {
  using SteadyClock = std::chrono::steady_clock;

  // A smaller result than `size` ends the attempt.
  static std::size_t receive(char* data, std::size_t /*always 1*/, std::size_t size,
                             void* context) {
    auto& self = *static_cast<Transfer*>(context);
    if (!std::exchange(self.latest.begun, true)) self.begin_body();
    self.latest.bytes += static_cast<std::int64_t>(size);
    if (self.latest.wrong_range || !self.taken || self.too_long()) return 0;
    if (self.latest.is_body) {
      self.held = self.latest.bytes;
      self.taken = self.sink.take({data, size});
    } else {
      self.latest.error_body.append(data,
                                    std::min(size, kErrorBodyMax - self.latest.error_body.size()));
    }
    return self.taken ? size : 0;
  }

  void begin_body() {
    const long status = status_of(curl);
    if (status == 200) {
      latest.is_body = true;
      clear();
      version = header_of(curl, "ETag");
      if (version.starts_with("W/")) version.clear();  // It does not promise the same bytes.
    } else if (resumes() && (status == 206 || status == 416)) {
      latest.is_body = header_of(curl, "Content-Range").starts_with("bytes " + range());
      latest.wrong_range = !latest.is_body;
      latest.bytes = held;
    }
  }

  // A server may send less than the rest that it was asked for.
  void end_body(CURLcode code) {
    if (!latest.begun && (code == CURLE_OK || code == CURLE_HTTP_RETURNED_ERROR)) begin_body();
    if (code == CURLE_OK && latest.is_body && status_of(curl) == 206) {
      latest.wrong_range = !header_of(curl, "Content-Range").ends_with("/" + std::to_string(held));
    }
    if (latest.wrong_range) clear();
  }

  void clear() {
    if (std::exchange(held, 0) > 0) taken = sink.clear();
  }

  [[nodiscard]] std::chrono::seconds retry_after() const {
    curl_off_t asked = 0;
    curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &asked);
    return std::chrono::seconds(asked);
  }

  [[nodiscard]] std::string attempts_text() const {
    if (retry_after() > kRetryAfterMax) {
      return " (it asks to wait " + std::to_string(retry_after().count()) + " s)";
    }
    return attempts > 1 ? " (" + std::to_string(attempts) + " attempts)" : "";
  }

  // None: enough attempts have failed, the server asks for too long a pause, or the time would be
  // over.
  [[nodiscard]] std::optional<std::chrono::milliseconds> pause_after_failure() {
    if (resumes() && held > furthest) {
      furthest = held;
      failures = 0;
    }
    if (++failures == kFailuresMax || attempts == kAttemptsMax) return std::nullopt;
    if (retry_after() > kRetryAfterMax) return std::nullopt;
    const auto pause =
        std::max<std::chrono::milliseconds>(retry_after(), kFirstPause * (1 << (failures - 1)));
    if (request.seconds_max > 0 && pause.count() >= milliseconds_left()) return std::nullopt;
    return pause;
  }

  // 0: no limit.
  [[nodiscard]] long milliseconds_left() const {
    const long spent = (SteadyClock::now() - begun) / std::chrono::milliseconds(1);
    return request.seconds_max == 0 ? 0 : std::max(1L, request.seconds_max * 1000 - spent);
  }
  [[nodiscard]] bool resumes() const {
    return held > 0 && request.form.empty() && (request.immutable || !version.empty());
  }
  [[nodiscard]] std::string range() const { return std::to_string(held) + "-"; }
  [[nodiscard]] bool too_long() const { return latest.bytes > request.bytes_max; }

  struct Attempt {
    bool begun = false;
    bool is_body = false;  // What arrives is for the sink.
    bool wrong_range = false;
    std::int64_t bytes = 0;  // Includes the bytes of earlier attempts.
    std::string error_body;
    std::array<char, CURL_ERROR_SIZE> why{};
  };

  CURL* curl;
  const Request& request;
  const Sink& sink;
  SteadyClock::time_point begun = SteadyClock::now();
  std::int64_t held = 0;      // The sink has so many bytes.
  std::string version;        // Their ETag, or empty.
  std::int64_t furthest = 0;  // The most that it has had.
  int attempts = 0;
  int failures = 0;
  Result<void> taken;
  Attempt latest;
};

void CurlClient::read_authorities() { authorities(); }

void CurlClient::trust_authorities(CURL* curl) { set_authorities(curl); }

CURLcode CurlClient::attempt(Transfer& transfer) {
  CURL* const curl = curl_.get();
  const Request& request = transfer.request;
  transfer.latest = {};
  ++transfer.attempts;
  curl_slist* list = nullptr;
  for (const std::string& header : request.headers) list = curl_slist_append(list, header.c_str());
  if (transfer.resumes()) {
    list = curl_slist_append(list, ("Range: bytes=" + transfer.range()).c_str());
    if (!request.immutable)
      list = curl_slist_append(list, ("If-Range: " + transfer.version).c_str());
  }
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
  set(CURLOPT_TIMEOUT_MS, transfer.milliseconds_left());
  set(CURLOPT_LOW_SPEED_LIMIT, 1L);
  set(CURLOPT_LOW_SPEED_TIME, options_.stall_seconds_max);
  set(CURLOPT_USERAGENT, options_.user_agent.c_str());
  set(CURLOPT_ERRORBUFFER, transfer.latest.why.data());
  set(CURLOPT_HTTPHEADER, headers.get());
  set(CURLOPT_WRITEFUNCTION, &Transfer::receive);
  set(CURLOPT_WRITEDATA, &transfer);
  if (!request.form.empty()) set(CURLOPT_POSTFIELDS, request.form.c_str());
  if (!options_.uses_proxy) set(CURLOPT_NOPROXY, "*");
  if (options_.stops_early) {
    set(CURLOPT_FAILONERROR, 1L);
    set(CURLOPT_MAXFILESIZE_LARGE, request.bytes_max);
  }
  if (request.head) set(CURLOPT_NOBODY, 1L);
  set_authorities(curl);

  const CURLcode code = curl_easy_perform(curl);
  set(CURLOPT_ERRORBUFFER, nullptr);
  transfer.end_body(code);
  return code;
}

Result<CurlClient::Answer> CurlClient::send(const Request& request, const Sink& sink) {
  CURL* const curl = curl_.get();
  Transfer transfer{.curl = curl, .request = request, .sink = sink};
  const Transfer::Attempt& latest = transfer.latest;
  CURLcode code = CURLE_OK;
  for (;;) {
    code = attempt(transfer);
    TRY(transfer.taken);
    const bool again = latest.wrong_range || is_passing(code, status_of(curl), latest.why.data()) ||
                       (options_.waits_for_server && is_absence(code));
    if (!again) break;
    const auto pause = transfer.pause_after_failure();
    if (!pause) break;
    std::this_thread::sleep_for(*pause);
  }
  if (latest.wrong_range) return refuse("the server does not send the rest of a broken download");
  if (transfer.too_long() || code == CURLE_FILESIZE_EXCEEDED) return refuse(options_.too_long);
  if (code == CURLE_OK && latest.is_body) {
    return Answer{.status = 200, .digest = header_of(curl, "Docker-Content-Digest")};
  }
  transfer.clear();
  TRY(transfer.taken);
  if (code == CURLE_OK || code == CURLE_HTTP_RETURNED_ERROR) {
    return Answer{.status = status_of(curl),
                  .challenge = challenge_of(curl),
                  .error_body = latest.error_body,
                  .attempts = transfer.attempts_text()};
  }
  const std::string error = error_of(code, latest.why.data()) + transfer.attempts_text();
  if (code == CURLE_SSL_CONNECT_ERROR) return Answer{.tls_error = error};
  return refuse(error);
}

}  // namespace meseta
