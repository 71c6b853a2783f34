// ServicesEndpoint serves the HTTP API for namespaces, under /services.
// docs/reference/services_api.md describes the API.
#pragma once

#include <memory>
#include <optional>
#include <string_view>

#include "backends/linux/io/net/http_server.hpp"
#include "backends/linux/io/net/security.hpp"
#include "backends/linux/services/master/sensitive_values.hpp"

namespace meseta {

class ClusterServices;
class Master;
class MasterUse;

class ServicesEndpoint {
 public:
  // The referenced objects must outlive the endpoint.
  ServicesEndpoint(Reactor& reactor, ClusterServices& cluster, MasterUse& use, const Master& master,
                   const Security& security, FindKeyAgreement key_agreement);
  ~ServicesEndpoint();
  ServicesEndpoint(const ServicesEndpoint&) = delete;
  ServicesEndpoint& operator=(const ServicesEndpoint&) = delete;

  // Validates the method, path and headers of a request, and returns the refusal, if any. handle()
  // assumes that a request has passed this check.
  [[nodiscard]] static std::optional<HttpResponse> refusal(std::string_view path,
                                                           const HttpRequest& head);
  void handle(std::string_view path, const HttpRequest& request,
              const std::shared_ptr<HttpExchange>& exchange);

 private:
  struct Requests;

  ClusterServices& cluster_;
  MasterUse& use_;
  const Master& master_;
  const Security& security_;
  std::unique_ptr<Requests> requests_;
};

}  // namespace meseta
