#include "backends/linux/services/master/services_endpoint.hpp"

#include "backends/linux/accounts/account_policy.hpp"
#include "backends/linux/accounts/route_access.hpp"
#include "backends/linux/io/net/request_origin.hpp"
#include "backends/linux/services/master/change_requests.hpp"
#include "backends/linux/services/master/listing_clients.hpp"
#include "backends/linux/services/master/read_requests.hpp"
#include "backends/linux/services/master/use_requests.hpp"
#include "backends/linux/services/use/service_use.hpp"
#include "engine/master/master.hpp"
#include "model/reader/services_file.hpp"
#include "services/printed_commands.hpp"

namespace meseta {

struct ServicesEndpoint::Requests {
  ReadRequests reads;
  ChangeRequests changes;
  ListingClients listings;
};

namespace {

constexpr std::size_t kServicesPathMax = 256;

struct ServicesRoute {
  std::string space;
  // The part of the path after the namespace: the name of a service, or a verb such as `up`.
  std::string last;
};

ServicesRoute services_route(std::string_view path) {
  path.remove_prefix(std::min(path.size(), std::string_view("/services/").size()));
  const std::string_view space = path.substr(0, path.find('/'));
  path.remove_prefix(std::min(path.size(), space.size() + 1));
  return {std::string(space), std::string(path.substr(0, kServicesPathMax))};
}

std::optional<HttpResponse> refusal_of_route(const ServicesRoute& route, const HttpRequest& head) {
  if (!route.space.empty() || !route.last.empty()) {
    const auto valid = check_namespace(route.space);
    if (!valid) return refused(400, valid.error().message);
  }
  if (head.method == "GET") return std::nullopt;
  const bool has_verb = route.last == "listings" || is_services_verb(route.last);
  if (head.method != "POST" || !has_verb) {
    HttpResponse response = refused(
        405,
        "expected GET, or POST to /services/NAMESPACE/ followed by up, scale, restart, rollback, "
        "promote, down, delete-data, forget-data, move-data, import-data, export-data or resume");
    response.headers.emplace_back("Allow", has_verb ? "GET, POST" : "GET");
    return response;
  }
  if (is_from_other_site(head)) return other_site_refusal();
  const std::string_view type = head.header("Content-Type");
  if (!equals_ignoring_case(type.substr(0, type.find_first_of("; ")), "application/json")) {
    return refused(415, "expected Content-Type: application/json");
  }
  if (head.query.empty()) return std::nullopt;
  return refused(400, "a POST takes no query parameters; put the parameters in the request body");
}

std::optional<accounts::Rights> rights_of_caller(const Security& security,
                                                 const HttpRequest& request) {
  const auto all = security.accounts ? security.accounts->get() : security.teams;
  const accounts::Account* const account =
      all ? all->find(request.principal.value_or("")) : nullptr;
  if (account != nullptr) return account->rights;
  return security.accounts ? std::optional(accounts::Rights()) : std::nullopt;
}

// Wraps the exchange of a change request. It adds the namespace to the `meseta` commands that the
// text of the response suggests.
class ExchangeOfNamespace final : public HttpExchange {
 public:
  ExchangeOfNamespace(std::shared_ptr<HttpExchange> client, std::string space)
      : client_(std::move(client)), space_(std::move(space)) {}

  void answer(HttpResponse response) override {
    response.body = services::with_namespace_in_commands(std::move(response.body), space_);
    client_->answer(std::move(response));
  }
  std::shared_ptr<HttpStream> stream(HttpResponse head) override {
    return client_->stream(std::move(head));
  }
  bool disconnected() override { return client_->disconnected(); }
  void upgrade(std::function<void(std::shared_ptr<FrameStream>)> upgraded) override {
    client_->upgrade(std::move(upgraded));
  }

 private:
  std::shared_ptr<HttpExchange> client_;
  std::string space_;
};

}  // namespace

ServicesEndpoint::ServicesEndpoint(Reactor& reactor, ClusterServices& cluster, MasterUse& use,
                                   const Master& master, const Security& security,
                                   FindKeyAgreement key_agreement)
    : cluster_(cluster),
      use_(use),
      master_(master),
      security_(security),
      requests_(new Requests{{reactor, cluster, master, security.accounts != nullptr},
                             {reactor, cluster, master, std::move(key_agreement)},
                             {reactor, cluster}}) {
  cluster.watch([this] {
    requests_->reads.views_changed();
    requests_->listings.review();
  });
}

ServicesEndpoint::~ServicesEndpoint() = default;

std::optional<HttpResponse> ServicesEndpoint::refusal(std::string_view path,
                                                      const HttpRequest& head) {
  if (head.method == "GET" && path == kUseRoute) return std::nullopt;
  return refusal_of_route(services_route(path), head);
}

void ServicesEndpoint::handle(std::string_view path, const HttpRequest& request,
                              const std::shared_ptr<HttpExchange>& exchange) {
  if (!cluster_.ready()) return exchange->answer(namespaces_unavailable());
  const auto [space, last] = services_route(path);
  const ServicesCaller caller{
      .authorizer = &master_.authorizer(),
      .principal = request.principal.value_or(""),
      .must_log_in = accounts::RouteAccess(security_, accounts::Server::Master)
                         .requires_credential(accounts::RequiredRight::Change),
      .unverified = !security_.can_authenticate(),
      .rights = rights_of_caller(security_, request),
      .all_accounts = security_.accounts ? security_.accounts->get() : security_.teams};
  if (path == kUseRoute)
    return answer_use_request({master_, cluster_, use_}, caller, request, exchange);
  if (request.method == "GET")
    return requests_->reads.add({caller, space, last, exchange}, request);
  if (last == "listings") return requests_->listings.renew(caller, space, request.body, exchange);
  requests_->changes.add({caller, space, last, request.body},
                         std::make_shared<ExchangeOfNamespace>(exchange, space));
}

}  // namespace meseta
