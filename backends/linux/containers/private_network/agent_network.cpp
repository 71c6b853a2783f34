#include "backends/linux/containers/private_network/agent_network.hpp"

#include <linux/capability.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "backends/linux/containers/private_network/router_keeper.hpp"
#include "backends/linux/containers/private_network/used_ports.hpp"
#include "backends/linux/io/os/programs.hpp"

namespace meseta {

namespace {

constexpr std::chrono::seconds kMaintenanceInterval(2);
constexpr std::chrono::nanoseconds kProbeRound(services::PeerLiveness::kProbeInterval.ns);
constexpr std::chrono::seconds kAdmissionWait(20);

std::string machine_problem() {
  if (geteuid() != 0) return "its agent does not run as root";
  for (const int capability : {CAP_SYS_ADMIN, CAP_NET_ADMIN}) {
    if (prctl(PR_CAPBSET_READ, capability) != 1)
      return "its agent lacks CAP_SYS_ADMIN or CAP_NET_ADMIN";
  }
  return system_program("nft").empty() ? "install nftables, and restart its agent" : "";
}

bool publishes_ports(const services::NetworkUpdate& update) {
  return std::ranges::any_of(update.entries,
                             [](const auto& one) { return !one.published.empty(); });
}

}  // namespace

AgentNetwork::AgentNetwork() = default;

AgentNetwork::~AgentNetwork() { stop(); }

void AgentNetwork::start(Options options) {
  options_ = std::move(options);
  report_.problem = options_.problem.empty() ? machine_problem() : options_.problem;
  if (!report_.problem.empty()) return;
  keeper_ = std::make_unique<private_network::RouterKeeper>(options_.work, options_.port);
  report_ = keeper_->report();
  thread_ = std::thread([this] { work(); });
}

void AgentNetwork::stop() {
  if (!thread_.joinable()) return;
  {
    const std::scoped_lock lock(mutex_, keeper_mutex_);
    stopping_ = true;
  }
  received_.notify_all();
  applied_.notify_all();
  thread_.join();
}

void AgentNetwork::receive(services::NetworkUpdate update) {
  const std::scoped_lock lock(mutex_);
  if (!keeper_) return;
  updates_.push_back(std::move(update));
  received_.notify_all();
}

void AgentNetwork::withdraw() {
  const std::scoped_lock lock(mutex_);
  updates_.clear();
  withdraw_requested_ = true;
  received_.notify_all();
}

services::NetworkReport AgentNetwork::report() const {
  const std::scoped_lock lock(mutex_);
  return report_;
}

bool AgentNetwork::is_slow() const {
  const std::scoped_lock lock(mutex_);
  return is_slow_;
}

void AgentNetwork::work() {
  auto next_tending = std::chrono::steady_clock::now();
  auto next_probe = next_tending;
  std::vector<std::uint32_t> used = private_network::used_ports(options_.offered_ports);
  for (std::unique_lock lock(mutex_); !stopping_;) {
    const std::vector<services::NetworkUpdate> updates = std::exchange(updates_, {});
    const bool withdraws = std::exchange(withdraw_requested_, false);
    lock.unlock();
    {
      const std::scoped_lock keeping(keeper_mutex_);
      const bool tends = std::chrono::steady_clock::now() >= next_tending;
      if (withdraws) keeper_->withdraw();
      const bool may_open_ports = std::ranges::any_of(updates, publishes_ports);
      if (tends || may_open_ports) {
        const auto before =
            std::exchange(used, private_network::used_ports(options_.offered_ports));
        keeper_->set_used_ports(may_open_ports ? used
                                               : private_network::lasting_ports(before, used));
      }
      if (!updates.empty()) keeper_->apply(updates);
      if (tends) keeper_->maintain();
      if (tends) next_tending = std::chrono::steady_clock::now() + kMaintenanceInterval;
      if (std::chrono::steady_clock::now() >= next_probe) {
        keeper_->probe();
        next_probe = std::chrono::steady_clock::now() + kProbeRound;
      }
    }
    applied_.notify_all();
    const bool is_slow = keeper_->is_slow();
    lock.lock();
    is_slow_ = is_slow;
    if (std::exchange(report_, keeper_->report()) != report_) options_.on_report_changed();
    received_.wait_until(lock, std::min(next_tending, next_probe),
                         [this] { return stopping_ || withdraw_requested_ || !updates_.empty(); });
  }
  const std::scoped_lock keeping(keeper_mutex_);
  keeper_->store();
}

Result<void> AgentNetwork::admit(const ContainerPlan& plan) {
  if (!keeper_) return refuse("this machine has no private network: " + report().problem);
  const services::Ip ip = services::parse_ip(plan.network.private_address);
  std::unique_lock lock(keeper_mutex_);
  applied_.wait_for(lock, kAdmissionWait, [&] { return stopping_ || keeper_->expects(ip); });
  if (keeper_->expects(ip)) return keeper_->admit(plan);
  const std::string& failure = keeper_->report().failure;
  return refuse(failure.empty() ? "the master has not assigned this address to this agent"
                                : failure);
}

void AgentNetwork::remove(const std::string& work) {
  private_network::Router router(work);
  // After a reboot the router does not exist, but its link may still be in firewalld's permanent
  // settings.
  router.exists() ? router.remove() : router.leave_trusted_zone();
}

}  // namespace meseta
