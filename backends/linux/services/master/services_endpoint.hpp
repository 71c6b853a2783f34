// ServicesEndpoint is the HTTP API of namespaces, below /services. docs/reference/services_api.md
// describes it.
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
  // All arguments must outlive it.
  ServicesEndpoint(Reactor& reactor, ClusterServices& cluster, MasterUse& use, const Master& master,
                   const Security& security, FindKeyAgreement key_agreement);
  ~ServicesEndpoint();
  ServicesEndpoint(const ServicesEndpoint&) = delete;
  ServicesEndpoint& operator=(const ServicesEndpoint&) = delete;

  // Refuses all that the head alone shows to be wrong. handle() relies on that.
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
