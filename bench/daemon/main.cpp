// Measures the throughput and the idle costs of the daemons.
//
//     daemon [--tasks N] [--agents N] [--rate N] [--sync-ms N] [--processes] [--rounds N]
//
// Measures the launched tasks per second. The master and all agents are one process. A framework is
// another process and calls the master over TCP. Each task starts and ends at once, and each of its
// steps is synced to a disk before it is reported. --sync-ms: additional time for each sync.
// --processes: the tasks are real processes of /bin/true. --rate: N tasks arrive in each second,
// and the latency begins with the arrival, so it includes the wait for an offer. Protobuf and JSON
// take turns, and the last line has the medians of the rounds and of their ratios.
//
//     daemon --idle [--frameworks N] [--agents N] [--seconds N]
//
// Measures the processor time and memory of a master without tasks. The master is a process of its
// own. Each agent and framework has connections of its own, with pings and heartbeats. Half of the
// frameworks have suppressed their offers, the others decline each offer for an hour. Until all of
// them have declined all agents, the master makes offers every second.
//
//     daemon --readers N [--gzip] [--agents N] [--rounds N]
//
// Measures the launch latency with and without N clients that each get /state once a second. The
// cluster has 2,000 simulated agents with 25 tasks each, and 8 real agents. The master's engine has
// a processor of its own. Each round takes 14 s. Syncs of the disk decide the p99 of the real
// agents, unless TMPDIR is in memory.
//
//     daemon --port N [--tasks N] [--agents N]
//
// Launches tasks through the master at this port of 127.0.0.1, on remote agents without processes.
// It prints a line when the agents have registered, and one at the end. See bench/saturation.py.
//
//     daemon --port N --probe [--agents N]
//
// The same agents, with further resources for the role `services`. For each number on its input it
// launches for so many milliseconds, and prints a line of latencies. See bench/services.py.
//
//     daemon --masters LIST --authority FILE [--agents N] [--tasks N] [--frameworks N]
//
// Plays the agents and frameworks of a large cluster, over TLS. See fleet.hpp and bench/scale.py.
//
//     daemon --protocols [--tasks N] [--agents N]
//
// Starts a daemon as for the first measurement, and prints its port. For `v1`, `classic` or `calls`
// on its input it launches in that protocol, and prints the seconds. See bench/protocols.py.
//
//     daemon --fill PLACE [--agents N]
//
// Admits agents to the registry in a store or a work folder. See bench/stores.py.
//
//     daemon --tiny      all with small numbers
#include <sched.h>

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <deque>
#include <filesystem>
#include <iostream>
#include <optional>
#include <string>

#include "backends/linux/daemon/process/daemon.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "bench/daemon/child.hpp"
#include "bench/daemon/far_agents.hpp"
#include "bench/daemon/fleet.hpp"
#include "bench/daemon/full_registry.hpp"
#include "bench/daemon/idle_frameworks.hpp"
#include "bench/daemon/idle_launcher.hpp"
#include "bench/daemon/launch_probe.hpp"
#include "bench/daemon/page_readers.hpp"
#include "bench/daemon/slow_disk.hpp"
#include "bench/daemon/task_load.hpp"
#include "bench/daemon/v0_load.hpp"
#include "engine/base/check.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::bench {
namespace {

struct Options {
  bool tiny = false;
  bool idle = false;
  std::uint32_t tasks = 100'000;
  std::uint32_t rate = 0;
  std::optional<std::uint32_t> agents;
  Duration sync;
  bool processes = false;
  std::uint32_t frameworks = 1'000;
  std::uint32_t seconds = 300;
  std::uint32_t readers = 0;
  bool gzip = false;
  std::uint32_t rounds = 3;
  std::uint16_t port = 0;
  bool probe = false;
  bool protocols = false;
  std::string fill;
  std::string masters;
  std::string authority;
};

class WorkFolder {
 public:
  WorkFolder() { CHECK(mkdtemp(path_.data()) != nullptr); }
  ~WorkFolder() { std::filesystem::remove_all(path_); }
  WorkFolder(const WorkFolder&) = delete;
  WorkFolder& operator=(const WorkFolder&) = delete;

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_ = (std::filesystem::temp_directory_path() / "meseta-XXXXXX").string();
};

double percentile(std::vector<double> all, std::size_t percent) {
  if (all.empty()) return 0;
  std::sort(all.begin(), all.end());
  return all[(all.size() - 1) * percent / 100];
}

void serve(Daemon::Options options, const Child::Ready& ready) {
  const std::filesystem::path self = std::filesystem::read_symlink("/proc/self/exe");
  options.init = (self.parent_path().parent_path() / "meseta-init").string();
  options.port = 0;
  auto daemon = Daemon::start(std::move(options));
  CHECK(daemon.has_value());
  ready((*daemon)->port());
  (*daemon)->stop_on_signal();
  (*daemon)->run();
}

Child start_cluster(const Options& options, const WorkFolder& work) {
  return Child([&](const Child::Ready& ready) {
    if (options.sync > Duration{}) slow_down_syncs(options.sync);
    Daemon::Options cluster{
        .work = work.path(),
        .agents = options.agents.value_or(50),
        .resources = *parse_resources("cpus:40;mem:1024"),
        .launcher = options.processes
                        ? MakeLauncher()
                        : [](Reactor& reactor) { return std::make_unique<IdleLauncher>(reactor); },
        .v0 = {.enabled = options.protocols}};
    // The agents of a process share the reserve. With a fiftieth of it each would compact its log
    // fifty times as often as on a machine of its own, on the cores that the master needs.
    constexpr std::int64_t kReserveBytesMax = 256U << 20U;
    cluster.disk_reserve_bytes =
        std::min<std::int64_t>(kReserveBytesMax, cluster.disk_reserve_bytes * cluster.agents);
    serve(std::move(cluster), ready);
  });
}

void measure_protocol(const Options& options) {
  const WorkFolder work;
  const Child server = start_cluster(options, work);
  std::printf("%u\n", unsigned{server.port()});
  std::fflush(stdout);
  std::string protocol;
  if (!(std::cin >> protocol)) return;
  CHECK(protocol == "v1" || protocol == "classic" || protocol == "calls");
  const V0Dialect dialect = protocol == "classic" ? V0Dialect::Classic : V0Dialect::Calls;
  std::printf("%f\n", protocol == "v1" ? TaskLoad{.tasks = options.tasks}.run(server.port()).seconds
                                       : run_v0_load(server.port(), options.tasks, dialect));
}

struct LaunchCost {
  double tasks_per_second = 0;
  double daemon_cpu = 0;  // Seconds.
};

LaunchCost measure_launches(const Options& options, api::Encoding encoding) {
  const WorkFolder work;
  Child server = start_cluster(options, work);
  const std::clock_t before = std::clock();
  const TaskLoad load{.encoding = encoding, .tasks = options.tasks, .rate = options.rate};
  const TaskLoad::Result result = load.run(server.port());
  const double client_cpu = static_cast<double>(std::clock() - before) / CLOCKS_PER_SEC;
  const double daemon_cpu = server.end();

  std::printf("%-9s %9.0f tasks/s   %s to RUNNING p50 %7.1f ms  p99 %7.1f ms",
              encoding == api::Encoding::Json ? "json" : "protobuf", options.tasks / result.seconds,
              options.rate == 0 ? "launch" : "arrival", percentile(result.latencies, 50),
              percentile(result.latencies, 99));
  std::printf("   cpu per task: daemon %4.0f us, client %3.0f us", 1e6 * daemon_cpu / options.tasks,
              1e6 * client_cpu / options.tasks);
  std::printf("   %zu started\n", result.latencies.size());
  std::fflush(stdout);
  return {options.tasks / result.seconds, daemon_cpu};
}

void measure_launches(const Options& options) {
  std::printf("%u tasks on %u agents\n", options.tasks, options.agents.value_or(50));
  std::fflush(stdout);
  std::vector<double> of_protobuf;
  std::vector<double> of_json;
  std::vector<double> speeds;
  std::vector<double> costs;
  for (std::uint32_t round = 0; round < options.rounds; ++round) {
    const LaunchCost protobuf = measure_launches(options, api::Encoding::Protobuf);
    const LaunchCost json = measure_launches(options, api::Encoding::Json);
    of_protobuf.push_back(protobuf.tasks_per_second);
    of_json.push_back(json.tasks_per_second);
    speeds.push_back(json.tasks_per_second / protobuf.tasks_per_second);
    costs.push_back(json.daemon_cpu / protobuf.daemon_cpu);
  }
  std::printf(
      "median: protobuf %.0f tasks/s, json %.0f; json has %.2f x the tasks/s, for %.2f x the "
      "daemon's cpu\n",
      percentile(of_protobuf, 50), percentile(of_json, 50), percentile(speeds, 50),
      percentile(costs, 50));
}

void load_master(const Options& options) {
  raise_file_limit();
  const std::uint32_t number = options.agents.value_or(50);
  const Child agents(
      [&](const Child::Ready& ready) { run_agents(options.port, number, [&] { ready(0); }); });
  std::printf("%u agents have registered\n", number);
  std::fflush(stdout);
  const TaskLoad load{.tasks = options.tasks};
  std::printf("%.0f tasks/s\n", options.tasks / load.run(options.port).seconds);
  std::fflush(stdout);
}

void probe_master(const Options& options) {
  raise_file_limit();
  const std::uint32_t number = options.agents.value_or(50);
  const Child agents([&](const Child::Ready& ready) {
    // The probe keeps its offers, so services need a reservation.
    run_agents(
        options.port, number, [&] { ready(0); },
        "cpus:40;cpus(services):1000;mem(services):1000000");
  });
  LaunchProbe probe(options.port);
  for (std::uint32_t span = 0; std::cin >> span;) {
    std::vector<double> latencies;
    probe.measure(LaunchProbe::Agents::Simulated, std::chrono::milliseconds(span), latencies);
    for (const double latency : latencies) std::printf("%.3f ", latency);
    std::printf("\n");
    std::fflush(stdout);
  }
}

void measure_idleness(const Options& options) {
  raise_file_limit();
  const std::uint32_t number = options.agents.value_or(2'000);
  std::printf("%u idle frameworks, %u agents\n", options.frameworks, number);
  std::fflush(stdout);

  const WorkFolder work;
  const Child server(
      [&](const Child::Ready& ready) { serve({.work = work.path(), .agents = 0}, ready); });
  const Child agents(
      [&](const Child::Ready& ready) { run_agents(server.port(), number, [&] { ready(0); }); });
  IdleFrameworks frameworks(server.port(), options.frameworks);
  const double before = server.cpu_seconds();
  frameworks.run_for(std::chrono::seconds(options.seconds));
  std::printf("%.2f %% of a core and %.0f MiB over %u s   %zu offers declined, %zu heartbeats\n",
              100 * (server.cpu_seconds() - before) / options.seconds, server.resident_mib(),
              options.seconds, frameworks.declined(), frameworks.heartbeats());
}

// Leaves one processor to another thread, if there are several. Returns it.
cpu_set_t spare_a_processor() {
  cpu_set_t others;
  CHECK(sched_getaffinity(0, sizeof others, &others) == 0);
  const auto spared = static_cast<std::size_t>(sched_getcpu());
  if (CPU_COUNT(&others) > 1) CPU_CLR(spared, &others);
  CHECK(sched_setaffinity(0, sizeof others, &others) == 0);
  cpu_set_t one{};
  CPU_SET(spared, &one);
  return one;
}

void compare_launches(const Options& options, std::uint16_t port, LaunchProbe& probe) {
  const std::chrono::milliseconds span(options.tiny ? 100 : 3'000);
  constexpr std::array kKindsOfAgents{LaunchProbe::Agents::Real, LaunchProbe::Agents::Simulated};
  std::map<LaunchProbe::Agents, std::vector<double>> alone;
  std::map<LaunchProbe::Agents, std::vector<double>> read;
  PageReadings pages;
  // The first launches of a real agent are slow, and would be the p99 without readers.
  std::vector<double> warm_up;
  for (const auto agents : kKindsOfAgents) probe.measure(agents, span, warm_up);
  for (std::uint32_t round = 0; round < options.rounds; ++round) {
    for (const auto agents : kKindsOfAgents) probe.measure(agents, span, alone[agents]);
    const PageReaders readers({port, options.readers, options.gzip}, pages);
    for (const auto agents : kKindsOfAgents) probe.measure(agents, span, read[agents]);
  }
  std::printf("%-21s %24s %24s\n", "launch to RUNNING, ms", "no readers: n, p50, p99",
              "readers: n, p50, p99");
  for (const auto agents : kKindsOfAgents) {
    std::printf("%-21s", agents == LaunchProbe::Agents::Real ? "real agents" : "simulated agents");
    for (const auto& all : {alone[agents], read[agents]}) {
      std::printf(" %10zu %6.2f %6.2f", all.size(), percentile(all, 50), percentile(all, 99));
    }
    std::printf("   p99 x %.2f\n", percentile(read[agents], 99) / percentile(alone[agents], 99));
  }
  std::printf("%zu pages of at least %.1f MB: first byte within %.1f ms, last within %.0f ms\n",
              pages.whole_ms.size(), percentile(pages.megabytes, 0),
              percentile(pages.first_byte_ms, 100), percentile(pages.whole_ms, 100));
}

void measure_readers(const Options& options) {
  constexpr std::uint32_t kTasksOnEach = 25;
  constexpr std::size_t kRealAgents = 8;
  raise_file_limit();
  const std::uint32_t number = options.agents.value_or(2'000);
  std::printf("%u readers of /state, %u agents, %u tasks\n", options.readers, number,
              number * kTasksOnEach);
  std::fflush(stdout);

  const cpu_set_t spared = spare_a_processor();
  const WorkFolder work;
  const Child master([&](const Child::Ready& ready) {
    serve({.work = work.path() + "/master", .agents = 0}, [&](std::uint16_t port) {
      CHECK(sched_setaffinity(0, sizeof spared, &spared) == 0);
      ready(port);
    });
  });
  std::deque<Child> real;
  while (real.size() < kRealAgents) {
    const std::string folder = work.path() + "/agent" + std::to_string(real.size());
    real.emplace_back([&](const Child::Ready& ready) {
      serve({.work = folder,
             .master = "127.0.0.1:" + std::to_string(master.port()),

             .resources = *parse_resources("cpus:40;mem:1024;disk:1024"),
             .agent = {.reports_transitions = true}},
            ready);
    });
  }
  const Child simulated(
      [&](const Child::Ready& ready) { run_agents(master.port(), number, [&] { ready(0); }); });
  LaunchProbe probe(master.port());
  probe.fill(number, kTasksOnEach);
  const double before = master.resident_mib();
  compare_launches(options, master.port(), probe);
  std::printf("master: %.0f MiB before, %.0f MiB after\n", before, master.resident_mib());
}

std::uint32_t number(const char* text) {
  std::uint32_t number = 0;
  const char* const end = text + std::strlen(text);
  CHECK(std::from_chars(text, end, number).ptr == end);
  return number;
}

Options parse(int argc, char** argv) {
  Options options;
  for (int i = 1; i < argc; ++i) {
    const std::string_view name = argv[i];
    if (name == "--tiny") {
      options = {.tiny = true,
                 .tasks = 200,
                 .agents = 2,
                 .frameworks = 6,
                 .seconds = 2,
                 .readers = 2,
                 .rounds = 1};
    } else if (name == "--processes") {
      options.processes = true;
    } else if (name == "--probe") {
      options.probe = true;
    } else if (name == "--protocols") {
      options.protocols = true;
    } else if (name == "--gzip") {
      options.gzip = true;
    } else if (name == "--idle") {
      options.idle = true;
    } else if (name == "--fill" && i + 1 < argc) {
      options.fill = argv[++i];
    } else if (name == "--masters" && i + 1 < argc) {
      options.masters = argv[++i];
    } else if (name == "--authority" && i + 1 < argc) {
      options.authority = argv[++i];
    } else {
      CHECK(i + 1 < argc);
      const std::uint32_t value = number(argv[++i]);
      if (name == "--tasks") options.tasks = value;
      if (name == "--rate") options.rate = value;
      if (name == "--agents") options.agents = value;
      if (name == "--sync-ms") options.sync = milliseconds(value);
      if (name == "--frameworks") options.frameworks = value;
      if (name == "--seconds") options.seconds = value;
      if (name == "--readers") options.readers = value;
      if (name == "--rounds") options.rounds = value;
      if (name == "--port") options.port = static_cast<std::uint16_t>(value);
    }
  }
  return options;
}

}  // namespace
}  // namespace meseta::bench

int main(int argc, char** argv) {
  auto options = meseta::bench::parse(argc, argv);
  if (!options.fill.empty()) {
    meseta::bench::fill_registry(options.fill, options.agents.value_or(50'000));
    return 0;
  }
  if (!options.masters.empty()) {
    meseta::bench::play_fleet({.masters = options.masters,
                               .authority = options.authority,
                               .agents = options.agents.value_or(50),
                               .tasks = options.tasks,
                               .frameworks = options.frameworks});
    return 0;
  }
  if (options.protocols) {
    meseta::bench::measure_protocol(options);
    return 0;
  }
  if (options.probe) {
    meseta::bench::probe_master(options);
    return 0;
  }
  if (options.port != 0) {
    meseta::bench::load_master(options);
    return 0;
  }
  if (options.tiny || (!options.idle && options.readers == 0))
    meseta::bench::measure_launches(options);
  if (options.tiny) {
    options.processes = true;
    options.rate = 1'000;
    meseta::bench::measure_launches(options);
  }
  if (options.idle || options.tiny) meseta::bench::measure_idleness(options);
  if (options.readers > 0) meseta::bench::measure_readers(options);
}
