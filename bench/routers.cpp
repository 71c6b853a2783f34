// Measures what one change of a service costs a leader and a real router, by the size of the table,
// what the probes and checks of an idle agent cost, and what the tables cost a new leader.
//
//     routers [--tiny | --only-leader]
//
// Each service has ten instances on 100 agents, which are connected by VXLAN. Needs root and nft.
#include <sys/resource.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <string_view>
#include <thread>

#include "backends/linux/containers/private_network/agent_network.hpp"
#include "backends/linux/containers/private_network/router_keeper.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "bench/container_host.hpp"
#include "bench/private_network.hpp"
#include "services/network/network_tables.hpp"

namespace meseta::bench {
namespace {

constexpr std::uint32_t kAgents = 100;
constexpr std::uint32_t kInstances = 10;
constexpr std::uint16_t kPort = 5051;

// In each round its first instance has another address.
services::NetworkTables::Entry entry_of(std::uint32_t number, std::uint32_t round) {
  constexpr std::uint32_t kAddresses = 100;  // The number of addresses for each service.
  const services::Ip first = services::IpRange().first + kAddresses * (number + 1);
  services::NetworkEntry entry{
      .space = "shop", .service = "web" + std::to_string(number), .address = first};
  for (std::uint32_t i = 0; i < kInstances; ++i) {
    entry.members.push_back({first + 1 + (i == 0 ? kInstances + round : i),
                             (number * kInstances + i) % kAgents + 1, true});
  }
  return std::make_shared<services::NetworkEntry>(std::move(entry));
}

// From the change until the first agent has applied it, in milliseconds.
double deliver(services::NetworkTables& tables, private_network::RouterKeeper& keeper) {
  const auto start = std::chrono::steady_clock::now();
  for (const services::NetworkTables::Delivery& delivery : tables.take_updates({})) {
    delivery.encode([&](services::NetworkTables::Link link, const std::string& bytes) {
      if (link != 0) return;
      const auto update = services::read_network_update(bytes);
      keeper.apply({&*update, 1});
      CHECK(keeper.report().failure.empty());
    });
  }
  return ms_since(start);
}

void measure(const std::string& work, std::uint32_t count, std::uint32_t rounds) {
  const PrivateNetwork network;
  services::NetworkTables tables({.tunnel = services::NetworkSettings::Tunnel::Vxlan}, {});
  for (std::uint32_t i = 0; i < kAgents; ++i)
    tables.on_report(
        {.link = i, .endpoint = {PrivateNetwork::kHostIp + i, kPort}, .agents = {i + 1}}, {});
  for (std::uint32_t i = 0; i < count; ++i) tables.put(entry_of(i, 0));
  private_network::RouterKeeper keeper(work, kPort);
  const double whole = deliver(tables, keeper);
  std::vector<double> times;
  for (std::uint32_t round = 1; round <= rounds; ++round) {
    tables.put(entry_of(0, round));
    times.push_back(deliver(tables, keeper));
  }
  std::sort(times.begin(), times.end());
  std::printf("%5u services: the whole table %7.1f ms; a change %6.1f ms, at most %.1f\n", count,
              whole, times[times.size() / 2], times.back());
  private_network::Router(work).remove();
}

// Returns the processor time of this process and of the programs that it has run.
double processor_seconds() {
  double sum = 0;
  for (const int whose : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
    rusage used{};
    getrusage(whose, &used);
    for (const timeval& part : {used.ru_utime, used.ru_stime})
      sum += static_cast<double>(part.tv_sec) + static_cast<double>(part.tv_usec) / 1e6;
  }
  return sum;
}

// A new leader hears of its agents, 50 between two flushes, and encodes what it would send them.
// Without `shares_bytes` it encodes the table again for each agent.
void measure_new_leader(std::uint32_t agents, std::uint32_t count, bool shares_bytes) {
  constexpr std::uint32_t kAgentsOfFlush = 50;
  services::NetworkTables tables({}, {});
  for (std::uint32_t i = 0; i < count; ++i) tables.put(entry_of(i, 0));
  std::uint64_t sent = 0;
  const auto send = [&](services::NetworkTables::Link, const std::string& bytes) {
    sent += bytes.size();
  };
  const double before = processor_seconds();
  for (std::uint32_t i = 0; i < agents; ++i) {
    tables.on_report(
        {.link = i, .endpoint = {PrivateNetwork::kHostIp + i, kPort}, .agents = {i + 1}},
        {.key = std::string(42, 'B') + "A="});
    if ((i + 1) % kAgentsOfFlush != 0) continue;
    for (const services::NetworkTables::Delivery& delivery : tables.take_updates({})) {
      if (shares_bytes || !delivery.update.is_full_table) {
        delivery.encode(send);
        continue;
      }
      for (std::size_t nth = 0; nth < delivery.links.size(); ++nth)
        send(0, to_bytes(delivery.update_for(nth)));
    }
  }
  std::printf("a new leader with %u agents and %u services, encoded %s: %.3f s for %.1f MB\n",
              agents, count, shares_bytes ? "once" : "for each", processor_seconds() - before,
              static_cast<double>(sent) / 1e6);
}

// No peer answers, which costs as much: the probes go out either way.
void measure_idle(const std::string& work, std::chrono::seconds span) {
  const PrivateNetwork network;
  services::NetworkTables tables({.tunnel = services::NetworkSettings::Tunnel::Vxlan}, {});
  for (std::uint32_t i = 0; i <= kAgents; ++i)
    tables.on_report(
        {.link = i, .endpoint = {PrivateNetwork::kHostIp + i, kPort}, .agents = {i + 1}}, {});
  for (std::uint32_t i = 0; i < kAgents; ++i) {
    services::NetworkEntry entry = *entry_of(i, 0);
    entry.published = {{.port = static_cast<std::uint16_t>(8'000 + i), .to = 80}};
    tables.put(std::make_shared<services::NetworkEntry>(std::move(entry)));
  }
  AgentNetwork agent;
  agent.start({.work = work, .port = kPort, .on_report_changed = [] {}});
  agent.receive(tables.take_updates({}).front().update);
  std::this_thread::sleep_for(span / 6);
  const double before = processor_seconds();
  std::this_thread::sleep_for(span);
  const double used = processor_seconds() - before;
  agent.stop();
  CHECK(agent.report().failure.empty());
  std::printf("an idle agent with %u peers: %.2f %% of a core\n", kAgents,
              100 * used / static_cast<double>(span.count()));
  AgentNetwork::remove(work);
}

}  // namespace
}  // namespace meseta::bench

int main(int argc, char** argv) {
  const std::string_view flag = argc > 1 ? argv[1] : "";
  for (const bool shares_bytes : {true, false}) {
    meseta::bench::measure_new_leader(flag == "--tiny" ? 50 : 200, flag == "--tiny" ? 2 : 1'000,
                                      shares_bytes);
    if (flag != "--tiny") meseta::bench::measure_new_leader(2'000, 1'000, shares_bytes);
  }
  if (flag == "--only-leader") return 0;
  if (!meseta::bench::can_make_containers() || meseta::system_program("nft").empty()) {
    std::puts("skipped: needs nft, and root with the right to make namespaces");
    return 0;
  }
  std::string work = (std::filesystem::temp_directory_path() / "meseta-XXXXXX").string();
  CHECK(mkdtemp(work.data()) != nullptr);
  if (flag == "--tiny") {
    meseta::bench::measure(work, 2, 1);
    meseta::bench::measure_idle(work, std::chrono::seconds(1));
  } else {
    for (const std::uint32_t count : {100U, 1'000U}) meseta::bench::measure(work, count, 21);
    meseta::bench::measure_idle(work, std::chrono::seconds(60));
  }
  std::filesystem::remove_all(work);
}
