#include "model/traces/google.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <utility>

#include "model/traces/table.hpp"
#include "model/traces/trace_json.hpp"

namespace meseta {

namespace {

struct InstanceEvent {
  enum class Type : std::uint8_t {
    Submit,
    Queue,
    Enable,
    Schedule,
    Evict,
    Fail,
    Finish,
    Kill,
    Lost,
    UpdatePending,
    UpdateRunning
  };
  static constexpr std::array<std::string_view, 11> kTypes = {
      "SUBMIT", "QUEUE", "ENABLE", "SCHEDULE",       "EVICT",         "FAIL",
      "FINISH", "KILL",  "LOST",   "UPDATE_PENDING", "UPDATE_RUNNING"};

  std::int64_t collection = 0;
  std::int64_t index = 0;
  std::int64_t micros = 0;
  std::int32_t cpus_milli = 0;  // The requested CPUs, or 0 if the event has no resource request.
  std::int32_t mem_mib = 0;
  std::int32_t priority = -1;
  Type type = Type::Submit;
  bool in_alloc = false;

  [[nodiscard]] bool runs() const { return type == Type::Schedule || type == Type::UpdateRunning; }
  [[nodiscard]] bool ends() const { return Type::Evict <= type && type <= Type::Lost; }
  [[nodiscard]] auto order() const {
    return std::tie(collection, index, micros, type, cpus_milli, mem_mib, priority);
  }
};

// Reads the member `key` of `resources` as a fraction, and returns that fraction of `whole`,
// rounded. Returns 0 if the member is missing.
std::int32_t google_amount(TraceJson& json, const JsonPart& resources, std::string_view key,
                           std::int64_t whole) {
  if (!resources[key].given()) return 0;
  const TraceNumber part = json.number(resources, key, 0, 100);
  return static_cast<std::int32_t>(part.whole * whole +
                                   (part.billionths * whole + 500'000'000) / 1'000'000'000);
}

InstanceEvent read_instance_event(TraceJson& json, const JsonPart& from,
                                  const GoogleMachine& largest) {
  constexpr std::int64_t kMicrosMax = kTraceSecondsMax * 1'000'000;
  InstanceEvent event{.collection = json.integer(from, "collection_id", 0, INT64_MAX),
                      .index = json.integer(from, "instance_index", 0, INT32_MAX),
                      .micros = json.integer(from, "time", 0, INT64_MAX)};
  if (kMicrosMax < event.micros && event.micros < INT64_MAX) {
    json.refuse_member(from, "time", "microseconds from the start of the trace, at most ten years");
  }
  const auto& types = InstanceEvent::kTypes;
  const auto* const named = std::find(types.begin(), types.end(), from["type"].text);
  event.type = static_cast<InstanceEvent::Type>(
      named != types.end() ? named - types.begin() : json.integer(from, "type", 0, 10));
  if (from["priority"].given()) {
    event.priority = static_cast<std::int32_t>(json.integer(from, "priority", 0, INT32_MAX));
  }
  event.in_alloc = from["alloc_collection_id"].given() &&
                   json.integer(from, "alloc_collection_id", 0, INT64_MAX) != 0;
  if (const JsonPart& request = from["resource_request"]; !request.items.empty()) {
    event.cpus_milli = std::max(google_amount(json, request, "cpus", largest.cpus_milli), 1);
    event.mem_mib = std::max(google_amount(json, request, "memory", largest.mem_mib), 1);
  }
  return event;
}

std::string_view tier_of(std::int32_t priority) {
  if (priority < 0) return {};
  if (priority < 100) return "free";
  if (priority < 116) return "batch";
  if (priority < 120) return "mid";
  return priority < 360 ? "production" : "monitoring";
}

// Converts the events of instances into jobs.
class GoogleInstances {
 public:
  GoogleInstances(std::size_t count, std::int64_t last_micros) : last_micros_(last_micros) {
    recording_.jobs.reserve(count);
  }

  // Adds the job for one instance. `events` must hold all events of that instance, in order of
  // time.
  void add(std::span<const InstanceEvent> events) {
    TraceJob job{
        .name = std::to_string(events[0].collection) + "-" + std::to_string(events[0].index),
        .submit = time_of(events[0].micros)};
    std::int32_t priority = -1;
    bool scheduled = false;
    // The time 0 stands for any time before the trace.
    const bool submission_seen =
        events[0].type == InstanceEvent::Type::Submit && events[0].micros > 0;
    for (const InstanceEvent& event : events) {
      if (event.in_alloc) return in_alloc_.add(job.name);
      if (priority < 0) priority = event.priority;
      if (event.cpus_milli > 0 && (!scheduled || job.cpus_milli == 0)) {
        job.cpus_milli = event.cpus_milli;
        job.mem_mib = event.mem_mib;
      }
      if (!scheduled && event.type == InstanceEvent::Type::Schedule && event.micros < INT64_MAX &&
          submission_seen) {
        job.recorded_wait = time_of(event.micros) - job.submit;
      }
      scheduled = scheduled || event.runs();
    }
    if (job.cpus_milli == 0) return sizeless_.add(job.name);
    if (events[0].type != InstanceEvent::Type::Submit) unsubmitted_.add(job.name);
    set_run(events, job);
    if (!scheduled) job.deadline = time_of(events.back().ends() ? events.back().micros : INT64_MAX);
    recording_.add(std::move(job),
                   {tier_of(priority), priority < 0 ? "" : std::to_string(priority)});
  }

  Recording finish(std::string_view file) {
    in_alloc_.report(file, "left out: tasks that run in the resources of an alloc instance",
                     recording_);
    sizeless_.report(file, "left out: instances without a resource_request", recording_);
    unsubmitted_.report(file, "events may be missing: instances that do not begin with SUBMIT",
                        recording_);
    recording_.order_by_submission();
    return std::move(recording_);
  }

 private:
  [[nodiscard]] Duration time_of(std::int64_t micros) const {
    constexpr std::int64_t kStart = 600'000'000;
    return microseconds(std::max(std::min(micros, last_micros_), kStart) - kStart);
  }

  void set_run(std::span<const InstanceEvent> events, TraceJob& job) const {
    Duration ran;
    std::optional<Duration> since;
    while (!events.empty()) {
      // Handle all events that have the same time together, because the file does not say in which
      // order they happened.
      const std::int64_t micros = events[0].micros;
      bool runs = false;
      bool scheduled = false;
      std::optional<InstanceEvent::Type> end;
      for (; !events.empty() && events[0].micros == micros; events = events.subspan(1)) {
        runs = runs || events[0].runs();
        scheduled = scheduled || events[0].type == InstanceEvent::Type::Schedule;
        if (events[0].ends()) end = events[0].type;
      }
      const bool runs_on = end ? since && scheduled : since || runs;
      if (since) ran = ran + time_of(micros) - *since;
      since = runs_on ? std::optional(time_of(micros)) : std::nullopt;
      if (runs_on || end) {
        const bool failed = !runs_on && end == InstanceEvent::Type::Fail;
        job.outcome = failed ? TraceOutcome::Failed : TraceOutcome::Finished;
      }
    }
    job.duration = since ? ran + time_of(INT64_MAX) - *since : ran;
  }

  std::int64_t last_micros_;
  Recording recording_ = Recording::with_labels({"tier", "priority"});
  OddJobs in_alloc_;
  OddJobs sizeless_;
  OddJobs unsubmitted_;
};

}  // namespace

Result<Recording> read_google_instances(std::string_view bytes, std::string_view file,
                                        const GoogleMachine& largest) {
  TraceJson json(bytes, file);
  std::vector<InstanceEvent> events;
  std::int64_t last_micros = 0;
  json.each_record([&](const JsonPart& from) {
    events.push_back(read_instance_event(json, from, largest));
    if (events.back().micros < INT64_MAX) last_micros = std::max(last_micros, events.back().micros);
  });
  if (json.error()) return std::unexpected(*json.error());
  std::sort(events.begin(), events.end(),
            [](const InstanceEvent& a, const InstanceEvent& b) { return a.order() < b.order(); });
  std::vector<std::span<const InstanceEvent>> by_instance;
  for (auto first = events.begin(); first != events.end();) {
    const auto end = std::find_if(first, events.end(), [&](const InstanceEvent& event) {
      return event.collection != first->collection || event.index != first->index;
    });
    by_instance.emplace_back(first, end);
    first = end;
  }
  GoogleInstances instances(by_instance.size(), last_micros);
  for (const auto of_one : by_instance) instances.add(of_one);
  Recording recording = instances.finish(file);
  if (!recording.jobs.empty()) return recording;
  return refuse(std::string(file) +
                ":1: no instance outside an alloc set has a resource_request; expected an "
                "instance_events table with at least one such instance");
}

Result<std::vector<TraceNode>> read_google_machines(std::string_view bytes, std::string_view file,
                                                    const GoogleMachine& largest) {
  TraceJson json(bytes, file);
  std::map<std::int64_t, TraceNode> machines;
  json.each_record([&](const JsonPart& from) {
    TraceNode& node = machines[json.integer(from, "machine_id", INT64_MIN, INT64_MAX)];
    const JsonPart& capacity = from["capacity"];
    node.cpus_milli = std::max<std::int64_t>(
        node.cpus_milli, google_amount(json, capacity, "cpus", largest.cpus_milli));
    node.mem_mib = std::max<std::int64_t>(node.mem_mib,
                                          google_amount(json, capacity, "memory", largest.mem_mib));
  });
  if (json.error()) return std::unexpected(*json.error());
  std::vector<TraceNode> nodes;
  for (auto& [id, node] : machines) {
    if (node.cpus_milli == 0 || node.mem_mib == 0) continue;
    node.name = std::to_string(id);
    nodes.push_back(std::move(node));
  }
  if (!nodes.empty()) return nodes;
  return refuse(std::string(file) +
                ":1: no machine has a capacity; expected a machine_events table with at least one "
                "such machine");
}

}  // namespace meseta
