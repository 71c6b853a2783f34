// SideMessages pass between a master and its agents without being events of the engine. So no
// history and no digest has them.
//
// One is lost if there is no session, and earlier releases skip them. All runs in the reactor's
// thread, and no listener is called from within a call that sends.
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
  // `agent`: its node in this process, as in AgentRecord for a master.
  using Listener = std::function<void(NodeId agent, std::string_view)>;

  explicit SideMessages(Reactor& reactor) : reactor_(reactor) {}

  void on_agents(Topic topic, Listener hear) { agents_[topic] = std::move(hear); }
  void on_master(Topic topic, Listener hear) { master_[topic] = std::move(hear); }
  void to_agent(NodeId agent, Topic topic, const std::string& message);
  void to_master(NodeId agent, Topic topic, const std::string& message);

  // These are for the transports. A frame is the topic and the message.
  void add_local_agent(NodeId agent) { local_agents_.insert(agent); }
  void reach_agents_by(Listener send) { remote_agents_ = std::move(send); }
  void reach_master_by(Listener send) { remote_master_ = std::move(send); }
  void deliver_to_agent(NodeId agent, std::string_view frame) const;
  void deliver_to_master(NodeId agent, std::string_view frame) const;

 private:
  Reactor& reactor_;
  std::map<Topic, Listener> agents_;
  std::map<Topic, Listener> master_;
  std::set<NodeId> local_agents_;
  Listener remote_agents_;
  Listener remote_master_;  // Null: the master is in this process.
};

}  // namespace meseta
