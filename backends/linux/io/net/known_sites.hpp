// KnownSites lists the host names by which a browser may reach a daemon, and the web pages that may
// read the daemon's responses.
//
// A page from any site can make a browser send requests to a loopback address. This class blocks
// the two ways in which such a page could read the responses: making its own host name resolve to
// the daemon's address (DNS rebinding), and loading a `jsonp` response as a script.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

struct KnownSites {
  // The names that are allowed in the Host header, in addition to IP addresses and localhost. `*`
  // allows all names.
  std::vector<std::string> hosts;
  // The origins of allowed web pages, such as `http://tools:8080`. Pages from the request's own
  // host are always allowed. `*` allows all origins.
  std::vector<std::string> origins;

  // Allows the web pages of the daemon at `scheme://host:port`. If `host` is localhost or
  // 127.0.0.1, both names are allowed.
  void add_daemon(const std::string& scheme, const std::string& host, const std::string& port);

  // Returns true if the Referer header of `request` names an allowed web page. Note that a page can
  // suppress this header.
  [[nodiscard]] bool knows_page(const HttpRequest& request) const;
  [[nodiscard]] std::optional<HttpResponse> refusal(const HttpRequest& request) const;
};

[[nodiscard]] bool is_host_name(const std::string& text);
[[nodiscard]] bool is_origin(const std::string& text);

}  // namespace meseta
