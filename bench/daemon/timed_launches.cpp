#include "bench/daemon/timed_launches.hpp"

#include <cstdio>

#include "api/client_task.hpp"
#include "engine/base/check.hpp"

namespace meseta::bench {

void serve_or_exit(planning::MasterConnections& wires, Duration wait) {
  wires.serve(wait);
  if (wires.error()) std::fprintf(stderr, "%s\n", wires.error()->message.c_str());
  CHECK(!wires.error());
}

TimedLaunches::TimedLaunches(std::uint16_t port, api::Encoding encoding)
    : wires_(port),
      framework_(wires_, bodies_, {.encoding = encoding}),
      payload_(api::describe({.name = "task", .command = "/bin/true", .cpus = 1})->info) {}

void TimedLaunches::launch(const Offer& offer, const std::string& prefix,
                           const std::vector<Clock::time_point>& since) {
  std::vector<Ref<TaskInfo>> tasks;
  for (const Clock::time_point begin : since) {
    const Text name(waiting_.emplace(prefix + std::to_string(++launched_), begin).first->first);
    tasks.push_back(make_ref(TaskInfo{.name = name, .agent = offer.agent, .payload = payload_}));
  }
  framework_.call(launch_on({offer.id}, std::move(tasks), Duration{}));
}

std::vector<Offer> TimedLaunches::serve(std::vector<double>& latencies) {
  serve_or_exit(wires_, milliseconds(1));
  for (const StatusUpdate& status : framework_.updates()) {
    CHECK(status.state != TaskState::Killed);
    if (is_terminal(status.state)) ended_.insert(status.task.str());
    if (status.state == TaskState::Running) {
      using Milliseconds = std::chrono::duration<double, std::milli>;
      const auto task = waiting_.extract(status.task.str());
      if (task) latencies.push_back(Milliseconds(Clock::now() - task.mapped()).count());
    }
    framework_.call(Ack{.agent = status.agent, .task = status.task, .uuid = status.uuid});
  }
  framework_.updates().clear();
  return std::exchange(framework_.offers(), {});
}

}  // namespace meseta::bench
