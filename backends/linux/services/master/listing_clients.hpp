// ListingClients are the processes that write the listings of namespaces. Each request renews the
// lease of one, says which addresses its proxy uses, and waits shortly for newer ones.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "backends/linux/services/master/cluster_services.hpp"
#include "backends/linux/services/master/services_caller.hpp"
#include "backends/linux/services/master/services_request.hpp"

namespace meseta {

class ListingClients {
 public:
  ListingClients(Reactor& reactor, ClusterServices& cluster)
      : reactor_(reactor), cluster_(cluster) {}

  void renew(const ServicesCaller& caller, const std::string& space, const std::string& body,
             const std::shared_ptr<HttpExchange>& exchange);
  // Call it when the views have changed.
  void review();

 private:
  struct Client {
    ListingClaim claim;
    Time heard;
    std::shared_ptr<HttpExchange> waiting;
  };
  struct Group {
    std::string owner;
    std::map<std::string, Client> clients;
    ListingProgress told;
  };

  // False if no client is left.
  [[nodiscard]] bool review(const std::string& space, Group& group);

  Reactor& reactor_;
  ClusterServices& cluster_;
  std::map<std::string, Group> groups_;  // By namespace.
  bool reviewing_ = false;
};

}  // namespace meseta
