#include "backends/linux/daemon/web/agent_files.hpp"

#include <algorithm>
#include <utility>

#include "api/codec/ids.hpp"
#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/async_request.hpp"
#include "backends/linux/io/os/percent.hpp"

namespace meseta {

namespace {

constexpr std::string_view kAgentsPrefix = "/agents/";
constexpr std::string_view kDownloadPage = "/files/download";
constexpr std::size_t kListingBytesMax = 4U << 20U;
constexpr std::size_t kReasonBytesMax = 1'024;
constexpr std::size_t kRelayPartBytes = 256U << 10U;
constexpr Duration kListingTimeout = seconds(10);
constexpr Duration kDownloadTimeout = minutes(2);

// Returns the TLS configuration for requests to agents. An agent may admit every client that has a
// certificate. So the master presents its own certificate only if it requires one from its readers.
std::shared_ptr<const Tls> tls_for_readers(const std::shared_ptr<const Tls>& tls) {
  if (!tls || tls->options().require_client) return tls;
  return tls->without_certificate();
}

std::string file_query(const HttpRequest& request) {
  std::string query = "path=" + percent_encoded(request.parameter("path"));
  for (const std::string name : {"offset", "length", "since"}) {
    const std::string value = request.parameter(name);
    if (!value.empty()) query += "&" + name + "=" + percent_encoded(value);
  }
  return query;
}

HttpResponse agent_refusal(const HttpRequest& request, const HttpResponse& answer) {
  if (answer.status == 401 && !request.login.empty())
    return refused(403, answer.body.substr(0, std::min(answer.body.find('\n'), kReasonBytesMax)));
  if (answer.status == 401 && request.principal) {
    // Answer with 403, because a 401 would make the browser forget a credential that the master
    // accepts.
    return refused(403, "The agent does not accept the credential of '" + *request.principal +
                            "'; add it to the agent's --http-credentials");
  }
  if (answer.status < 400 || answer.status > 599) {
    return refused(502, "The agent answered with status " + std::to_string(answer.status));
  }
  HttpResponse response = refused(
      answer.status, answer.body.substr(0, std::min(answer.body.find('\n'), kReasonBytesMax)));
  if (answer.status == 401) {
    response.headers.emplace_back("WWW-Authenticate", "Basic realm=\"mesos-agent-readonly\"");
  }
  return response;
}

// Returns the response that passes the agent's `body` on to the client. It holds `place`, the
// request's slot in the concurrency limit, until the client has read the last part.
HttpResponse agent_content(const HttpRequest& request, std::string body,
                           std::shared_ptr<int> place) {
  HttpResponse response = json_response({});
  if (request.path == kDownloadPage) {
    const std::string path = request.parameter("path");
    const std::string name = percent_encoded(path.substr(path.rfind('/') + 1));
    response.headers = {{"Content-Type", "application/octet-stream"},
                        {"Content-Encoding", "identity"},
                        {"Content-Disposition", "attachment; filename*=UTF-8''" + name}};
  }
  response.next_part = [all = std::make_shared<const std::string>(std::move(body)),
                        place = std::move(place),
                        sent = std::size_t{0}](std::string& text) mutable {
    text.append(*all, sent, kRelayPartBytes);
    sent += kRelayPartBytes;
    return sent < all->size() ? HttpPart::More : HttpPart::Last;
  };
  return response;
}

HttpResponse with_security_headers(HttpResponse response) {
  response.headers.emplace_back("X-Content-Type-Options", "nosniff");
  response.headers.emplace_back("Content-Security-Policy", "default-src 'none'; sandbox");
  response.headers.emplace_back("Cache-Control", "no-store");
  return response;
}

}  // namespace

AgentFiles::AgentFiles(Reactor& reactor, const Master& master, DaemonPages& pages,
                       const std::shared_ptr<const Tls>& tls)
    : reactor_(reactor), master_(master), pages_(pages), tls_(tls_for_readers(tls)) {}

bool AgentFiles::has_route(std::string_view path) { return path.starts_with(kAgentsPrefix); }

void AgentFiles::handle(const HttpRequest& request, const Subject& reader,
                        const std::shared_ptr<HttpExchange>& exchange) {
  const std::size_t slash =
      std::min(request.path.find('/', kAgentsPrefix.size()), request.path.size());
  const std::string id = request.path.substr(kAgentsPrefix.size(), slash - kAgentsPrefix.size());
  HttpRequest asked = request;
  asked.path = request.path.substr(slash);
  asked.query = file_query(request);
  if (asked.path != "/files/browse" && asked.path != "/files/read" && asked.path != kDownloadPage) {
    return exchange->answer(refused(404, "Unknown page: " + request.path));
  }
  const Slot slot = master_.agents().find(api::agent_id(id));
  if (slot == kNoSlot || to_string(master_.agents()[slot].id) != id) {
    return exchange->answer(refused(404, "Unknown agent: " + id));
  }
  const AgentRecord& agent = master_.agents()[slot];
  // Do not contact a disconnected agent. Another process may have taken over its address, and must
  // not get the reader's credential.
  if (!agent.session.valid()) return exchange->answer(refused(503, "The agent is disconnected"));
  const std::string address = agent.info->ip.str() + ":" + agent.info->port.str();
  if (address == pages_.info().ip + ":" + std::to_string(pages_.info().port)) {
    return pages_.show(asked, reader, exchange);
  }
  if (!is_address(address)) {
    return exchange->answer(refused(502, "The agent registered without an address"));
  }
  if (address.starts_with("127.") && !request.local) {
    return exchange->answer(
        refused(403, "The agent listens on " + address +
                         ", so it serves only clients on its own machine; check the agent's --ip"));
  }
  relay(address, asked, exchange);
}

void AgentFiles::relay(const std::string& address, const HttpRequest& request,
                       const std::shared_ptr<HttpExchange>& exchange) {
  const bool download = request.path == kDownloadPage;
  const std::shared_ptr<int>& places = download ? downloads_ : reads_;
  if (static_cast<std::size_t>(places.use_count()) > (download ? kDownloadsMax : kReadsMax)) {
    return exchange->answer(refused(503, "Too many requests for agent files; try again later"));
  }
  async_get(reactor_,
            {.address = address,
             .target = request.path + "?" + request.query,
             .caller = {.authorization = ticket_(request, address), .tls = tls_},
             .body_bytes_max = download ? SandboxFiles::kDownloadMax : kListingBytesMax,
             .timeout = download ? kDownloadTimeout : kListingTimeout},
            [address, request, exchange, place = places](Result<HttpResponse> answer) {
              if (!answer) {
                return exchange->answer(refused(
                    502, "Cannot read from the agent " + address + ": " + answer.error().message));
              }
              exchange->answer(with_security_headers(
                  answer->status == 200 ? agent_content(request, std::move(answer->body), place)
                                        : agent_refusal(request, *answer)));
            });
}

}  // namespace meseta
