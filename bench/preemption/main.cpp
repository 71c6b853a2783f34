// What does preemption cost a master with 10,000 agents and 300,000 tasks?
//
// The column Time is processor time. For `decide` it is that of all events from a demand until its
// victims are killed or its search has failed. Then the victims end, and the new task stays.
// `longest_us` is the longest of these events. `victims` and `lost_cpu_h` are means for one copy.
#include <algorithm>
#include <string>
#include <vector>

#include "bench/allocator/stopwatch.hpp"
#include "bench/parts.hpp"
#include "bench/preemption/full_cluster.hpp"
#include "engine/resources/text_form.hpp"
#include "modules/loader/modules.hpp"

namespace meseta::bench {
namespace {

struct Decision {
  std::string name;
  const char* shape = "cpus:8;mem:32768";
  std::uint32_t ports = 0;
  bool many_copies = false;  // One for every ten agents.
  bool all_agents = false;   // Are compared.
  bool loan = false;
  bool one_host = false;
  bool scraps = false;
  bool fits = true;
  const char* policy = "drf";
  bool cold = false;  // The caches are emptied before each decision.
  int iterations = 100;
};

DemandShape shape_of(const Decision& decision, std::uint32_t number) {
  const Text name(std::to_string(number));
  DemandShape shape{.name = name,
                    .resources = *parse_resources(decision.shape),
                    .ports = decision.ports,
                    .priority = decision.loan ? 0 : 10};
  if (decision.one_host) {
    shape.constraints.emplace_back().constraints.push_back(
        {{AttributeSelector::Kind::Hostname}, {AttributePredicate::Kind::TextEquals, name}});
  }
  return shape;
}

void decide(benchmark::State& state, const Decision& decision) {
  const auto agents = static_cast<std::uint32_t>(state.range(0));
  const std::uint32_t asked = decision.many_copies ? agents / 10 : 1;
  FullCluster cluster(
      agents,
      {.allocator = {.policy_maker = process_modules().policy_maker(decision.policy)},
       .preemption = {.enabled = true,
                      .agents_max = decision.all_agents ? agents : PreemptionOptions{}.agents_max}},
      decision.loan);
  if (decision.scraps) cluster.offer_scraps();
  std::vector<std::uint8_t> evicting(decision.cold ? std::size_t{agents} * 20'000 : 0);
  std::int64_t longest_ns = 0;
  std::uint32_t copies = 0;
  double events = 0;
  while (state.KeepRunning()) {
    for (std::uint8_t& byte : evicting) ++byte;
    benchmark::DoNotOptimize(evicting);
    const DemandShape shape = shape_of(decision, copies);
    std::int64_t all_ns = 0;
    const auto count = [&](const Spent& event) {
      all_ns += event.cpu_ns;
      longest_ns = std::max(longest_ns, event.cpu_ns);
      ++events;
    };
    count(timed([&] { cluster.demand(shape, asked); }));
    while (!cluster.decided()) count(timed([&] { cluster.next_alarm(); }));
    state.SetIterationTime(static_cast<double>(all_ns) / 1e9);
    cluster.end_victims();
    if (decision.fits) cluster.launch(asked);
    copies += asked;
  }
  CHECK(decision.fits == (cluster.stats().tasks_preempted > 0));
  state.counters["events"] = {events, benchmark::Counter::kAvgIterations};
  state.counters["longest_us"] = static_cast<double>(longest_ns) / 1e3;
  state.counters["victims"] = static_cast<double>(cluster.stats().tasks_preempted) / copies;
  state.counters["lost_cpu_h"] = static_cast<double>(cluster.stats().lost_cpu_ms) / 3.6e6 / copies;
  state.SetLabel(cluster.digest().hex());
}

// The time for one task, with its offer and two updates, while each agent gets one.
void launch_and_end(benchmark::State& state, bool preemption) {
  const auto agents = static_cast<std::uint32_t>(state.range(0));
  FullCluster cluster(agents, {.preemption = {.enabled = preemption}}, false);
  while (state.KeepRunning()) {
    const Spent spent = timed([&] {
      cluster.demand(shape_of({.shape = FullCluster::kScrap}, 0), agents);
      cluster.launch(agents);
      cluster.end_launched();
    });
    state.SetIterationTime(static_cast<double>(spent.cpu_ns) / 1e9 / agents);
  }
  CHECK(cluster.stats().tasks_preempted == 0);
  state.SetLabel(cluster.digest().hex());
}

void register_all(const Selection& selection) {
  std::vector<Decision> decisions{
      {.name = "plain"},
      {.name = "cold", .cold = true},
      {.name = "all_agents", .all_agents = true},
      {.name = "ports", .shape = "cpus:8;mem:32768;ports:[31007-31007]", .ports = 2},
      {.name = "card", .shape = "cpus:8;mem:32768;gpus:1"},
      {.name = "loan", .loan = true},
      {.name = "one_host", .one_host = true},
      {.name = "scraps", .scraps = true},
      {.name = "nowhere", .shape = "cpus:95", .fits = false, .iterations = 20},
      {.name = "many_copies", .many_copies = true, .iterations = 2}};
#ifdef LUA_MODULE
  const LibraryRequest lua{
      .file = LUA_MODULE,
      .modules = {{"meseta_lua", {{"script", "libs/modules/policies/spare_long_runs.lua"}}}}};
  CHECK(process_modules().load({&lua, 1}).has_value());
  process_modules().on_policy_failure([](const std::string&, const std::string&) { CHECK(false); });
  decisions.push_back({.name = "lua", .policy = "meseta_lua"});
#endif
  const auto add = [&](const std::string& name, int iterations, auto function, const auto& what) {
    selection.add(name, function, what)
        ->Iterations(selection.tiny ? 2 : iterations)
        ->UseManualTime()
        ->Unit(benchmark::kMicrosecond);
  };
  for (const Decision& one : decisions) add("decide/" + one.name, one.iterations, decide, one);
  add("launch_and_end/off", 10, launch_and_end, false);
  add("launch_and_end/on", 10, launch_and_end, true);
}

}  // namespace
}  // namespace meseta::bench

int main(int count, char** arguments) {
  return meseta::bench::run_part(
      count, arguments,
      {.of = "agents", .tiny = {100}, .usual = {10'000}, .min = 1'000, .max = 50'000},
      meseta::bench::register_all);
}
