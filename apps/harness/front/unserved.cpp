#include "harness/front/unserved.hpp"

#include <string>

#include "api/agent_call.hpp"
#include "backends/linux/io/net/media_types.hpp"

namespace meseta::harness {

namespace {

bool is_for_an_agent(std::string_view path, const HttpRequest& request) {
  if (request.path.starts_with("/slave(") || path.starts_with("/monitor/")) return true;
  if (path != "/api/v1") return path == "/containers" || path == "/volumes";
  const auto encoding = encoding_of(request);
  return encoding && api::is_only_for_agents(request.body, *encoding);
}

}  // namespace

std::optional<HttpResponse> unserved(std::string_view path, const HttpRequest& request) {
  // Use a 4xx status, because clients would retry after a 5xx status.
  const auto lacks = [](const std::string& what, unsigned status = 404) {
    return refused(status, "The cluster is simulated: " + what);
  };
  if (path.starts_with("/files/") || path.starts_with("/agents/")) {
    return lacks("its tasks have no files and no output");
  }
  if (is_for_an_agent(path, request)) {
    return lacks("its agents are reached at their own addresses and do not serve the agent API");
  }
  if (path == "/peer" || path == "/api/v1/executor") {
    return lacks("real agents and executors cannot join it");
  }
  if (path == "/services" && request.method == "GET") return json_response(R"({"namespaces": []})");
  if (path == "/services" || path.starts_with("/services/")) {
    return lacks("its master does not run namespaces; use `meseta up --state-dir`", 400);
  }
  if (path == "/acls" && request.method == "PUT") {
    return lacks("its ACLs are set by the scenario", 403);
  }
  return std::nullopt;
}

}  // namespace meseta::harness
