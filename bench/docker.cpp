// Measures the start of tasks in Docker containers.
//
//     docker --socket PATH [--launches N] [--together N]
//
// The time is from the call of the launcher to its report that the task has started. It is measured
// in turns with `docker run -d` and with the same image in a container of the Mesos containerizer.
// Then `together` containers are launched and killed at once. Needs root and a Docker engine.
#include <charconv>
#include <cstring>
#include <string_view>

#include "backends/linux/io/os/machine.hpp"
#include "bench/container_host.hpp"

namespace meseta::bench {
namespace {

constexpr const char* kDockerTask = R"({"command": {"shell": false, "value": "/bin/sleep",
  "arguments": ["1000"]}, "container": {"type": "DOCKER", "docker": {"image": "meseta-sleeper"}}})";

struct Options {
  std::string socket;
  std::uint32_t launches = 50;
  std::uint32_t together = 100;
};

Options parse(int argc, char** argv) {
  Options options;
  for (int i = 1; i + 1 < argc; i += 2) {
    const std::string_view name = argv[i];
    const char* const value = argv[i + 1];
    if (name == "--socket") options.socket = value;
    std::uint32_t number = 0;
    std::from_chars(value, value + std::strlen(value), number);
    if (name == "--launches") options.launches = number;
    if (name == "--together") options.together = number;
  }
  return options;
}

double run_detached(const std::string& engine) {
  const auto start = std::chrono::steady_clock::now();
  shell("docker -H " + engine +
        " run -d --name meseta-bench --net host -m 64m meseta-sleeper /bin/sleep 1000 >/dev/null");
  const double took = ms_since(start);
  shell("docker -H " + engine + " rm -f meseta-bench >/dev/null");
  return took;
}

void measure(const std::string& root, const Options& options) {
  const std::string engine = "unix://" + options.socket;
  shell("tar -C " + root + "/images/sleeper -c . | docker -H " + engine +
        " import - meseta-sleeper >/dev/null");
  const ContainerHost::Way way{
      .containerizer = "docker", .isolation = "", .docker = {.socket = options.socket}};
  ContainerHost docker(root, way, kDockerTask);
  ContainerHost mesos(root, {.isolation = kIsolation}, kContainedTask);
  std::vector<double> by_agent;
  std::vector<double> by_hand;
  std::vector<double> without_engine;
  for (std::uint32_t i = 0; i < options.launches; ++i) {
    by_agent.push_back(launch_one(docker));
    by_hand.push_back(run_detached(engine));
    without_engine.push_back(launch_one(mesos));
  }
  std::printf("%u launches, one after the other\n", options.launches);
  print_times("a Docker container", by_agent);
  print_times("docker run -d", by_hand);
  print_times("the image without an engine", without_engine);

  auto start = std::chrono::steady_clock::now();
  docker.launch(options.together);
  const double launched = ms_since(start);
  start = std::chrono::steady_clock::now();
  docker.kill_all();
  std::printf("%u containers at once: all run after %.0f ms, all ended %.0f ms after the kill\n",
              options.together, launched, ms_since(start));
}

}  // namespace
}  // namespace meseta::bench

int main(int argc, char** argv) {
  const auto options = meseta::bench::parse(argc, argv);
  if (options.socket.empty()) {
    std::puts("nothing measured without --socket");
    return 0;
  }
  meseta::raise_file_limit();
  std::string root = (std::filesystem::temp_directory_path() / "meseta-XXXXXX").string();
  CHECK(mkdtemp(root.data()) != nullptr);
  meseta::bench::make_image(root + "/images/sleeper");
  meseta::bench::measure(root, options);
  std::filesystem::remove_all(root);
}
