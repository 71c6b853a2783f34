// ContainerCalls are the calls of an agent's operator API that are about one container.
#pragma once

#include <map>
#include <memory>

#include "backends/linux/containers/launcher/named_containers.hpp"
#include "backends/linux/daemon/endpoints/agent/container_access.hpp"
#include "backends/linux/daemon/endpoints/agent/output_feed.hpp"
#include "backends/linux/daemon/log/event_log.hpp"

namespace meseta {

class ContainerCalls {
 public:
  using Exchange = std::shared_ptr<HttpExchange>;

  // The references must outlive it.
  ContainerCalls(Reactor& reactor, EventLog& log, NamedContainers& containers,
                 const ContainerAccess& access)
      : reactor_(reactor), log_(log), containers_(containers), access_(access) {}

  // `agent`: for a new standalone container. Others are found on all agents of the process.
  void handle(const api::AgentCall& call, NodeId agent, const HttpRequest& request,
              const Exchange& exchange);
  // For a request whose body is still arriving.
  void attach_input(const HttpRequest& head, const Exchange& exchange);

 private:
  using Container = NamedContainers::Container;
  using Found = tl::expected<Container, HttpResponse>;

  using Owners = decltype(HttpRequest::owners);

  // A team may use only confined containers of its own frameworks.
  [[nodiscard]] std::optional<HttpResponse> denial_for_team(const Owners& owners,
                                                            bool needs_private_network,
                                                            const api::AgentCall& call);
  // Both authorize the call.
  [[nodiscard]] Found find(const Subject& caller, const api::AgentCall& call);
  [[nodiscard]] Found launch(const Subject& caller, api::AgentCall call, NodeId agent);
  void answer_launch(const Container& container, const StreamFormat& format,
                     const Exchange& exchange);
  [[nodiscard]] HttpResponse kill(const Container& container, int signal);
  [[nodiscard]] std::shared_ptr<OutputFeed> feed_of(const Container& container);

  Reactor& reactor_;
  EventLog& log_;
  NamedContainers& containers_;
  ContainerAccess access_;
  std::map<Container, std::weak_ptr<OutputFeed>> feeds_;
};

}  // namespace meseta
