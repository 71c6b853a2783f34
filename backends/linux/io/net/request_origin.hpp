// These functions check the origin of a request, which is the web page that made a browser send it.
//
// The check is needed because any page can make a browser submit forms and load images, even from
// localhost and with a stored credential. Clients other than browsers send no origin.
#pragma once

#include <string>
#include <string_view>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

[[nodiscard]] inline bool is_from_other_site(const HttpRequest& request) {
  // Browsers send Sec-Fetch-Site only over TLS or to localhost, so the Origin header is checked as
  // well.
  const std::string_view site = request.header("Sec-Fetch-Site");
  if (!site.empty() && site != "same-origin" && site != "none") return true;
  const std::string_view origin = request.header("Origin");
  return !origin.empty() && !origin.ends_with("://" + std::string(request.header("Host")));
}

[[nodiscard]] inline HttpResponse other_site_refusal() {
  return refused(403, "Web pages from other sites may not change the cluster");
}

}  // namespace meseta
