#include "backends/linux/containers/containerizers/init_containerizer.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <limits>
#include <thread>
#include <utility>

#include "backends/linux/containers/common/leftover_processes.hpp"
#include "backends/linux/containers/containerizers/container_end.hpp"
#include "backends/linux/containers/containerizers/container_network.hpp"
#include "backends/linux/containers/containerizers/measure_containers.hpp"
#include "backends/linux/containers/devices/gpus.hpp"
#include "backends/linux/io/os/fault_point.hpp"
#include "backends/linux/io/os/processes.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace {

// How long meseta-init may take beyond the expected time, for example after the grace period of a
// kill. A meseta-init that takes longer is stuck, perhaps because it received SIGSTOP. It is
// killed, and the agent then stops the container itself.
constexpr Duration kInitSlack = seconds(5);

// Kills a meseta-init that is stuck and has not written its pid yet. The process is found by its
// first argument, which is the path of `folder`.
void kill_init_of(const InitFolder& folder) {
  const std::string argument = '\0' + folder.path() + '\0';
  for (const auto& [pid, process] : read_processes()) {
    const auto arguments = read_file("/proc/" + std::to_string(pid) + "/cmdline");
    if (arguments && arguments->find(argument) != std::string::npos) ::kill(pid, SIGKILL);
  }
}

// Waits for the pid that meseta-init writes to `folder` soon after its start. Returns nullopt if
// meseta-init has ended.
std::optional<int> await_pid(const InitFolder& folder) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::nanoseconds(kInitSlack.ns);
  while (folder.has_live_init()) {
    if (const auto pid = folder.pid()) return pid;
    if (std::chrono::steady_clock::now() > end) kill_init_of(folder);
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  return std::nullopt;
}

// Tells the meseta-init `pid` to stop its container. meseta-init enforces the grace period itself,
// even if the agent has exited by then.
void request_stop(int pid, Duration grace) {
  constexpr std::int64_t kMost = std::numeric_limits<int>::max();
  const sigval span{.sival_int = static_cast<int>(std::min(grace / milliseconds(1), kMost))};
  sigqueue(pid, grace > Duration{} ? SIGTERM : SIGQUIT, span);
  fault_point("end: asked for");
}

}  // namespace

// While the launch is in progress, the pid is read from the folder. The task can already be
// running, and its executor can report that, while the thread that has started meseta-init is still
// waiting for a CPU. meseta-init writes its pid before it starts the task. The pid in a recovered
// folder is not used here, because that process may have ended long ago.
int InitContainerizer::Container::visible_pid() const {
  return init.valid() && !recovered ? folder.pid().value_or(0) : pid;
}

Preparation InitContainerizer::prepare(const ContainerConfig& container) const {
  using Answer = Preparation::Answer;
  auto plan = isolation_->prepare(container);
  if (plan) return {.plan = *std::move(plan)};
  const bool lacking = !isolation_->check(container.spec);
  return {.answer = lacking ? Answer::Unsupported : Answer::Refused,
          .reason = plan.error().message};
}

void InitContainerizer::launch(ContainerLaunch launch, std::any plan, Callbacks callbacks) {
  const std::string id = launch.container.id;
  const auto steps = std::make_shared<ContainerSteps>();
  Container container{.folder = InitFolder(launch.folder.path()),
                      .sandbox = launch.container.sandbox,
                      .callbacks = std::move(callbacks),
                      .steps = steps};
  const auto start = std::make_shared<InitStart>(
      InitStart{init_, std::move(launch), std::any_cast<ContainerPlan>(std::move(plan))});
  track(id, std::move(container), [start, steps, isolation = isolation_] {
    return steps->run_step("launch", [&] { return start->run(*isolation); });
  });
}

void InitContainerizer::recover(const TaskFolder& folder, Callbacks callbacks) {
  const InitFolder init_folder(folder.path());
  Container container{.folder = init_folder,
                      .sandbox = folder.sandbox(),
                      .callbacks = std::move(callbacks),
                      .steps = std::make_shared<ContainerSteps>()};
  // Read the addresses at once, because the agent may report the task to the master before
  // meseta-init is found.
  container.recovered = true;
  container.ip = init_folder.address();
  container.ip6 = docker_ip6(init_folder.path(), container.ip);
  container.cni = joined_networks(init_folder.plan());
  track(folder.container(), std::move(container), [init_folder]() -> InitResult {
    return InitStart::Process{.pid = await_pid(init_folder).value_or(0)};
  });
}

void InitContainerizer::track(const std::string& id, Container container,
                              std::function<InitResult()> find_init) {
  const auto work = std::make_shared<std::packaged_task<InitResult()>>(std::move(find_init));
  container.init = work->get_future();
  containers_.insert_or_assign(id, std::move(container));
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General, [work] { (*work)(); }, [this, id] { on_init_found(id); });
}

void InitContainerizer::on_init_found(const std::string& id) {
  const auto found = containers_.find(id);
  if (found == containers_.end() || !found->second.init.valid()) return;
  Container& container = found->second;
  const InitResult init = container.init.get();
  container.callbacks.progress(*container.steps);
  if (!init) {
    return finish(id, {.how = ContainerEnd::How::Unlaunchable, .message = init.error().message});
  }
  if (init->pid == 0) return on_ended(id, false);
  container.pid = init->pid;
  container.report_pending = init->report >= 0;
  if (container.grace) request_stop(init->pid, *container.grace);
  if (container.report_pending) {
    read_report(id, init->report);
  } else {
    reconnect(id, container.pid, container.folder.plan());
    await_program(id, init->pid);
  }
  watch(id, init->pid);
}

// Polls until the program of a recovered container has started. The container's meseta-init may
// still be pulling the image.
void InitContainerizer::await_program(const std::string& id, int pid) {
  Container* const container = find(id, pid);
  if (container == nullptr) return;
  if (container->folder.has_program_started()) return on_started(id, *container);
  reactor_.after(milliseconds(100), [this, id, pid] { await_program(id, pid); });
}

void InitContainerizer::read_report(const std::string& id, int report) {
  reactor_.read_once(report, [this, id, pid = containers_.at(id).pid](std::string_view text) {
    Container* const container = find(id, pid);
    if (container == nullptr || !container->report_pending) return;
    container->report_pending = false;
    ContainerSteps steps;
    const bool runs = steps.parse_report(text);
    container->callbacks.progress(steps);
    if (runs) on_started(id, *container);
    if (container->has_ended) on_ended(id, true);
  });
}

// Connects a Docker container to the private network in the background. The container's program
// waits until that is done.
void InitContainerizer::connect_docker(const std::string& id, Container& container) {
  const auto connected = std::make_shared<Result<void>>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [isolation = isolation_, plan = container.folder.plan(), connected] {
        *connected = isolation->reconnect(plan);
      },
      [this, id, pid = container.pid, connected] {
        Container* const still = find(id, pid);
        if (still == nullptr) return;
        still->connected = true;
        if (*connected) return on_started(id, *still);
        still->limitation = {StatusReason::ContainerLaunchFailed, connected->error().message};
        ::kill(pid, SIGQUIT);
      });
}

void InitContainerizer::on_started(const std::string& id, Container& container) {
  container.network = container.folder.network();
  const ContainerPlan plan = container.network.empty() ? ContainerPlan() : container.folder.plan();
  if (!plan.network.private_address.empty() && !plan.docker.socket.empty() && !container.connected)
    return connect_docker(id, container);
  watch_limits(id, container);
  watch_ports(id, container);
  container.ip = container.folder.address();
  container.ip6 = docker_ip6(container.folder.path(), container.ip);
  container.private_address = plan.network.private_address;
  if (!container.network.empty()) container.cni = joined_networks(plan);
  container.callbacks.started();
}

InitContainerizer::Container* InitContainerizer::find(const std::string& id, int pid) {
  const auto found = containers_.find(id);
  return found != containers_.end() && found->second.pid == pid ? &found->second : nullptr;
}

// Starts watching the limits that do not stop the container by themselves, and stops the container
// when it exceeds one of them.
void InitContainerizer::watch_limits(const std::string& id, Container& tracked) {
  const ContainerPlan plan = tracked.folder.plan();
  const int pid = tracked.pid;
  tracked.perf_counters = isolation_->start_sampling(plan);
  const auto interval = milliseconds(static_cast<std::int64_t>(plan.inspection_ms));
  if (interval > Duration{}) inspect(id, pid, interval);
  const int alarm = isolation_->alarm_descriptor(plan);
  if (alarm < 0) return;
  const auto passed = [this, id, pid] {
    Container* const container = find(id, pid);
    if (container == nullptr) return;
    container->alarmed = true;
    ::kill(pid, SIGQUIT);
  };
  reactor_.read_once(alarm, [passed](std::string_view) { passed(); });
  // The container may have exceeded the limit before the alarm was set up.
  if (isolation_->limitation(plan, false)) passed();
}

// Every `interval`, checks the limits that can only be detected by polling, such as disk usage.
// Stops the container if it has exceeded one of them.
void InitContainerizer::inspect(const std::string& id, int pid, Duration interval) {
  reactor_.after(interval, [this, id, pid, interval] {
    const Container* const container = find(id, pid);
    if (container == nullptr) return;
    const auto found = std::make_shared<std::optional<Limitation>>();
    reactor_.run_in_background(
        Reactor::BackgroundQueue::DiskUsage,
        [isolation = isolation_, folder = container->folder, found] {
          *found = isolation->inspect(folder.plan());
        },
        [this, id, pid, interval, found] {
          Container* const still = find(id, pid);
          if (still == nullptr) return;
          if (!*found) return inspect(id, pid, interval);
          still->limitation = *found;
          ::kill(pid, SIGQUIT);
        });
  });
}

void InitContainerizer::watch_ports(const std::string& id, const Container& container) {
  ports_.add(container.pid, container.folder,
             [this, id, pid = container.pid](const Limitation& why, bool enforced) {
               Container* const still = find(id, pid);
               if (still == nullptr) return;
               if (!enforced)
                 return still->callbacks.progress({.list = {{"ports", {}, why.message}}});
               still->limitation = why;
               ::kill(pid, SIGQUIT);
             });
}

void InitContainerizer::watch(const std::string& id, int pid) {
  // Check commands count as part of the container. meseta-init is reaped only after they have
  // ended, so that its pid cannot be reused before then.
  reactor_.when_exited(pid, [this, id, pid] {
    checks_.end(pid, [this, id, pid] {
      // This call fails harmlessly for a recovered meseta-init, which is not a child of this
      // process.
      waitpid(pid, nullptr, WNOHANG);
      Container* const container = find(id, pid);
      if (container == nullptr) return;
      container->has_ended = true;
      if (!container->report_pending) on_ended(id, true);
    });
  });
}

// Reads how the container ended, and reports that to all callers of wait(). `seen` is true if this
// process has seen meseta-init running. If it is false, the container may never have existed.
void InitContainerizer::on_ended(const std::string& id, bool seen) {
  Container& container = containers_.at(id);
  // Forget the pid, because another process may soon reuse it.
  const int init = std::exchange(container.pid, 0);
  ports_.remove(init);
  const auto end = std::make_shared<ContainerEnd>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [isolation = isolation_, folder = container.folder, sandbox = container.sandbox,
       alarmed = container.alarmed, init, seen, end] {
        *end = read_end(folder, sandbox, init, *isolation, alarmed);
        if (!seen && end->how == ContainerEnd::How::Unknown) {
          end->how = ContainerEnd::How::NotFound;
        }
        fault_point("end: seen");
      },
      [this, id, end] {
        const auto found = containers_.find(id);
        if (found == containers_.end()) return;
        if (found->second.limitation) end->limitation = found->second.limitation;
        finish(id, *end);
      });
}

void InitContainerizer::finish(const std::string& id, const ContainerEnd& end) {
  const auto entry = containers_.extract(id);
  for (const auto& callback : entry.mapped().waiting) callback(end);
}

void InitContainerizer::wait(const std::string& id, Callback<const ContainerEnd&> ended) {
  const auto found = containers_.find(id);
  if (found != containers_.end()) return found->second.waiting.push_back(std::move(ended));
  reactor_.after({}, [ended = std::move(ended)] { ended({.how = ContainerEnd::How::NotFound}); });
}

void InitContainerizer::update(const std::string& id, const ContainerConfig& resources) {
  const auto found = containers_.find(id);
  if (found == containers_.end()) return;
  // Read and write the plan synchronously, because the folder's path may soon belong to another
  // container.
  const InitFolder& folder = found->second.folder;
  const ContainerPlan before = folder.plan();
  ContainerPlan plan = before;
  if (!plan.disk_folder.empty()) plan.disk_max = static_cast<std::uint64_t>(resources.disk_bytes);
  if (!plan.network.ports.empty()) plan_network_resources(resources, plan.network);
  // If the write fails because the disk is full, the sandbox keeps its previous limit.
  if (plan != before) static_cast<void>(folder.write_plan(plan));
  if (!plan.devices.empty()) update_cards(id, resources);
  reconnect(id, found->second.pid, plan);
  reactor_.run_in_background(
      Reactor::BackgroundQueue::Ordered,
      [isolation = isolation_, plan = std::move(plan), resources] {
        isolation->resize(plan, resources);
      },
      [] {});
}

void InitContainerizer::reconnect(const std::string& id, int pid, const ContainerPlan& plan) {
  if (pid == 0 || plan.network.folder.empty()) return;
  const auto steps = std::make_shared<ContainerSteps>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::Ordered,
      [isolation = isolation_, plan, steps] {
        static_cast<void>(steps->run_step("network", [&] { return isolation->reconnect(plan); }));
      },
      [this, id, pid, steps] {
        if (const Container* const container = find(id, pid)) container->callbacks.progress(*steps);
      });
}

// The cards are changed synchronously, because the executor receives its new task right afterwards,
// and another task may get the card that was released.
void InitContainerizer::update_cards(const std::string& id, const ContainerConfig& resources) {
  const auto found = containers_.find(id);
  if (found == containers_.end() || found->second.has_ended) return;
  const auto changed = change_cards(found->second.folder.plan(), resources.cards);
  if (changed) return;
  found->second.limitation = {StatusReason::ContainerUpdateFailed, changed.error().message};
  kill(id, {});
}

void InitContainerizer::usage(const Ids& ids,
                              Callback<std::vector<std::optional<ContainerUsage>>> done) {
  measure(ids, false, std::move(done));
}

void InitContainerizer::cheap_usage(const Ids& ids,
                                    Callback<std::vector<std::optional<ContainerUsage>>> done) {
  measure(ids, true, std::move(done));
}

void InitContainerizer::measure(const Ids& ids, bool cheap,
                                Callback<std::vector<std::optional<ContainerUsage>>> done) {
  std::vector<std::optional<MeasuredContainer>> running(ids.size());
  for (std::size_t i = 0; i < ids.size(); ++i) {
    const auto found = containers_.find(ids[i]);
    const int pid = found == containers_.end() ? 0 : found->second.visible_pid();
    if (pid == 0) continue;
    running[i] = {found->second.folder, pid, cheap ? "" : found->second.network, !cheap};
  }
  measure_containers(reactor_, isolation_, std::move(running), std::move(done));
}

void InitContainerizer::status(const Ids& ids,
                               Callback<std::vector<std::optional<ContainerStatus>>> done) {
  std::vector<std::optional<ContainerStatus>> all;
  for (const std::string& id : ids) all.push_back(known_status(id));
  reactor_.after({}, [all = std::move(all), done = std::move(done)] { done(all); });
}

std::optional<ContainerStatus> InitContainerizer::known_status(const std::string& id) const {
  const auto found = containers_.find(id);
  if (found == containers_.end()) return std::nullopt;
  const Container& container = found->second;
  const int pid = container.visible_pid();
  if (pid == 0 && container.ip.empty() && container.cni.empty()) return std::nullopt;
  std::vector<api::NetworkStatus> networks = container.cni;
  if (networks.empty() && !container.ip6.empty())
    networks.push_back({.info = "{}", .addresses = {container.ip, container.ip6}});
  if (pid == 0) return ContainerStatus{.ip = container.ip, .cni = std::move(networks)};
  return ContainerStatus{pid, container.ip, container.network, std::move(networks)};
}

void InitContainerizer::check(const std::string& id, const api::Check& check, Duration timeout,
                              Callback<std::optional<std::int32_t>> answer) {
  check_quietly(id, check, timeout, nullptr, std::move(answer));
}

void InitContainerizer::check_quietly(const std::string& id, const api::Check& check,
                                      Duration timeout, const std::shared_ptr<std::string>& output,
                                      Callback<std::optional<std::int32_t>> answer) {
  const auto found = containers_.find(id);
  const bool known = found != containers_.end();
  if (known && found->second.has_ended) return;
  const int pid = known ? found->second.pid : 0;
  if (pid == 0) return reactor_.after({}, [answer = std::move(answer)] { answer(std::nullopt); });
  // The answer is dropped if the container has ended in the meantime. Its ports are closed then,
  // and that must not make the task unhealthy.
  api::Check addressed = check;
  addressed.host = found->second.ip;
  if (!found->second.cni.empty()) addressed.network = found->second.network;
  if (!found->second.private_address.empty()) addressed.host = found->second.private_address;
  checks_.begin(pid, addressed, timeout, output,
                [this, id, pid, answer = std::move(answer)](std::optional<std::int32_t> value) {
                  if (find(id, pid) != nullptr) answer(value);
                });
}

void InitContainerizer::kill(const std::string& id, Duration grace) {
  const auto found = containers_.find(id);
  if (found == containers_.end()) return;
  if (const int pid = found->second.pid; pid != 0) {
    request_stop(pid, grace);
    return reactor_.after(grace + kInitSlack, [this, id, pid] {
      if (find(id, pid) != nullptr) ::kill(pid, SIGKILL);
    });
  }
  std::optional<Duration>& known = found->second.grace;
  // The shortest grace period wins, as it does in meseta-init (see Grace).
  known = std::min(known.value_or(grace), grace);
}

void InitContainerizer::destroy(const TaskFolder& folder, Callback<const ContainerSteps&> done) {
  const std::string id = folder.container();
  if (containers_.contains(id)) {
    kill(id, {});
    return wait(
        id, [this, folder, done = std::move(done)](const ContainerEnd&) { destroy(folder, done); });
  }
  auto& waiting = removing_[id];
  waiting.push_back(std::move(done));
  if (waiting.size() > 1) return;
  const auto steps = std::make_shared<ContainerSteps>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [folder, steps, isolation = isolation_] { *steps = remove_ended(folder, *isolation); },
      [this, id, steps] {
        const auto removed = removing_.extract(id);
        for (const auto& callback : removed.mapped()) callback(*steps);
      });
}

void InitContainerizer::destroy_now(const TaskFolder& folder) const {
  const InitFolder init_folder(folder.path());
  const auto end = std::chrono::steady_clock::now() + std::chrono::nanoseconds(kInitSlack.ns);
  int init = 0;
  while (init_folder.has_live_init()) {
    const bool stuck = std::chrono::steady_clock::now() > end;
    init = init_folder.pid().value_or(0);
    if (init != 0) ::kill(init, stuck ? SIGKILL : SIGQUIT);
    if (init == 0 && stuck) kill_init_of(init_folder);
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  if (!init_folder.status()) kill_leftover_processes(folder.sandbox(), init);
  remove_ended(folder, *isolation_);
}

void InitContainerizer::forget(const std::string& id) {
  const auto entry = containers_.extract(id);
  if (!entry) return;
  Container& container = entry.mapped();
  if (container.init.valid()) {
    if (const InitResult init = container.init.get(); init && init->pid != 0) {
      if (init->report >= 0) close(init->report);
      if (container.grace) request_stop(init->pid, *container.grace);
    }
  }
  ports_.remove(container.pid);
  if (container.pid != 0) checks_.end_now(container.pid);
}

}  // namespace meseta
