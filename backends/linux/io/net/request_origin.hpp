// The origin of a request is the web page that has made a browser send it.
//
// A browser sends forms and loads images for any page, even from localhost and with a remembered
// credential. Other clients name no origin.
#pragma once

#include <string>
#include <string_view>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

[[nodiscard]] inline bool is_from_other_site(const HttpRequest& request) {
  // Browsers send this only over TLS and to localhost.
  const std::string_view site = request.header("Sec-Fetch-Site");
  if (!site.empty() && site != "same-origin" && site != "none") return true;
  const std::string_view origin = request.header("Origin");
  return !origin.empty() && !origin.ends_with("://" + std::string(request.header("Host")));
}

[[nodiscard]] inline HttpResponse other_site_refusal() {
  return refused(403, "Web pages of other sites may not change the cluster");
}

}  // namespace meseta
