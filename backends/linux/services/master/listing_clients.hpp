// ListingClients tracks the client processes that write the listings of namespaces. Each request
// from such a client renews its lease, reports which revision of the addresses its proxy uses, and
// waits briefly for a newer revision.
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
  // Answers the waiting clients that have news, and drops clients whose lease has expired. Call it
  // whenever the views of the namespaces have changed.
  void review();

 private:
  struct Client {
    ListingClaim claim;
    Time last_seen;
    std::shared_ptr<HttpExchange> waiting;
  };
  struct Group {
    std::string owner;
    std::map<std::string, Client> clients;
    ListingProgress reported;
  };

  // Reviews the clients of one namespace. Returns false if no client is left.
  [[nodiscard]] bool review(const std::string& space, Group& group);

  Reactor& reactor_;
  ClusterServices& cluster_;
  std::map<std::string, Group> groups_;  // The clients of each namespace.
  bool reviewing_ = false;
};

}  // namespace meseta
