#include "backends/linux/daemon/web/web_endpoint.hpp"

#include "backends/linux/io/net/media_types.hpp"

namespace meseta {

bool WebEndpoint::handle(const HttpRequest& request,
                         const std::shared_ptr<HttpExchange>& exchange) {
  const bool is_file = WebFiles::has_route(request.path);
  if (!is_file && !AgentFiles::has_route(request.path)) return false;
  // A browser that has authenticated for `/` sends the credential with all other requests.
  const Login::Identity reader = readers_.authenticate(request);
  if (!reader) {
    exchange->answer(reader.error());
  } else if (request.method != "GET" && request.method != "HEAD") {
    exchange->answer(wrong_method(request, "GET, HEAD"));
  } else if (is_file) {
    files_.handle(request, exchange);
  } else {
    Subject subject;
    if (*reader) subject.principal = Text(**reader);
    agent_files_.handle(request, subject, exchange);
  }
  return true;
}

}  // namespace meseta
