// ServedCluster is a simulated cluster that serves the same APIs and pages as real daemons.
//
//     clients <--> MasterPorts <--> LeaderFront, one for each leadership <--> LiveWorld
//             <--> AgentPort   <--> AgentFront                           <-->
//
// When a leader's term ends, all connections to the masters break, as they do when a real process
// exits. The ports, timers and signal handling of this class are not affected. All callbacks are
// called in the thread that calls run().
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
    std::uint16_t port = 0;  // The port of the first master. With 0, the kernel chooses it.
    // The port of the second master, if each master has its own port. Further masters get the
    // following numbers. With 0, the kernel chooses these ports.
    std::uint16_t second_port = 0;
    // The ZooKeeper path at which the masters announce themselves, if any.
    std::optional<StoreUrl> zookeeper;
    // Starts the executors' processes. Required if the scenario has real executors.
    const ProgramStarter* starter = nullptr;
    // If true, the scenario's clock, its simulated frameworks and its faults start only when an
    // external framework launches its first task.
    bool awaits_framework = false;
    // An optional observer, which must outlive the cluster.
    FrameworkObserver* framework_observer = nullptr;
    std::map<std::string, std::string> flags;  // The flags that the page /flags shows.
    // Called with the libprocess pid of each new leader, and with an empty string when there is no
    // leader.
    std::function<void(const std::string& pid)> on_leader;
    // The goals for which the cluster's figures are measured. See LiveWorld::Options.
    const std::vector<Goal>* goals = nullptr;
    LogLevel log_level = LogLevel::Off;  // The log level of the masters.
    // The host names and web pages from which a browser may access the cluster, in addition to the
    // cluster's own.
    KnownSites sites;
  };

  // Creates the cluster from a copy of the scenario. The port is open when this returns, but
  // clients get answers only once run() is called. Child processes do not inherit the port.
  [[nodiscard]] static Result<std::unique_ptr<ServedCluster>> start(const Scenario& scenario,
                                                                    Options options);
  ServedCluster() = default;
  ServedCluster(const ServedCluster&) = delete;
  ServedCluster& operator=(const ServedCluster&) = delete;
  virtual ~ServedCluster() = default;

  // Returns the port numbers of the masters.
  [[nodiscard]] virtual std::vector<std::uint16_t> ports() const = 0;
  // Returns the latest error that kept ZooKeeper from showing the leader, or an empty string if
  // there has been none.
  [[nodiscard]] virtual std::string zookeeper_error() const = 0;
  [[nodiscard]] virtual LiveWorld& world() = 0;
  [[nodiscard]] virtual ExternalFaults& faults() = 0;

  virtual void run() = 0;  // Runs the cluster and serves clients until stop() is called.
  virtual void stop() = 0;
  virtual void stop_on_signal() = 0;  // Makes SIGINT and SIGTERM call stop().
  // Calls `work` once after `span` of real time. The call comes between two events, so `work` may
  // change the cluster.
  virtual void after(Duration span, std::function<void()> work) = 0;

  // Ends the frameworks' streams, so that each framework must subscribe again. For a v0 driver,
  // this is done by electing a new leader.
  virtual void end_streams() = 0;
};

}  // namespace meseta::harness
