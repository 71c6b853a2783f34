// Measures containers with port mapping, on a host that is a network namespace of its own.
//
//     network [--tiny]
//
// With 1, 100 and 500 containers: the set-up and tear-down of the last one's network, its TCP
// traffic in turns with plain loopback, and the page with the statistics of all. Needs root.
#include <array>
#include <string_view>
#include <thread>

#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/containerizers/container_network.hpp"
#include "backends/linux/daemon/pages/container_page.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "bench/container_host.hpp"
#include "bench/private_network.hpp"

namespace meseta::bench {
namespace {

constexpr const char* kMapping = "network/port_mapping";
constexpr const char* kSleeper =
    R"({"command": {"shell": false, "value": "/bin/sleep", "arguments": ["sleep", "1000"]}})";
constexpr std::uint16_t kPort = 31'000;

template <class Work>
double ms_of(const Work& work) {
  const auto start = std::chrono::steady_clock::now();
  work();
  return ms_since(start);
}

double median(std::vector<double> values) {
  std::sort(values.begin(), values.end());
  return values[values.size() / 2];
}

// One thread plays both ends, so the time is the kernel's work and not that of waking a thread.
double round_trip_us(const TcpConnection& ends) {
  char byte = 0;
  return ms_of([&] {
    for (int i = 0; i < 1'000; ++i) {
      CHECK(write(ends.client.get(), &byte, 1) == 1 && read(ends.server.get(), &byte, 1) == 1);
      CHECK(write(ends.server.get(), &byte, 1) == 1 && read(ends.client.get(), &byte, 1) == 1);
    }
  });
}

double gigabits_per_second(const TcpConnection& ends) {
  constexpr ssize_t kPart = 1U << 18U;
  constexpr int kParts = 1'000;
  const std::vector<char> sent(kPart);
  std::vector<char> received(kPart);
  const double ms = ms_of([&] {
    const std::jthread sender([&] {
      for (int i = 0; i < kParts; ++i) CHECK(write(ends.client.get(), sent.data(), kPart) == kPart);
    });
    for (int i = 0; i < kParts; ++i) {
      CHECK(recv(ends.server.get(), received.data(), kPart, MSG_WAITALL) == kPart);
    }
  });
  return 8e-6 * kPart * kParts / ms;
}

void compare_traffic(const NetworkNamespace& host, const NetworkNamespace& container, int turns) {
  const PrivateNetwork plain;
  const std::array<TcpConnection, 2> both{{{host, container, INADDR_LOOPBACK, kPort},
                                           {plain.host(), plain.host(), INADDR_LOOPBACK, kPort}}};
  for (const auto& [what, measure] :
       {std::pair("round trip, us", &round_trip_us), {"Gbit/s", &gigabits_per_second}}) {
    std::array<std::vector<double>, 2> values;
    for (int i = 0; i < 2 * turns; ++i) values[i % 2].push_back(measure(both[i % 2]));
    std::printf("%-28s host to container %5.1f   plain loopback %5.1f\n", what, median(values[0]),
                median(values[1]));
  }
}

void measure_one_more(const Isolation& isolation, const PrivateNetwork& network, int turns) {
  std::vector<double> set_up;
  std::vector<double> tear_down;
  for (int i = 0; i < 5 * turns; ++i) {
    const auto plan = must(isolation.prepare({.id = new_secret(), .ports = {{kPort, kPort}}}));
    set_up.push_back(ms_of([&] { must(isolation.connect(plan, "none")); }));
    if (i == 0) {
      const std::string path = NetworkFolder(plan.network.folder).namespace_path();
      compare_traffic(network.host(), must(NetworkNamespace::open(path)), turns);
    }
    tear_down.push_back(ms_of([&] { must(disconnect_network(plan)); }));
  }
  print_times("set-up", set_up);
  print_times("tear-down", tear_down);
}

// Each container has a connection, so round trips are measured, too.
void measure_statistics(ContainerHost& host, const PrivateNetwork& network, int turns) {
  std::vector<TcpConnection> connections;
  for (const auto& container : host.describe()) {
    connections.emplace_back(must(NetworkNamespace::open(container->status.network)),
                             network.host(), INADDR_LOOPBACK, 80);
  }
  std::vector<double> times(5 * turns);
  for (double& time : times) {
    time = ms_of([&] {
      const ContainerPage page{.runs = host.runs(), .containers = host.describe()};
      for (const auto& each : page.containers)
        CHECK(each->usage.network->round_trip_us.has_value());
      CHECK(!page.make().body.empty());
    });
  }
  print_times("statistics of all", times);
}

void measure(const std::string& root, const std::vector<std::uint32_t>& counts, int turns) {
  const PrivateNetwork network;
  const PortMappingOptions options{"", {{kPort, kPort}}, {{32'768, 57'343}}, 32};
  ContainerHost host(root, {.isolation = kMapping, .port_mapping = options}, kSleeper);
  const auto isolation = must(Isolation::make(kMapping, {.port_mapping = options}));
  std::uint32_t running = 0;
  for (const std::uint32_t count : counts) {
    std::printf("containers: %u\n", count);
    host.launch(count - 1 - std::exchange(running, count));
    measure_one_more(*isolation, network, turns);
    host.launch(1);
    measure_statistics(host, network, turns);
  }
  host.kill_all();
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
  if (argc > 1 && std::string_view(argv[1]) == "--tiny") {
    meseta::bench::measure(root, {1, 3}, 1);
  } else {
    meseta::bench::measure(root, {1, 100, 500}, 9);
  }
  std::filesystem::remove_all(root);
}
