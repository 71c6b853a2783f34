// ServedCluster is a simulated cluster behind the APIs and pages of real daemons.
//
//     clients <--> MasterPorts <--> LeaderFront, one for each leadership <--> LiveWorld
//             <--> AgentPort   <--> AgentFront                           <-->
//
// When a leader ends, all connections to masters break, as with the end of a process. The ports,
// the timers and the signals of this class outlast that. Its calls come in the thread of run().
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/coordination/store_url.hpp"
#include "backends/linux/io/net/known_sites.hpp"
#include "engine/base/result.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {
struct Goal;
}

namespace meseta::harness {

class ExternalFaults;
class LiveWorld;
class FrameworkObserver;
class ProgramStarter;

class ServedCluster {
 public:
  struct Options {
    std::uint64_t seed = 1;
    std::int64_t speed_milli = 1'000;
    std::string ip = "127.0.0.1";
    std::uint16_t port = 0;  // 0: chosen by the kernel.
    // Of the second master, if each has its own. The others follow. 0: chosen by the kernel.
    std::uint16_t second_port = 0;
    std::optional<StoreUrl> zookeeper;        // Where the masters announce themselves.
    const ProgramStarter* starter = nullptr;  // Needed for real executors.
    // The time of the scenario, its frameworks and its faults begin with the first launch.
    bool awaits_framework = false;
    FrameworkObserver* framework_observer = nullptr;  // It must outlive the cluster.
    std::map<std::string, std::string> flags;         // Shown on the page /flags.
    // Called with the pid of each leader, and with an empty text when a leadership has ended.
    std::function<void(const std::string& pid)> leader_is;
    const std::vector<Goal>* goals = nullptr;  // See LiveWorld::Options.
    LogLevel log_level = LogLevel::Off;        // Of the masters.
    KnownSites sites;                          // Besides its own.
  };

  // The port is open when it returns, and clients are answered from run() on. No program that this
  // process starts inherits the port. The scenario is copied.
  [[nodiscard]] static Result<std::unique_ptr<ServedCluster>> start(const Scenario& scenario,
                                                                    Options options);
  ServedCluster() = default;
  ServedCluster(const ServedCluster&) = delete;
  ServedCluster& operator=(const ServedCluster&) = delete;
  virtual ~ServedCluster() = default;

  [[nodiscard]] virtual std::vector<std::uint16_t> ports() const = 0;  // Of the masters.
  // Why ZooKeeper has failed to show the leader at some time. Empty: it has not.
  [[nodiscard]] virtual std::string zookeeper_trouble() const = 0;
  [[nodiscard]] virtual LiveWorld& world() = 0;
  [[nodiscard]] virtual ExternalFaults& faults() = 0;

  virtual void run() = 0;  // Until stop().
  virtual void stop() = 0;
  virtual void stop_on_signal() = 0;  // SIGINT or SIGTERM call stop().
  // Calls `work` once after `span` of real time, between two events. It can change the cluster.
  virtual void after(Duration span, std::function<void()> work) = 0;

  // Makes each framework subscribe again. For a driver of v0 that takes a new leader.
  virtual void end_streams() = 0;
};

}  // namespace meseta::harness
