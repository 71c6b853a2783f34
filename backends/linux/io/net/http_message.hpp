// An HTTP message is a request or a response, as handlers see them.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace meseta {

class GzipPart;

using HttpHeaders = std::vector<std::pair<std::string, std::string>>;

struct HttpRequest {
  std::string method;
  std::string path;   // As sent, without the query.
  std::string query;  // What follows the `?`.
  HttpHeaders headers;
  std::string body;
  bool local = false;                    // The client is on this computer.
  std::optional<std::string> principal;  // Of the client, if it is authenticated.
  bool by_socket_file = false;
  bool from_known_page = false;  // See KnownSites.
  bool http_1_0 = false;
  // The two ends of its connection: IPv4, in the byte order of this computer. 0: it has none.
  std::uint32_t peer_ip = 0;
  std::uint32_t own_ip = 0;
  // With accounts: which login of the principal it is.
  std::string login = {};
  // On an agent: the principals of the frameworks whose tasks the client may use. Null: all.
  std::shared_ptr<const std::vector<std::string>> owners = nullptr;
  // On an agent: true if the client may start programs only in the private network.
  bool needs_private_network = false;

  // The value of a header, or empty. The case of the name does not matter.
  [[nodiscard]] std::string_view header(std::string_view name) const;
  // The same for a header that is a list, and so can have several lines.
  [[nodiscard]] std::string header_list(std::string_view name) const;
  // What the `Authorization` header has after its scheme, such as `Basic`. Empty: another scheme.
  [[nodiscard]] std::string_view credentials(std::string_view scheme) const;
  // The decoded value of a parameter of the query, as in `a=1&b=%2F`, or empty.
  [[nodiscard]] std::string parameter(std::string_view name) const;
};

enum class HttpPart : std::uint8_t {
  More,
  Last,
  Broken,  // The body cannot be completed, and the client must notice that.
};

// Whether two names are the same but for the case of their letters.
[[nodiscard]] bool same_name(std::string_view a, std::string_view b);

struct HttpResponse {
  unsigned status = 200;
  HttpHeaders headers;
  std::string body;
  // Appends the next part after `body`, for answers that are too long to be made at once. It is
  // called between turns of the reactor, as fast as the client reads, until it has made the last.
  std::function<HttpPart(std::string& text)> rest;
  // Set if other clients get the same parts: returns the one that `rest` has just appended.
  std::function<std::shared_ptr<GzipPart>()> shared_part;
  bool silent = false;  // Nothing is sent, for a client that reads no answers.
};

[[nodiscard]] HttpResponse json_response(std::string body);
// An error status with the reason as text.
[[nodiscard]] HttpResponse refused(unsigned status, const std::string& why);

}  // namespace meseta
