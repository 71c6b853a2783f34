// SideMessages carries messages between a master and its agents that are not events of the engine.
// They therefore appear in no history file and no digest.
//
// A message is lost if there is no session, and earlier releases ignore these messages. Everything
// runs on the reactor's thread, and a listener is never called from within a function that sends.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class SideMessages {
 public:
  enum class Topic : char { Use = 'u', Data = 'd', Paths = 'p' };
  // A listener's argument `agent` is the agent's node in this process. On a master, it is the node
  // in the agent's AgentRecord.
  using Listener = std::function<void(NodeId agent, std::string_view)>;

  explicit SideMessages(Reactor& reactor) : reactor_(reactor) {}

  void set_agent_listener(Topic topic, Listener listener) { agents_[topic] = std::move(listener); }
  void set_master_listener(Topic topic, Listener listener) { master_[topic] = std::move(listener); }
  void to_agent(NodeId agent, Topic topic, const std::string& message);
  void to_master(NodeId agent, Topic topic, const std::string& message);

  // The functions in this group are called by the transports. A frame is the topic's character
  // followed by the message.
  void add_local_agent(NodeId agent) { local_agents_.insert(agent); }
  void set_agent_sender(Listener send) { remote_agents_ = std::move(send); }
  void set_master_sender(Listener send) { remote_master_ = std::move(send); }
  void deliver_to_agent(NodeId agent, std::string_view frame) const;
  void deliver_to_master(NodeId agent, std::string_view frame) const;

 private:
  Reactor& reactor_;
  std::map<Topic, Listener> agents_;
  std::map<Topic, Listener> master_;
  std::set<NodeId> local_agents_;
  Listener remote_agents_;
  // Sends a frame to the remote master. Null if the master is in this process.
  Listener remote_master_;
};

}  // namespace meseta
