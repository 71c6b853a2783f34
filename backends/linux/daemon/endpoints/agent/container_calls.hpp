// ContainerCalls handles the calls of an agent's operator API that act on a single container, such
// as launch, wait, kill and attach.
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

  // All reference arguments except `access`, which is copied, must outlive this object.
  ContainerCalls(Reactor& reactor, EventLog& log, NamedContainers& containers,
                 const ContainerAccess& access)
      : reactor_(reactor), log_(log), containers_(containers), access_(access) {}

  // Authorizes and answers a container call. `agent` is the agent on which a new standalone
  // container is launched. Existing containers are looked up on all agents of this process.
  void handle(const api::AgentCall& call, NodeId agent, const HttpRequest& request,
              const Exchange& exchange);
  // Handles ATTACH_CONTAINER_INPUT. Only the request's head has been read; its body is still
  // arriving as a stream.
  void attach_input(const HttpRequest& head, const Exchange& exchange);

 private:
  using Container = NamedContainers::Container;
  using Found = std::expected<Container, HttpResponse>;

  using Owners = decltype(HttpRequest::owners);

  // Returns a 403 response if the caller is a team and may not make the call, and nullopt
  // otherwise. A team may use only confined containers of its own frameworks. `owners` has the
  // principals of the team's frameworks, and is unset for a caller that is not a team.
  [[nodiscard]] std::optional<HttpResponse> denial_for_team(const Owners& owners,
                                                            bool needs_private_network,
                                                            const api::AgentCall& call);
  // find() returns the container that the call names (for a nested launch, its parent), and
  // launch() starts a new container. Both authorize the call first, and return an error response on
  // failure.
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
