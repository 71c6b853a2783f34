#include "planning/report/trace_events.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "planning/report/jobs_csv.hpp"
#include "text/json_writer.hpp"

namespace meseta::planning {

namespace {

constexpr std::uint64_t kClusterProcess = 1;
constexpr std::uint64_t kFirstAgentProcess = 2;
constexpr unsigned kMicrosecondDecimals = 3;

void write_preemption_args(const TaskRecord& task, Duration ran, JsonWriter& json) {
  json.key("preempted_for").text(task.preemption->role.view());
  json.key("cause").text(task.cause_name());
  for (const auto& [key, name] :
       {std::pair{"lost_cpu_seconds", Usage::Cpus}, {"lost_gpu_seconds", Usage::Gpus}}) {
    json.key(key).fixed(
        static_cast<std::int64_t>(Int128{task.amounts[name]} * ran.ns / seconds(1).ns), 3);
  }
}

}  // namespace

template <class More>
void TraceEvents::write(std::string_view phase, std::string_view name, Track track, More more) {
  line_ = std::exchange(first_, false) ? "\n" : ",\n";
  JsonWriter json(line_);
  json.open_object(JsonWriter::Shape::Flat);
  json.key("ph").text(phase);
  json.key("name").text(name);
  json.key("pid").number(track.process);
  json.key("tid").number(track.thread);
  more(json);
  json.close();
  sink_.write(line_);
}

void TraceEvents::name_track(std::string_view kind, Track track, std::string_view name) {
  write("M", kind, track, [&](JsonWriter& json) {
    json.key("args").open_object();
    json.key("name").text(name);
    json.close();
  });
}

TraceEvents::TraceEvents(Sink& sink, const RunLayout& layout)
    : sink_(sink),
      layout_(layout),
      next_thread_(kFirstAgentProcess + layout.agents.size()),
      threads_(layout.agents.size()) {
  sink_.write(R"({"displayTimeUnit": "ms", "traceEvents": [)");
  name_track("process_name", {kClusterProcess, kClusterProcess}, "cluster");
}

TraceEvents::Track TraceEvents::track_of(const TaskRecord& task) {
  const std::uint64_t process = kFirstAgentProcess + task.agent;
  std::vector<std::uint64_t>& threads = threads_[task.agent];
  if (threads.empty()) {
    name_track("process_name", {process, process}, layout_.agents[task.agent].name);
  }
  while (threads.size() <= task.lane) {
    name_track("thread_name", {process, next_thread_}, "tasks");
    threads.push_back(next_thread_++);
  }
  return {process, threads[task.lane]};
}

void TraceEvents::add_task(const TaskRecord& task) {
  if (!task.started) return;
  const Duration started = *task.started;
  const std::string& framework = layout_.frameworks[task.framework].name;
  write("X", framework + "/" + task.name.str(), track_of(task), [&](JsonWriter& json) {
    json.key("cat").text("task");
    json.key("ts").fixed(started.ns, kMicrosecondDecimals);
    json.key("dur").fixed((task.ended - started).ns, kMicrosecondDecimals);
    json.key("args").open_object();
    json.key("framework").text(framework);
    json.key("state").text(task.state_name());
    json.key("resources").text(amounts_text(task.amounts));
    json.key("waited_seconds").fixed((started - task.submitted).ns, 9);
    if (task.preemption) write_preemption_args(task, task.ended - started, json);
    json.close();
  });
}

void TraceEvents::add_counter(std::string_view name, std::span<const double> values,
                              Duration interval) {
  std::optional<std::int64_t> before;
  for (std::size_t i = 0; i < values.size(); ++i) {
    const std::int64_t milli = std::llround(1000 * values[i]);
    if (std::exchange(before, milli) == milli && i + 1 < values.size()) continue;
    write("C", name, {kClusterProcess, kClusterProcess}, [&](JsonWriter& json) {
      json.key("ts").fixed(interval.ns * static_cast<std::int64_t>(i), kMicrosecondDecimals);
      json.key("args").open_object();
      json.key("mean").fixed(milli, 3);
      json.close();
    });
  }
}

void TraceEvents::finish(Duration end) {
  for (const RunLayout::Fault& fault : layout_.faults) {
    if (fault.from > end) break;
    const Track track{kClusterProcess, next_thread_++};
    const bool lasts = fault.to > fault.from;
    name_track("thread_name", track, "fault");
    write(lasts ? "X" : "i", fault.label, track, [&](JsonWriter& json) {
      json.key("cat").text("fault");
      json.key("ts").fixed(fault.from.ns, kMicrosecondDecimals);
      if (!lasts) return json.key("s").text("t");
      json.key("dur").fixed((std::min(fault.to, end) - fault.from).ns, kMicrosecondDecimals);
    });
  }
  sink_.write("\n]}\n");
}

}  // namespace meseta::planning
