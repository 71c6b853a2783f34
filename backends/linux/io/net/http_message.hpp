// HttpRequest and HttpResponse are HTTP messages in the form in which handlers see them.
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
  std::string path;   // The path as the client sent it, without the query.
  std::string query;  // The part of the URL after the `?`.
  HttpHeaders headers;
  std::string body;
  bool local = false;                    // True if the client runs on this machine.
  std::optional<std::string> principal;  // The client's principal, if the client is authenticated.
  bool by_socket_file = false;
  // True if the request comes from a web page that may read this daemon (see KnownSites).
  bool from_known_page = false;
  bool http_1_0 = false;
  // The IPv4 addresses of the client and of the server on this connection, in host byte order. They
  // are 0 if the connection does not use IPv4.
  std::uint32_t peer_ip = 0;
  std::uint32_t own_ip = 0;
  // In a cluster with accounts, identifies which of the principal's logins the client used.
  std::string login = {};
  // On an agent, the client may access only the tasks of frameworks that have one of these
  // principals. Null means that it may access all tasks.
  std::shared_ptr<const std::vector<std::string>> owners = nullptr;
  // On an agent: true if the client may start programs only in the private network.
  bool needs_private_network = false;

  // Returns the value of the header `name`, or an empty string if it is missing. The name is
  // case-insensitive.
  [[nodiscard]] std::string_view header(std::string_view name) const;
  // Returns the values of all headers called `name`, joined by commas. Use it for a header that is
  // a list, which may be split over several lines.
  [[nodiscard]] std::string header_list(std::string_view name) const;
  // Returns the text that follows `scheme`, such as `Basic`, in the `Authorization` header. Returns
  // an empty string if the header is missing or has another scheme.
  [[nodiscard]] std::string_view credentials(std::string_view scheme) const;
  // Returns the percent-decoded value of the query parameter `name`, as in `a=1&b=%2F`, or an empty
  // string if it is missing.
  [[nodiscard]] std::string parameter(std::string_view name) const;
};

enum class HttpPart : std::uint8_t {
  More,
  Last,
  Broken,  // The body cannot be completed, and the client must notice that.
};

// Returns true if the two names are equal when the case of ASCII letters is ignored.
[[nodiscard]] bool equals_ignoring_case(std::string_view a, std::string_view b);

struct HttpResponse {
  unsigned status = 200;
  HttpHeaders headers;
  std::string body;
  // If set, this function appends the next part of a body that is too long to be produced at once.
  // The parts follow `body`. It is called between turns of the reactor, as fast as the client
  // reads, until it returns HttpPart::Last or HttpPart::Broken.
  std::function<HttpPart(std::string& text)> next_part;
  // Set if several clients receive the same parts, so that each part is compressed only once.
  // Returns the shared form of the part that `rest` has just appended.
  std::function<std::shared_ptr<GzipPart>()> shared_part;
  // If true, no response is sent at all. This is for clients that never read responses.
  bool silent = false;
};

[[nodiscard]] HttpResponse json_response(std::string body);
// Returns a response with the error `status`, and with `why` as its plain-text body.
[[nodiscard]] HttpResponse refused(unsigned status, const std::string& why);

}  // namespace meseta
