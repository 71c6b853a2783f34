// InitContainerizer runs each container under a meseta-init of its own.
//
// It is both `mesos`, with the isolators of --isolation, and `process`, with none. The init stays
// with the container from its first to its last process, and writes down how it ended.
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
  // `init`: path of meseta-init. The reactor must outlive this, and not run when this is gone.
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
  // Ends the container if it would keep other cards than these.
  void update_cards(const std::string& id, const ContainerConfig& resources);

 private:
  void measure(const Ids& ids, bool cheap,
               Callback<std::vector<std::optional<ContainerUsage>>> done);
  using Found = Result<InitStart::Process>;

  struct Container {
    InitFolder folder;
    std::string sandbox;
    Callbacks callbacks;
    std::shared_ptr<ContainerSteps> steps;  // Taken by the thread that starts the init.
    std::future<Found> init;                // Valid until the reactor's thread has its result.
    int pid = 0;                            // Of the init; 0: not known yet, or ended.
    std::string ip;                         // Empty: that of the agent.
    std::string ip6;                        // Set for a Docker container that has one beside `ip`.
    std::string network;                    // See ContainerStatus.
    std::vector<api::NetworkStatus> cni;    // The networks that it has joined.
    bool reporting = false;                 // The report pipe has not been read yet.
    bool over = false;                      // The init has ended.
    std::optional<Duration> grace;          // Of a kill that came before the pid was known.
    bool alarmed = false;                   // It passed a limit that Isolator::alarm() told of.
    std::optional<Limitation> limitation;   // Found by an inspection.
    std::shared_ptr<const void> counts;     // See Isolator::count().
    std::vector<Callback<const ContainerEnd&>> waiting;
    std::string private_address;
    bool connected = false;  // By connect_docker().
    bool recovered = false;  // True if an earlier process has launched the container.

    // Returns the pid of the init, or 0 if there is no init yet or it has ended.
    [[nodiscard]] int visible_pid() const;
  };

  // Finds or starts the init in the background.
  void begin(const std::string& id, Container container, std::function<Found()> find_init);
  void begun(const std::string& id);
  void read_report(const std::string& id, int report);
  void await_program(const std::string& id, int pid);
  void connect_docker(const std::string& id, Container& its);
  void started(const std::string& id, Container& its);
  void reconnect(const std::string& id, int pid, const ContainerPlan& plan);
  void watch(const std::string& id, int pid);
  void watch_limits(const std::string& id, Container& its);
  void watch_ports(const std::string& id, const Container& its);
  void inspect(const std::string& id, int pid, Duration interval);
  void ended(const std::string& id, bool seen);
  void finish(const std::string& id, const ContainerEnd& end);
  // Null: the container is unknown, or that process is no longer its init.
  [[nodiscard]] Container* find(const std::string& id, int pid);

  Reactor& reactor_;
  std::string name_;
  std::string init_;
  std::shared_ptr<const Isolation> isolation_;
  std::map<std::string, Container> containers_;  // By id, until they have ended.
  // Callbacks of destroy(), by id.
  std::map<std::string, std::vector<Callback<const ContainerSteps&>>> removing_;
  Checks checks_{reactor_, init_};
  PortWatch ports_{reactor_, isolation_->listening_ports()};
};

}  // namespace meseta
