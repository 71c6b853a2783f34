#include "backends/linux/containers/isolators/perf_cgroup.hpp"

#include <fcntl.h>
#include <linux/perf_event.h>
#include <sched.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <utility>

#include "backends/linux/containers/isolators/perf_events.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

struct PerfCounter {
  const PerfEvent* event;
  Descriptor file;
};

Duration time_since_1970() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return nanoseconds(std::chrono::nanoseconds(now).count());
}

Descriptor open_cgroup_folder(const std::string& folder) {
  return Descriptor(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
}

Descriptor open_perf_counter(const PerfEvent& event, const Descriptor& cgroup, int cpu) {
  perf_event_attr wanted{};
  wanted.type = event.type;
  wanted.size = sizeof wanted;
  wanted.config = event.config;
  wanted.read_format = PERF_FORMAT_TOTAL_TIME_ENABLED | PERF_FORMAT_TOTAL_TIME_RUNNING;
  return Descriptor(static_cast<int>(syscall(SYS_perf_event_open, &wanted, cgroup.get(), cpu, -1,
                                             PERF_FLAG_PID_CGROUP | PERF_FLAG_FD_CLOEXEC)));
}

// Opens a counter for each event and CPU. Offline CPUs and events that the machine does not support
// are skipped, because the kernel refuses them.
std::vector<PerfCounter> open_perf_counters(const std::vector<PerfEvent>& events,
                                            const std::string& folder, int cpus) {
  const Descriptor cgroup = open_cgroup_folder(folder);
  std::vector<PerfCounter> counters;
  for (const PerfEvent& event : events) {
    for (int cpu = 0; cpu < cpus && cgroup.get() >= 0; ++cpu) {
      Descriptor file = open_perf_counter(event, cgroup, cpu);
      if (file.get() >= 0) counters.push_back({&event, std::move(file)});
    }
  }
  return counters;
}

void sample_perf_events(Sampler<PerfSample>& sampler, const std::vector<PerfEvent>& events,
                        Duration duration) {
  const int cpus = std::max(static_cast<int>(sysconf(_SC_NPROCESSORS_CONF)), 1);
  const std::size_t cgroups_max = file_limit() / 4 / events.size() / static_cast<std::size_t>(cpus);
  std::map<std::string, Duration> began;
  sampler.for_each(
      [&](const std::string& folder, const PerfSample& last) { began[folder] = last.began; });
  std::map<std::string, PerfSample> samples;
  std::map<std::string, std::vector<PerfCounter>> counters;
  for (const std::string& folder : next_to_sample(began, std::max<std::size_t>(cgroups_max, 1))) {
    samples[folder] = {.began = time_since_1970(), .duration = duration};
    counters[folder] = open_perf_counters(events, folder, cpus);
  }
  if (!sampler.pause(duration)) return;
  for (const auto& [folder, opened] : counters) {
    for (const PerfCounter& counter : opened) {
      PerfReading reading;
      if (read(counter.file.get(), &reading, sizeof reading) == sizeof reading)
        samples[folder].counts[counter.event->field] += estimated_count(reading);
    }
  }
  sampler.for_each([&](const std::string& folder, PerfSample& last) {
    if (samples.contains(folder)) last = std::move(samples[folder]);
  });
}

}  // namespace

std::vector<std::string> next_to_sample(const std::map<std::string, Duration>& began,
                                        std::size_t cgroups_max) {
  std::multimap<Duration, std::string> by_age;
  for (const auto& [folder, time] : began) by_age.emplace(time, folder);
  std::vector<std::string> chosen;
  for (const auto& [time, folder] : by_age) {
    if (chosen.size() < cgroups_max) chosen.push_back(folder);
  }
  return chosen;
}

Result<std::unique_ptr<const Isolator>> PerfCgroup::make(Cgroups::Controller controller,
                                                         const PerfOptions& options) {
  const auto events = parse_perf_events(options.events);
  TRY(events);
  std::unique_ptr<PerfCgroup> isolator(new PerfCgroup(std::move(controller)));
  if (events->empty()) return isolator;
  if (options.duration > options.interval)
    return refuse("--perf-duration is longer than --perf-interval; shorten it");
  const Descriptor cgroup = open_cgroup_folder(isolator->controller_.folder);
  const PerfEvent clock{.type = PERF_TYPE_SOFTWARE, .config = PERF_COUNT_SW_CPU_CLOCK};
  if (open_perf_counter(clock, cgroup, sched_getcpu()).get() < 0) {
    return refuse("cannot count perf events in " + isolator->controller_.folder + ": " +
                  strerror(errno));
  }
  isolator->sampler_ = std::make_unique<Sampler<PerfSample>>(
      options.interval, [events = *events, duration = options.duration](auto& sampler) {
        sample_perf_events(sampler, events, duration);
      });
  return isolator;
}

Result<void> PerfCgroup::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  static_cast<void>(cgroup_in(controller_, container.id, plan));
  return {};
}

std::shared_ptr<const void> PerfCgroup::start_sampling(const ContainerPlan& plan) const {
  const ContainerPlan::Cgroup* const cgroup = find_cgroup(controller_, plan);
  if (cgroup == nullptr || !sampler_) return nullptr;
  return sampler_->add(cgroup->folder, {.began = time_since_1970()});
}

void PerfCgroup::measure(const ContainerPlan& plan, ContainerUsage& usage) const {
  const ContainerPlan::Cgroup* const cgroup = find_cgroup(controller_, plan);
  if (cgroup != nullptr && sampler_) usage.perf = sampler_->find(cgroup->folder);
}

}  // namespace meseta
