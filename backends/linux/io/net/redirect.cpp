#include "backends/linux/io/net/redirect.hpp"

namespace meseta {

namespace {

std::string_view without_master(std::string_view path) {
  constexpr std::string_view kMaster = "/master/";
  if (path.starts_with(kMaster)) path.remove_prefix(kMaster.size() - 1);
  return path;
}

}  // namespace

std::string no_leader_text(const std::string& why) {
  return "No master is the leader at the moment" + (why.empty() ? "" : ": " + why);
}

HttpResponse redirect_to_leader(const HttpRequest& request, const std::string& leader,
                                const std::string& why_none) {
  if (leader.empty()) return refused(503, no_leader_text(why_none));
  HttpResponse response = refused(307, "This master is not the leader");
  std::string place = "//" + leader;
  // Append the path only if it begins with a slash. Any other text would change the host of the
  // URL.
  if (request.path.starts_with('/') && !without_master(request.path).starts_with("/redirect")) {
    place += request.path;
    if (!request.query.empty()) place += "?" + request.query;
  }
  response.headers.emplace_back("Location", place);
  return response;
}

}  // namespace meseta
