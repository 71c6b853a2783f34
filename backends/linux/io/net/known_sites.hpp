// KnownSites is the names by which a browser may reach a daemon, and the web pages that may read
// it.
//
// A page of any site can make a browser send requests to loopback. It can read the answers in two
// ways: it lets its own name resolve to the daemon's address (DNS rebinding), or it loads a page
// with `jsonp` as a script.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

struct KnownSites {
  // Names for the Host header, besides IP addresses and localhost. `*`: all.
  std::vector<std::string> hosts;
  // Origins such as `http://tools:8080`, besides the target of a request. `*`: all.
  std::vector<std::string> origins;

  // Adds the pages of the daemon at `scheme://host:port`. Names of loopback stand for each other.
  void add_daemon(const std::string& scheme, const std::string& host, const std::string& port);

  // Whether the page that has caused the request is known. A page can hide where it is from.
  [[nodiscard]] bool knows_page(const HttpRequest& request) const;
  [[nodiscard]] std::optional<HttpResponse> refusal(const HttpRequest& request) const;
};

[[nodiscard]] bool is_host_name(const std::string& text);
[[nodiscard]] bool is_origin(const std::string& text);

}  // namespace meseta
