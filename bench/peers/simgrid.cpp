// Runs the model in SimGrid, with a host and an actor for each machine.
//
//     simgrid sleep|execute|messages MACHINES < TASK_FILE
//
//     sleep      a task is a sleep; actors take tasks from the model in shared memory
//     execute    a task is a computation on the host's CPU; actors take tasks from shared memory
//     messages   a master sends each task to a worker, which computes it and reports its end
#include <cmath>
#include <simgrid/s4u.hpp>

#include "bench/peers/model.hpp"

namespace meseta::bench {
namespace {

namespace s4u = simgrid::s4u;

enum class Variant { Sleep, Execute, Messages };

// Hosts compute one flop in a nanosecond, so a duration is also an amount of work.
constexpr double kPerSecond = 1e9;

struct Machine {
  std::uint32_t number = 0;
  std::int64_t duration = 0;  // The duration of the task that was assigned last.
  s4u::SemaphorePtr assigned;
  s4u::Mailbox* mailbox = nullptr;
};

class Cluster {
 public:
  Cluster(Variant variant, std::uint32_t machines)
      : variant_(variant), model_(STDIN_FILENO, machines), machines_(machines) {
    // The constant network model needs no links and no routes.
    s4u::NetZone* zone = s4u::create_empty_zone("cluster");
    s4u::Host* master = zone->create_host("master", kPerSecond)->seal();
    std::vector<s4u::Host*> hosts;
    for (std::uint32_t i = 0; i < machines; ++i) {
      hosts.push_back(zone->create_host(std::to_string(i), kPerSecond)->seal());
    }
    zone->seal();

    for (std::uint32_t i = 0; i < machines; ++i) {
      Machine& machine = machines_[i];
      machine.number = i;
      if (variant == Variant::Messages) {
        machine.mailbox = s4u::Mailbox::by_name(std::to_string(i));
        s4u::Actor::create("worker", hosts[i], [this, &machine] { work_on_messages(machine); });
      } else {
        machine.assigned = s4u::Semaphore::create(0);
        s4u::Actor::create("worker", hosts[i], [this, &machine] { work(machine); });
      }
    }
    if (variant == Variant::Messages) s4u::Actor::create("master", master, [this] { collect(); });
    s4u::Actor::create("source", master, [this] { submit(); });
  }

 private:
  void submit() {
    std::vector<std::uint32_t> started;
    while (const auto at = model_.next_arrival()) {
      s4u::this_actor::sleep_until(static_cast<double>(*at) / kPerSecond);
      // Waking a worker lets other actors run, which must not happen inside the model.
      model_.arrive([&](std::uint32_t machine, std::int64_t duration) {
        machines_[machine].duration = duration;
        started.push_back(machine);
      });
      for (const std::uint32_t machine : started) wake(machines_[machine]);
      started.clear();
    }
  }

  void wake(Machine& machine) {
    if (variant_ != Variant::Messages) return machine.assigned->release();
    ++messages_;
    machine.mailbox->put_init(&machine, 0)->detach();
  }

  // A worker uses its semaphore only if no task is waiting.
  void work(Machine& machine) {
    while (true) {
      machine.assigned->acquire();
      do {
        const auto duration = static_cast<double>(machine.duration);
        if (variant_ == Variant::Sleep) {
          s4u::this_actor::sleep_for(duration / kPerSecond);
        } else {
          s4u::this_actor::execute(duration);
        }
      } while (end(machine));
    }
  }

  void work_on_messages(Machine& machine) {
    while (true) {
      s4u::this_actor::execute(static_cast<double>(machine.mailbox->get<Machine>()->duration));
      ++messages_;
      ends_->put(&machine, 0);
    }
  }

  void collect() {
    while (true) {
      Machine& machine = *ends_->get<Machine>();
      if (end(machine)) wake(machine);
    }
  }

  // Returns whether the machine has a next task. The last task ends the process, so that the time
  // to destroy the actors is not measured.
  bool end(Machine& machine) {
    const auto next =
        model_.end(machine.number, std::llround(s4u::Engine::get_clock() * kPerSecond));
    if (model_.done()) {
      Totals totals = model_.totals();
      totals.events += messages_;
      print_totals(totals);
      std::_Exit(0);
    }
    machine.duration = next.value_or(0);
    return next.has_value();
  }

  Variant variant_;
  Model model_;
  std::vector<Machine> machines_;
  s4u::Mailbox* ends_ = s4u::Mailbox::by_name("ends");
  std::uint64_t messages_ = 0;
};

Variant parse_variant(const std::string& text) {
  if (text == "sleep") return Variant::Sleep;
  if (text == "execute") return Variant::Execute;
  if (text == "messages") return Variant::Messages;
  fail("'" + text + "': expected sleep, execute or messages");
}

void run(int argc, char** argv) {
  const s4u::Engine engine(&argc, argv);
  if (argc != 3) fail("usage: simgrid VARIANT MACHINES < TASK_FILE");
  xbt_log_control_set("root.thresh:warning");
  // SimGrid's manual recommends small stacks without guard pages for many actors.
  s4u::Engine::set_config("contexts/stack-size:32");
  s4u::Engine::set_config("contexts/guard-size:0");
  s4u::Engine::set_config("network/model:Constant");
  s4u::Engine::set_config("network/latency-factor:1e-6");
  Cluster cluster(parse_variant(argv[1]), parse_machines(argv[2]));
  engine.run();
  fail("the simulation ended before its last task");
}

}  // namespace
}  // namespace meseta::bench

int main(int argc, char** argv) { meseta::bench::run(argc, argv); }
