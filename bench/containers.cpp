// Measures the start of tasks in containers.
//
//     containers [--launches N] [--together N] [--idle N] [--tiny]
//
// The time is from the call of the launcher to its report that the task has started, including the
// record on the disk. It is measured for a plain process and for a container with all isolators. If
// runc is installed, `runc run -d` is measured in turns with them, with the same namespaces,
// cgroups and root. It mounts no overlay, as its root is the image itself.
//
// Then `together` containers are launched and killed at once. Last come the processor time and
// memory of the agent's process and the inits while `idle` containers sleep. Needs root.
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/io/os/machine.hpp"
#include "bench/container_host.hpp"

namespace meseta::bench {
namespace {

namespace fs = std::filesystem;

constexpr const char* kPlainTask = R"({"command": {"shell": false, "value": "/bin/sleep",
  "arguments": ["sleep", "1000"]}})";

struct Options {
  std::uint32_t launches = 200;
  std::uint32_t together = 200;
  std::uint32_t idle = 500;
};

// The same containers with runc.
class Runc {
 public:
  Runc(const std::string& root) : root_(root) {
    fs::create_directories(root + "/bundle");
    std::ofstream(root + "/bundle/config.json")
        << R"({"root": {"path": ")" << root << R"(/images/sleeper"}, "ociVersion": "1.0.2",
      "process": {"user": {"uid": 0, "gid": 0}, "args": ["/bin/sleep", "1000"], "cwd": "/"},
      "mounts": [{"destination": "/proc", "type": "proc", "source": "proc"}],
      "linux": {"cgroupsPath": "/meseta-runc", "namespaces": [{"type": "pid"}, {"type": "ipc"},
                                                              {"type": "mount"}],
                "resources": {"cpu": {"shares": 1024}, "memory": {"limit": 67108864},
                              "pids": {"limit": 32768}}}})";
  }

  static bool is_there() { return std::system("runc --version >/dev/null 2>&1") == 0; }

  [[nodiscard]] double launch() const {
    const auto start = std::chrono::steady_clock::now();
    CHECK(run({"run", "-d", "--bundle", root_ + "/bundle", "meseta"}) == 0);
    const double took = ms_since(start);
    CHECK(run({"delete", "-f", "meseta"}) == 0);
    return took;
  }

 private:
  int run(std::vector<std::string> arguments) const {
    arguments.insert(arguments.begin(), {"runc", "--root", root_ + "/state"});
    return run_program(std::move(arguments));
  }

  std::string root_;
};

double cpu_seconds() {
  rusage used{};
  getrusage(RUSAGE_SELF, &used);
  const auto seconds = [](const timeval& time) {
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
  };
  return seconds(used.ru_utime) + seconds(used.ru_stime);
}

void measure_launches(const std::string& root, const Options& options) {
  ContainerHost plain(root, {}, kPlainTask);
  ContainerHost contained(root, {.isolation = kIsolation}, kContainedTask);
  const bool beside = Runc::is_there();
  const Runc other(root);
  std::vector<double> as_process;
  std::vector<double> as_container;
  std::vector<double> by_other;
  for (std::uint32_t i = 0; i < options.launches; ++i) {
    as_process.push_back(launch_one(plain));
    as_container.push_back(launch_one(contained));
    if (beside) by_other.push_back(other.launch());
  }
  std::printf("%u launches, one after the other; isolation: %s\n", options.launches, kIsolation);
  print_times("a process", as_process);
  print_times("a container", as_container);
  if (beside) {
    print_times("runc run -d", by_other);
  } else {
    std::printf("runc is not installed, so it was not measured\n");
  }
}

void measure_many(const std::string& root, const Options& options) {
  ContainerHost host(root, {.isolation = kIsolation}, kContainedTask);
  auto start = std::chrono::steady_clock::now();
  host.launch(options.together);
  const double launched = ms_since(start);
  start = std::chrono::steady_clock::now();
  host.kill_all();
  std::printf("%u containers at once: all run after %.0f ms, all ended %.0f ms after the kill\n",
              options.together, launched, ms_since(start));

  constexpr Duration kRest = seconds(10);
  host.launch(options.idle);
  const double before = cpu_seconds();
  host.rest(kRest);
  const double used = cpu_seconds() - before;
  double all = 0;
  double resident = 0;
  std::ifstream("/proc/self/statm") >> all >> resident;
  std::printf("%u idle containers: %.2f %% of a core, %.0f MiB; %.0f KiB for each init\n",
              options.idle, 100 * used / static_cast<double>(kRest / seconds(1)),
              resident * static_cast<double>(sysconf(_SC_PAGESIZE)) / (1U << 20U), host.init_kib());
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
      options = {.launches = 2, .together = 3, .idle = 2};
      continue;
    }
    CHECK(i + 1 < argc);
    const std::uint32_t value = number(argv[++i]);
    if (name == "--launches") options.launches = value;
    if (name == "--together") options.together = value;
    if (name == "--idle") options.idle = value;
  }
  return options;
}

}  // namespace
}  // namespace meseta::bench

int main(int argc, char** argv) {
  if (!meseta::bench::can_make_containers()) {
    std::puts("skipped: needs root with the right to make namespaces");
    return 0;
  }
  meseta::raise_file_limit();
  std::string root = (std::filesystem::temp_directory_path() / "meseta-XXXXXX").string();
  CHECK(mkdtemp(root.data()) != nullptr);
  meseta::bench::make_image(root + "/images/sleeper");
  const auto options = meseta::bench::parse(argc, argv);
  meseta::bench::measure_launches(root, options);
  meseta::bench::measure_many(root, options);
  std::filesystem::remove_all(root);
}
