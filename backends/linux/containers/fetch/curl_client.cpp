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
// Tells curl_easy_header() to use the last response of a chain of redirects.
constexpr int kAfterRedirects = -1;
// The client stops retrying after this many consecutive failures without progress.
constexpr int kFailuresMax = 4;
constexpr int kAttemptsMax = 20;
// The pause before the first retry. Each further pause is twice as long as the previous one.
constexpr std::chrono::milliseconds kFirstPause(500);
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

// Returns true if the error is transient, so that a retry may succeed. `why` is libcurl's error
// text, which is the only way to distinguish an interrupted handshake from a server without TLS.
bool is_transient_failure(CURLcode code, long status, std::string_view why) {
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

// Returns true if the server could not be reached or timed out. The server or its network may be
// restarting.
bool is_unreachable(CURLcode code) {
  return code == CURLE_COULDNT_CONNECT || code == CURLE_COULDNT_RESOLVE_HOST ||
         code == CURLE_COULDNT_RESOLVE_PROXY || code == CURLE_OPERATION_TIMEDOUT;
}

std::string error_of(CURLcode code, const std::string& why) {
  // libcurl's message would contain the proxy's address, including its password.
  if (why.starts_with("Unsupported proxy")) return "the agent's environment names an invalid proxy";
  return why.empty() ? curl_easy_strerror(code) : why;
}

// Returns the content of SSL_CERT_FILE, which is read only once. It is empty if the variable is
// unset or the file cannot be read.
std::string& authorities() {
  const char* const path = std::getenv("SSL_CERT_FILE");
  static std::string text = path == nullptr ? "" : read_file(path).value_or("");
  return text;
}

// Applies SSL_CERT_FILE and SSL_CERT_DIR to `curl`. OpenSSL and other programs honour these
// variables, but libcurl does not read them.
void set_authorities(CURL* curl) {
  curl_blob known{authorities().data(), authorities().size(), CURL_BLOB_NOCOPY};
  if (known.len > 0) {
    curl_easy_setopt(curl, CURLOPT_CAINFO_BLOB, &known);
  } else if (const char* const file = std::getenv("SSL_CERT_FILE")) {
    // The file is empty or unreadable. Pass its path anyway, so that libcurl's error names it.
    curl_easy_setopt(curl, CURLOPT_CAINFO, file);
  }
  if (const char* const folder = std::getenv("SSL_CERT_DIR"))
    curl_easy_setopt(curl, CURLOPT_CAPATH, folder);
}

// Returns the value of WWW-Authenticate. If there are several, a Bearer challenge wins, because
// registries that support both Basic and Bearer prefer tokens.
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

// A Transfer holds the state of one request across all of its attempts.
struct CurlClient::Transfer {
  using SteadyClock = std::chrono::steady_clock;

  // The write callback for libcurl. Returning less than `size` aborts the attempt.
  static std::size_t receive(char* data, std::size_t /*always 1*/, std::size_t size,
                             void* context) {
    auto& self = *static_cast<Transfer*>(context);
    if (!std::exchange(self.latest.begun, true)) self.begin_body();
    self.latest.bytes += static_cast<std::int64_t>(size);
    if (self.latest.wrong_range || !self.sink_result || self.too_long()) return 0;
    if (self.latest.is_body) {
      self.sink_bytes = self.latest.bytes;
      self.sink_result = self.sink.take({data, size});
    } else {
      self.latest.error_body.append(data,
                                    std::min(size, kErrorBodyMax - self.latest.error_body.size()));
    }
    return self.sink_result ? size : 0;
  }

  void begin_body() {
    const long status = status_of(curl);
    if (status == 200) {
      latest.is_body = true;
      clear();
      etag = header_of(curl, "ETag");
      // A weak ETag does not guarantee identical bytes, so it cannot be used to resume.
      if (etag.starts_with("W/")) etag.clear();
    } else if (resumes() && (status == 206 || status == 416)) {
      latest.is_body = header_of(curl, "Content-Range").starts_with("bytes " + range());
      latest.wrong_range = !latest.is_body;
      latest.bytes = sink_bytes;
    }
  }

  // Completes an attempt. It checks that a resumed body is whole, because a server may send less
  // than the requested range.
  void end_body(CURLcode code) {
    if (!latest.begun && (code == CURLE_OK || code == CURLE_HTTP_RETURNED_ERROR)) begin_body();
    if (code == CURLE_OK && latest.is_body && status_of(curl) == 206) {
      latest.wrong_range =
          !header_of(curl, "Content-Range").ends_with("/" + std::to_string(sink_bytes));
    }
    if (latest.wrong_range) clear();
  }

  void clear() {
    if (std::exchange(sink_bytes, 0) > 0) sink_result = sink.clear();
  }

  [[nodiscard]] std::chrono::seconds retry_after() const {
    curl_off_t asked = 0;
    curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &asked);
    return std::chrono::seconds(asked);
  }

  [[nodiscard]] std::string attempts_text() const {
    if (retry_after() > kRetryAfterMax) {
      return " (the server asks to retry after " + std::to_string(retry_after().count()) + " s)";
    }
    return attempts > 1 ? " (" + std::to_string(attempts) + " attempts)" : "";
  }

  // Counts a failure and returns how long to wait before the next attempt. Returns nothing if there
  // must be no further attempt: too many have failed, the server asks for too long a pause, or the
  // pause would exceed the time limit.
  [[nodiscard]] std::optional<std::chrono::milliseconds> pause_after_failure() {
    if (resumes() && sink_bytes > sink_bytes_max) {
      sink_bytes_max = sink_bytes;
      failures = 0;
    }
    if (++failures == kFailuresMax || attempts == kAttemptsMax) return std::nullopt;
    if (retry_after() > kRetryAfterMax) return std::nullopt;
    const auto pause =
        std::max<std::chrono::milliseconds>(retry_after(), kFirstPause * (1 << (failures - 1)));
    if (request.seconds_max > 0 && pause.count() >= milliseconds_left()) return std::nullopt;
    return pause;
  }

  // Returns the time left for the request, or 0 if the request has no time limit.
  [[nodiscard]] long milliseconds_left() const {
    const long spent = (SteadyClock::now() - begun) / std::chrono::milliseconds(1);
    return request.seconds_max == 0 ? 0 : std::max(1L, request.seconds_max * 1000 - spent);
  }
  [[nodiscard]] bool resumes() const {
    return sink_bytes > 0 && request.form.empty() && (request.immutable || !etag.empty());
  }
  [[nodiscard]] std::string range() const { return std::to_string(sink_bytes) + "-"; }
  [[nodiscard]] bool too_long() const { return latest.bytes > request.bytes_max; }

  struct Attempt {
    bool begun = false;
    // True if the arriving data are the requested body and go to the sink, rather than being an
    // error page.
    bool is_body = false;
    bool wrong_range = false;
    // The number of bytes received. For a resumed download, it includes the bytes of earlier
    // attempts.
    std::int64_t bytes = 0;
    std::string error_body;
    std::array<char, CURL_ERROR_SIZE> error_buffer{};
  };

  CURL* curl;
  const Request& request;
  const Sink& sink;
  SteadyClock::time_point begun = SteadyClock::now();
  std::int64_t sink_bytes = 0;  // The number of bytes that the sink holds.
  // The ETag of the body in the sink, or empty if the server sent no strong ETag.
  std::string etag;
  // The largest value that `sink_bytes` has had after a failed attempt. It is used to detect
  // progress.
  std::int64_t sink_bytes_max = 0;
  int attempts = 0;
  int failures = 0;
  Result<void> sink_result;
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
    if (!request.immutable) list = curl_slist_append(list, ("If-Range: " + transfer.etag).c_str());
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
  set(CURLOPT_ERRORBUFFER, transfer.latest.error_buffer.data());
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
    TRY(transfer.sink_result);
    const bool again = latest.wrong_range ||
                       is_transient_failure(code, status_of(curl), latest.error_buffer.data()) ||
                       (options_.waits_for_server && is_unreachable(code));
    if (!again) break;
    const auto pause = transfer.pause_after_failure();
    if (!pause) break;
    std::this_thread::sleep_for(*pause);
  }
  if (latest.wrong_range)
    return refuse(
        "the download was interrupted, and the server did not resume it at the requested position");
  if (transfer.too_long() || code == CURLE_FILESIZE_EXCEEDED)
    return refuse(options_.too_long_message);
  if (code == CURLE_OK && latest.is_body) {
    return Answer{.status = 200, .digest = header_of(curl, "Docker-Content-Digest")};
  }
  transfer.clear();
  TRY(transfer.sink_result);
  if (code == CURLE_OK || code == CURLE_HTTP_RETURNED_ERROR) {
    return Answer{.status = status_of(curl),
                  .challenge = challenge_of(curl),
                  .error_body = latest.error_body,
                  .attempts_text = transfer.attempts_text()};
  }
  const std::string error = error_of(code, latest.error_buffer.data()) + transfer.attempts_text();
  if (code == CURLE_SSL_CONNECT_ERROR) return Answer{.tls_error = error};
  return refuse(error);
}

}  // namespace meseta
