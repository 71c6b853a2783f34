// Runs the model on the bare event loop of ns-3: callbacks, without nodes, packets or a network.
//
//     ns3 Map|Heap|PriorityQueue|Calendar MACHINES < TASK_FILE
#include <ns3/nstime.h>
#include <ns3/object-factory.h>
#include <ns3/simulator.h>

#include "bench/peers/model.hpp"

namespace meseta::bench {
namespace {

using ns3::Simulator;

// A time step is a nanosecond by default, so no time is converted.
class Cluster {
 public:
  explicit Cluster(Model& model) : model_(model) { schedule_arrival(); }

 private:
  void schedule_arrival() {
    if (const auto at = model_.next_arrival()) {
      Simulator::Schedule(ns3::TimeStep(*at) - Simulator::Now(), &Cluster::on_arrival, this);
    }
  }
  void start(std::uint32_t machine, std::int64_t duration) {
    Simulator::Schedule(ns3::TimeStep(duration), &Cluster::on_end, this, machine);
  }
  void on_arrival() {
    model_.arrive(
        [this](std::uint32_t machine, std::int64_t duration) { start(machine, duration); });
    schedule_arrival();
  }
  void on_end(std::uint32_t machine) {
    if (const auto next = model_.end(machine, Simulator::Now().GetTimeStep()))
      start(machine, *next);
  }

  Model& model_;
};

void run(const std::string& scheduler, std::uint32_t machines) {
  const std::string name = "ns3::" + scheduler + "Scheduler";
  if (ns3::TypeId type; !ns3::TypeId::LookupByNameFailSafe(name, &type)) {
    fail("'" + scheduler + "': expected Map, Heap, PriorityQueue or Calendar");
  }
  Simulator::SetScheduler(ns3::ObjectFactory(name));
  Model model(STDIN_FILENO, machines);
  Cluster cluster(model);
  Simulator::Run();
  print_totals(model.totals());
  Simulator::Destroy();
}

}  // namespace
}  // namespace meseta::bench

int main(int argc, char** argv) {
  if (argc != 3) meseta::bench::fail("usage: ns3 SCHEDULER MACHINES < TASK_FILE");
  meseta::bench::run(argv[1], meseta::bench::parse_machines(argv[2]));
}
