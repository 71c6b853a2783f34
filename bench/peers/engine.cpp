// Runs the model on Meseta's engine without the protocol, and draws the tasks for all simulators.
//
//     peers_engine post|alarm|queue MACHINES < TASK_FILE
//     peers_engine draw TASKS GAP_MS DURATION_MS > TASK_FILE
//     peers_engine --tiny
//
//     post    Loop, with dispatch and digest; events are posted, as a backend does
//     alarm   Loop, with dispatch and digest; events are alarms, as a component sets them
//     queue   EventQueue alone, without dispatch and digest
//     draw    the tasks of a scenario's first batch with seed 1; a gap of 0 means all at once
#include <cstdio>
#include <string>
#include <vector>

#include "bench/peers/model.hpp"
#include "engine/loop/loop.hpp"
#include "model/workload/batch.hpp"

namespace meseta::bench {
namespace {

struct Work {
  std::uint32_t tasks = 0;
  Duration gap;
  Duration duration;
};

void draw_tasks(const Work& work, std::FILE* file) {
  const Choices choices(1);
  const Arrivals arrivals{work.gap.ns > 0 ? Arrivals::Kind::Poisson : Arrivals::Kind::AtOnce,
                          work.gap};
  const Batch batch(
      {.duration = {.kind = Distribution::Kind::Exponential, .center = work.duration}}, choices, 0);
  ArrivalTimes times(arrivals, work.tasks, choices, 0);
  for (std::uint32_t task = 0; !times.done(); ++task, times.pop()) {
    const TaskTimes drawn{times.peek().ns, batch.script(task, 0).runs.ns};
    if (std::fwrite(&drawn, sizeof(drawn), 1, file) != 1) break;
  }
  if (std::fflush(file) != 0 || std::ferror(file) != 0) fail("writing tasks: write failed");
}

enum AlarmKind : std::uint32_t { Arrival, End };

enum class Variant { Post, Alarm };

class Cluster final : public Component {
 public:
  Cluster(Variant variant, Model& model, Loop& loop)
      : variant_(variant), model_(model), loop_(loop), node_(loop.add(*this)) {
    loop.post(node_, Alarm{Arrival, 0}, Time{*model.next_arrival()});
  }

  void handle(const Event& event, Time now, Outbox& out) override {
    const auto start = [&](std::uint32_t machine, std::int64_t duration) {
      schedule({End, machine}, now + nanoseconds(duration), out);
    };
    const auto& alarm = event.as<Alarm>();
    if (alarm.kind == Arrival) {
      model_.arrive(start);
      if (const auto at = model_.next_arrival()) schedule({Arrival, 0}, Time{*at}, out);
      return;
    }
    const auto machine = static_cast<std::uint32_t>(alarm.owner);
    if (const auto next = model_.end(machine, now.ns)) start(machine, *next);
  }

 private:
  void schedule(Alarm alarm, Time at, Outbox& out) {
    if (variant_ == Variant::Post) return loop_.post(node_, alarm, at);
    out.arm(alarm.kind, alarm.owner, at);
  }

  Variant variant_;
  Model& model_;
  Loop& loop_;
  NodeId node_;
};

class JumpingClock final : public Clock {
 public:
  [[nodiscard]] Time now() const override { return now_; }
  void wake(Time /*at*/) override {}
  [[nodiscard]] Time local(NodeId /*node*/, Time global) const override { return global; }
  [[nodiscard]] Time global(NodeId /*node*/, Time local) const override { return local; }
  void advance(Time to) { now_ = to; }

 private:
  Time now_;
};

// The model sends and stores nothing, so no ports are attached.
Totals run_loop(Variant variant, int file, std::uint32_t machines) {
  Model model(file, machines);
  JumpingClock clock;
  Loop loop(clock);
  Cluster cluster(variant, model, loop);
  while (loop.next() != kTimeMax) {
    clock.advance(loop.next());
    loop.step();
  }
  return model.totals();
}

Totals run_queue(int file, std::uint32_t machines) {
  Model model(file, machines);
  EventQueue queue;
  std::uint64_t number = 0;
  queue.push({Time{*model.next_arrival()}, ++number, Arrival, 0, 0});
  while (!queue.empty()) {
    const QueueEntry entry = queue.pop();
    const auto start = [&](std::uint32_t machine, std::int64_t duration) {
      queue.push({entry.at + nanoseconds(duration), ++number, End, machine, 0});
    };
    if (entry.handle == Arrival) {
      model.arrive(start);
      if (const auto at = model.next_arrival()) queue.push({Time{*at}, ++number, Arrival, 0, 0});
    } else if (const auto next = model.end(entry.target, entry.at.ns)) {
      start(entry.target, *next);
    }
  }
  return model.totals();
}

int run_tiny() {
  std::FILE* const file = std::tmpfile();
  if (file == nullptr) fail("writing tasks: cannot create a temporary file");
  const Work work{.tasks = 10'000, .gap = milliseconds(100), .duration = seconds(9)};
  draw_tasks(work, file);
  const Totals post = run_loop(Variant::Post, fileno(file), 100);
  const Totals alarm = run_loop(Variant::Alarm, fileno(file), 100);
  const Totals queue = run_queue(fileno(file), 100);
  std::fclose(file);
  for (const Totals& totals : {post, alarm, queue}) print_totals(totals);
  return post == queue && alarm == queue && queue.tasks == work.tasks ? 0 : 1;
}

int run(const std::vector<std::string>& words) {
  if (words.size() == 1 && words[0] == "--tiny") return run_tiny();
  if (words.size() == 4 && words[0] == "draw") {
    draw_tasks({.tasks = static_cast<std::uint32_t>(parse_number(words[1], 1, 10'000'000)),
                .gap = milliseconds(parse_number(words[2], 0, 100'000)),
                .duration = milliseconds(parse_number(words[3], 1, 100'000))},
               stdout);
  } else if (words.size() == 2 && (words[0] == "post" || words[0] == "alarm")) {
    const Variant variant = words[0] == "post" ? Variant::Post : Variant::Alarm;
    print_totals(run_loop(variant, STDIN_FILENO, parse_machines(words[1])));
  } else if (words.size() == 2 && words[0] == "queue") {
    print_totals(run_queue(STDIN_FILENO, parse_machines(words[1])));
  } else {
    fail("usage: peers_engine post|alarm|queue MACHINES | draw TASKS GAP_MS DURATION_MS | --tiny");
  }
  return 0;
}

}  // namespace
}  // namespace meseta::bench

int main(int argc, char** argv) { return meseta::bench::run({argv + 1, argv + argc}); }
