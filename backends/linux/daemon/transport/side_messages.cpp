#include "backends/linux/daemon/transport/side_messages.hpp"

namespace meseta {
namespace {

void deliver_side_frame(const std::map<SideMessages::Topic, SideMessages::Listener>& listeners,
                        NodeId agent, std::string_view frame) {
  if (frame.empty()) return;
  const auto found = listeners.find(static_cast<SideMessages::Topic>(frame.front()));
  if (found != listeners.end()) found->second(agent, frame.substr(1));
}

}  // namespace

void SideMessages::to_agent(NodeId agent, Topic topic, const std::string& message) {
  std::string frame = static_cast<char>(topic) + message;
  if (local_agents_.contains(agent)) {
    reactor_.post([this, agent, frame = std::move(frame)] { deliver_to_agent(agent, frame); });
  } else if (remote_agents_) {
    remote_agents_(agent, frame);
  }
}

void SideMessages::to_master(NodeId agent, Topic topic, const std::string& message) {
  std::string frame = static_cast<char>(topic) + message;
  if (remote_master_) return remote_master_(agent, frame);
  reactor_.post([this, agent, frame = std::move(frame)] { deliver_to_master(agent, frame); });
}

void SideMessages::deliver_to_agent(NodeId agent, std::string_view frame) const {
  deliver_side_frame(agents_, agent, frame);
}

void SideMessages::deliver_to_master(NodeId agent, std::string_view frame) const {
  deliver_side_frame(master_, agent, frame);
}

}  // namespace meseta
