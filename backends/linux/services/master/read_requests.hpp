// ReadRequests serves the GET requests under /services. A request can wait until the revision that
// it names has changed (long polling).
#pragma once

#include <list>
#include <memory>
#include <string>

#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "backends/linux/services/master/cluster_services.hpp"
#include "backends/linux/services/master/services_caller.hpp"

namespace meseta {

class Master;

class ReadRequests {
 public:
  struct Reader {
    ServicesCaller caller;
    std::string space;    // The namespace to show. If empty, all namespaces are shown.
    std::string service;  // The service to show. If empty, all services are shown.
    std::shared_ptr<HttpExchange> exchange;
    bool instances = true;
    std::string revision;
    Time until;
    bool placement = false;  // True if the reader asks for the placement terms of the services.
  };

  ReadRequests(Reactor& reactor, const ClusterServices& cluster, const Master& master,
               bool has_accounts)
      : reactor_(reactor), cluster_(cluster), master_(master), has_accounts_(has_accounts) {}

  // Answers the request now, or later if it has to wait. The caller sets `caller`, `space`,
  // `service` and `exchange` in `reader`. The other fields are taken from the request's query.
  void add(Reader reader, const HttpRequest& request);
  void views_changed();

 private:
  // Returns the response for the reader, or nullopt if the reader must keep waiting for a new
  // revision.
  [[nodiscard]] std::optional<HttpResponse> answer_to(const Reader& reader) const;
  [[nodiscard]] bool serve(const Reader& reader) const;
  void review_later();

  Reactor& reactor_;
  const ClusterServices& cluster_;
  const Master& master_;
  bool has_accounts_;
  std::list<Reader> waiting_;
  bool reviewing_ = false;
};

}  // namespace meseta
