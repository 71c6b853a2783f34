// RealHost implements services::Host, through which the services policy acts, for a real cluster.
// Both the master and `meseta up` use it.
#pragma once

#include <functional>
#include <utility>

#include "engine/event/executor_messages.hpp"
#include "services/policy.hpp"

namespace meseta {

class RealHost final : public services::Host {
 public:
  struct Options {
    services::Owner owner;
    std::function<services::Publication()> publication;
    std::function<bool()> master_preempts;
    // Sends the scheduler API call MESSAGE. The policy calls this function in the middle of a step.
    std::function<void(MessageToExecutor)> send;
    services::AgentTimeouts agent_timeouts = {};
    // Implements services::Host::host_of_volume(). May be null.
    std::function<std::string(const std::string&, const std::string&)> host_of_volume = {};
    // The remaining fields implement the corresponding functions of services::Host, and may be
    // null. The scheduler of a state folder sets only `abilities` and `quota_limits`.
    services::AddressPool* address_pool = nullptr;
    std::function<std::string(AgentId)> network_problem = {};
    std::function<bool(const services::NetworkEntry&)> is_routed = {};
    std::function<void(AgentId, const services::DataOrder&)> send_order = {};
    std::function<std::string(const std::string&, const std::string&,
                              const std::vector<services::DataVolume>&)>
        host_of_copy = {};
    std::function<void(AgentId, const services::PathQuestion&)> ask_for_paths = {};
    std::function<std::vector<Ref<AgentInfo>>()> absent_agents = {};
    std::function<const services::ClusterAbilities*()> abilities = {};
    std::function<const std::vector<services::QuotaLimit>*()> quota_limits = {};
  };

  explicit RealHost(Options options) : options_(std::move(options)) {}

  // Passes a MESSAGE event to the policy. Returns true if it was an early check or the answer to a
  // refill. The caller must then arrange for the policy's woken() to be called.
  [[nodiscard]] static bool on_message(const MessageToFramework& message,
                                       services::ServicesPolicy& policy);

  [[nodiscard]] Text payload(const services::Service& service, const services::TaskSpec& task,
                             const services::Instance& instance) override;
  [[nodiscard]] services::Payloads payloads(const services::InstanceFacts& facts) override;
  [[nodiscard]] bool refill(const services::InstanceFacts& facts, std::uint64_t ticket) override;
  [[nodiscard]] Time wall_time(Time now) const override;
  [[nodiscard]] services::Publication publication() const override {
    return options_.publication();
  }
  [[nodiscard]] bool master_preempts() const override { return options_.master_preempts(); }
  [[nodiscard]] services::Owner owner() const override { return options_.owner; }
  [[nodiscard]] services::AgentTimeouts agent_timeouts() const override {
    return options_.agent_timeouts;
  }
  [[nodiscard]] std::string host_of_volume(const std::string& id,
                                           const std::string& role) const override {
    return options_.host_of_volume ? options_.host_of_volume(id, role) : "";
  }
  [[nodiscard]] services::AddressPool* address_pool() override { return options_.address_pool; }
  [[nodiscard]] std::string network_problem(AgentId agent) const override {
    return options_.network_problem ? options_.network_problem(agent)
                                    : "has no private network (the service is not in a namespace)";
  }
  [[nodiscard]] bool is_routed(const services::NetworkEntry& entry) override {
    return !options_.is_routed || options_.is_routed(entry);
  }
  void send(AgentId agent, const services::DataOrder& order) override {
    if (options_.send_order) options_.send_order(agent, order);
  }
  [[nodiscard]] std::string host_of_copy(
      const std::string& id, const std::string& role,
      const std::vector<services::DataVolume>& known) const override {
    return options_.host_of_copy ? options_.host_of_copy(id, role, known) : "";
  }
  [[nodiscard]] bool can_query_paths() const override { return options_.ask_for_paths != nullptr; }
  void query_paths(AgentId agent, const services::PathQuestion& question) override {
    options_.ask_for_paths(agent, question);
  }
  [[nodiscard]] std::vector<Ref<AgentInfo>> absent_agents() const override {
    return options_.absent_agents();
  }
  [[nodiscard]] const services::ClusterAbilities* abilities() const override {
    return options_.abilities ? options_.abilities() : nullptr;
  }
  [[nodiscard]] const std::vector<services::QuotaLimit>* quota_limits() const override {
    return options_.quota_limits ? options_.quota_limits() : nullptr;
  }

 private:
  Options options_;
};

}  // namespace meseta
