#include "backends/linux/io/net/known_sites.hpp"

#include <algorithm>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/request_origin.hpp"

namespace meseta {

namespace {

// Returns the origin of `url` as browsers write it: without the path, and without the scheme's
// default port.
std::string_view origin_in(std::string_view url) {
  url = url.substr(0, url.find('/', std::string_view("https://").size()));
  const std::string_view usual = url.starts_with("https:") ? ":443" : ":80";
  if (url.ends_with(usual)) url.remove_suffix(usual.size());
  return url;
}

// Returns true if `host` is an IP address or a localhost name, which no DNS server can redirect to
// another address.
bool is_fixed_host(std::string_view host) {
  return host.find_first_not_of("0123456789.") == std::string_view::npos || host.starts_with('[') ||
         equals_ignoring_case(host, "localhost") || host.ends_with(".localhost");
}

}  // namespace

void KnownSites::add_daemon(const std::string& scheme, const std::string& host,
                            const std::string& port) {
  const auto add = [&](const std::string& name) {
    origins.push_back(scheme + "://" + name + ":" + port);
  };
  add(host);
  if (host == "localhost") add("127.0.0.1");
  if (host == "127.0.0.1") add("localhost");
}

bool KnownSites::knows_page(const HttpRequest& request) const {
  const std::string_view page = origin_in(request.header("Referer"));
  if (!page.empty() && page.ends_with("://" + std::string(request.header("Host")))) return true;
  return std::any_of(origins.begin(), origins.end(), [&](const std::string& origin) {
    return origin == "*" || equals_ignoring_case(origin_in(origin), page);
  });
}

std::optional<HttpResponse> KnownSites::refusal(const HttpRequest& request) const {
  std::string_view host = request.header("Host");
  host = host.substr(0, host.find(':'));
  if (host.ends_with('.')) host.remove_suffix(1);
  const auto matches = [&](const std::string& name) {
    return name == "*" || equals_ignoring_case(name, host);
  };
  if (!request.by_socket_file && !is_fixed_host(host) &&
      std::none_of(hosts.begin(), hosts.end(), matches)) {
    return refused(403, "The Host header names an unknown host; add it to --allowed-hosts");
  }
  if (request.parameter("jsonp").empty() || knows_page(request)) return std::nullopt;
  if (request.header("Referer").empty() && !is_from_other_site(request)) return std::nullopt;
  return refused(403,
                 "jsonp: the request comes from a web page on another site; add that site to "
                 "--allowed-origins");
}

bool is_host_name(const std::string& text) {
  return text.find_first_of(":*") == std::string::npos && is_address(text + ":1");
}

bool is_origin(const std::string& text) {
  if (!text.starts_with("http://") && !text.starts_with("https://")) return false;
  std::string site = text.substr(text.find("://") + 3);
  if (site.ends_with('/')) site.pop_back();
  return is_address(site) || is_host_name(site);
}

}  // namespace meseta
