// Measures the memory of a leader's histories of use after a day and an hour, and the processor
// time of one round in which all agents have reported.
//
//     use_history          10,000 instances on 1,000 agents, in 1, 1,000 and 10,000 services
//     use_history --tiny   small numbers
//
// bench/services.py measures the reports on a real master.
#include <unistd.h>

#include <cstdio>
#include <ctime>
#include <fstream>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/services/use/use_ledger.hpp"
#include "engine/base/check.hpp"

namespace meseta::bench {

namespace {

constexpr FrameworkId kFramework{1, 1};
constexpr std::uint32_t kInstancesOnEach = 10;

double resident_megabytes() {
  std::uint64_t pages = 0;
  std::ifstream("/proc/self/statm") >> pages >> pages;
  return static_cast<double>(pages * ::sysconf(_SC_PAGESIZE)) / 1e6;
}

ReceivedUse report_of(std::uint32_t agent, std::uint32_t services) {
  UseReport report{{1, agent}};
  for (std::uint32_t i = agent * kInstancesOnEach; i < (agent + 1) * kInstancesOnEach; ++i) {
    report.containers.push_back(
        {kFramework,
         "a-service-that-lasts-" + std::to_string(i % services) + "." + std::to_string(i + 1),
         {i % 100, 100, i % 50, i << 10U, 64U << 20U, 100, 64U << 20U}});
  }
  return {report, encoded_use(report)};
}

void measure(std::uint32_t agents, std::uint32_t services, UseLedger& ledger) {
  std::vector<ReceivedUse> reports;
  for (std::uint32_t agent = 0; agent < agents; ++agent)
    reports.push_back(report_of(agent, services));
  const double before = resident_megabytes();
  const std::clock_t begun = std::clock();
  const std::int64_t rounds = hours(25) / UseHistory::kStep;
  Time now;
  for (std::int64_t round = 0; round < rounds; ++round) {
    now = now + UseHistory::kStep;
    for (ReceivedUse heard : reports) {
      heard.at = now;
      ledger.add_report(std::move(heard));
    }
    ledger.advance(now);
  }
  const double round_ms = 1e3 * static_cast<double>(std::clock() - begun) / CLOCKS_PER_SEC /
                          static_cast<double>(rounds);
  const auto answer =
      ledger.answer({{{kFramework}}, "a-service-that-lasts-0", false, true}, now, now);
  CHECK(answer.size() == 1);
  std::printf("%5u services: %5.1f MB (goal: 100), %5.1f ms a round, %zu points\n", services,
              resident_megabytes() - before, round_ms, answer.front().history.size());
}

}  // namespace

}  // namespace meseta::bench

int main(int argc, char** argv) {
  const std::uint32_t agents = argc > 1 && std::string_view(argv[1]) == "--tiny" ? 2 : 1'000;
  std::printf("%u instances on %u agents\n", agents * meseta::bench::kInstancesOnEach, agents);
  // All stay, so that none gets the memory of another.
  std::vector<std::unique_ptr<meseta::UseLedger>> ledgers;
  for (const std::uint32_t services : {1U, agents, agents * meseta::bench::kInstancesOnEach})
    meseta::bench::measure(agents, services,
                           *ledgers.emplace_back(std::make_unique<meseta::UseLedger>()));
}
