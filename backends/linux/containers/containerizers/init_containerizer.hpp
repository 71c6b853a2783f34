// InitContainerizer runs each container under a meseta-init of its own.
//
// This class implements both the containerizer `mesos`, which uses the isolators of --isolation,
// and `process`, which uses no isolators. meseta-init supervises the container from its first to
// its last process, and records how the container ended.
#pragma once

#include <future>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/containerizers/checks.hpp"
#include "backends/linux/containers/containerizers/containerizer.hpp"
#include "backends/linux/containers/containerizers/init_start.hpp"
#include "backends/linux/containers/containerizers/isolation.hpp"
#include "backends/linux/containers/containerizers/port_watch.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class InitContainerizer : public Containerizer {
 public:
  // `init` is the path of meseta-init. The reactor must outlive this object, and must not run after
  // this object is destroyed.
  InitContainerizer(Reactor& reactor, std::string name, std::string init,
                    std::shared_ptr<const Isolation> isolation)
      : reactor_(reactor),
        name_(std::move(name)),
        init_(std::move(init)),
        isolation_(std::move(isolation)) {}

  [[nodiscard]] std::string_view name() const override { return name_; }
  [[nodiscard]] const std::string& init_program() const override { return init_; }
  [[nodiscard]] Preparation prepare(const ContainerConfig& container) const override;
  void launch(ContainerLaunch launch, std::any plan, Callbacks callbacks) override;
  void recover(const TaskFolder& folder, Callbacks callbacks) override;
  void wait(const std::string& id, Callback<const ContainerEnd&> ended) override;
  void update(const std::string& id, const ContainerConfig& resources) override;
  void usage(const Ids& ids, Callback<std::vector<std::optional<ContainerUsage>>> done) override;
  void cheap_usage(const Ids& ids,
                   Callback<std::vector<std::optional<ContainerUsage>>> done) override;
  void status(const Ids& ids, Callback<std::vector<std::optional<ContainerStatus>>> done) override;
  [[nodiscard]] std::optional<ContainerStatus> known_status(const std::string& id) const override;
  void check(const std::string& id, const api::Check& check, Duration timeout,
             Callback<std::optional<std::int32_t>> answer) override;
  void check_quietly(const std::string& id, const api::Check& check, Duration timeout,
                     const std::shared_ptr<std::string>& output,
                     Callback<std::optional<std::int32_t>> answer) override;
  void kill(const std::string& id, Duration grace) override;
  void destroy(const TaskFolder& folder, Callback<const ContainerSteps&> done) override;
  void destroy_now(const TaskFolder& folder) const override;
  void forget(const std::string& id) override;

 protected:
  // Gives the container the GPU cards in `resources`. If its cards cannot be changed, the container
  // is killed.
  void update_cards(const std::string& id, const ContainerConfig& resources);

 private:
  void measure(const Ids& ids, bool cheap,
               Callback<std::vector<std::optional<ContainerUsage>>> done);
  using InitResult = Result<InitStart::Process>;

  struct Container {
    InitFolder folder;
    std::string sandbox;
    Callbacks callbacks;
    // The launch steps, recorded by the thread that starts meseta-init.
    std::shared_ptr<ContainerSteps> steps;
    // The result of starting or finding meseta-init. The future is valid until the reactor's thread
    // has taken the result.
    std::future<InitResult> init;
    // The pid of meseta-init, or 0 if the pid is not known yet or meseta-init has ended.
    int pid = 0;
    std::string ip;   // The container's IP address, or empty if it uses the agent's address.
    std::string ip6;  // The IPv6 address of a Docker container that has one in addition to `ip`.
    // The path of the container's network namespace, or empty if it has no network of its own.
    std::string network;
    std::vector<api::NetworkStatus> cni;  // The named networks that the container has joined.
    bool report_pending = false;          // True while the report pipe has not been read yet.
    bool has_ended = false;               // True if meseta-init has ended.
    // The grace period of a kill() that was called before the pid was known.
    std::optional<Duration> grace;
    // True if the descriptor from Isolator::alarm_descriptor() has signaled that the container
    // exceeded a limit.
    bool alarmed = false;
    // The reason for which this containerizer has stopped the container, such as a limit that an
    // inspection found exceeded.
    std::optional<Limitation> limitation;
    // Keeps the counting of perf events alive. See Isolator::start_sampling().
    std::shared_ptr<const void> perf_counters;
    std::vector<Callback<const ContainerEnd&>> waiting;
    std::string private_address;
    bool connected = false;  // True once connect_docker() has finished for this container.
    bool recovered = false;  // True if an earlier agent process has launched the container.

    // Returns the pid of meseta-init, or 0 if meseta-init has not started yet or has ended.
    [[nodiscard]] int visible_pid() const;
  };

  // Starts tracking `container`, and runs `find_init` in the background to start or find its
  // meseta-init.
  void track(const std::string& id, Container container, std::function<InitResult()> find_init);
  void on_init_found(const std::string& id);
  void read_report(const std::string& id, int report);
  void await_program(const std::string& id, int pid);
  void connect_docker(const std::string& id, Container& container);
  void on_started(const std::string& id, Container& container);
  void reconnect(const std::string& id, int pid, const ContainerPlan& plan);
  void watch(const std::string& id, int pid);
  void watch_limits(const std::string& id, Container& tracked);
  void watch_ports(const std::string& id, const Container& container);
  void inspect(const std::string& id, int pid, Duration interval);
  void on_ended(const std::string& id, bool seen);
  void finish(const std::string& id, const ContainerEnd& end);
  // Returns the container `id`, or null if it is unknown or `pid` is not the current pid of its
  // meseta-init.
  [[nodiscard]] Container* find(const std::string& id, int pid);

  Reactor& reactor_;
  std::string name_;
  std::string init_;
  std::shared_ptr<const Isolation> isolation_;
  std::map<std::string, Container> containers_;  // The containers that have not ended yet, by id.
  // The callbacks of the destroy() calls that are in progress, by container id.
  std::map<std::string, std::vector<Callback<const ContainerSteps&>>> removing_;
  Checks checks_{reactor_, init_};
  PortWatch ports_{reactor_, isolation_->listening_ports()};
};

}  // namespace meseta
