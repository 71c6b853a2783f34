#include "backends/linux/daemon/web/web_endpoint.hpp"

#include "backends/linux/daemon/endpoints/daemon_calls.hpp"
#include "backends/linux/io/net/media_types.hpp"

namespace meseta {

bool WebEndpoint::handle(const HttpRequest& request,
                         const std::shared_ptr<HttpExchange>& exchange) {
  const bool is_file = WebFiles::has_route(request.path);
  if (!is_file && !AgentFiles::has_route(request.path)) return false;
  if (request.method != "GET" && request.method != "HEAD") {
    exchange->answer(wrong_method(request, "GET, HEAD"));
  } else if (is_file) {
    files_.handle(request, exchange);
  } else {
    agent_files_.handle(request, subject_of(request), exchange);
  }
  return true;
}

}  // namespace meseta
