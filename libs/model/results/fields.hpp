// fields.hpp lists all fields of a summary with their names, units and nesting. Both the JSON
// output and the paths that goals use are derived from this list. A goal's path is the field's
// position in the JSON, without the unit suffix:
//
//     open("launch_latency", "ms")  JSON "launch_latency_ms"  path launch_latency
//       measure("p99", ...)              "p99"                     launch_latency.p99
//
// A visitor must provide open(name, unit), close(), text(name, value), number(name, u64) and
// measure(name, Measure, unit). The unit is the suffix of the JSON key, and may be empty. Goals can
// refer only to measures. The lists frameworks_detail, goals and violations are not visited here.
#pragma once

#include "model/results/job_summary.hpp"
#include "model/results/summary.hpp"

namespace meseta {

template <class V>
void visit_tasks(const TaskCounts& tasks, V& v) {
  v.open("tasks", "");
  v.measure("submitted", Measure::count(tasks.submitted), "");
  v.measure("running", Measure::count(tasks.running), "");
  v.measure("running_max", Measure::count(tasks.running_max), "");
  v.measure("finished", Measure::count(tasks.finished), "");
  v.measure("failed", Measure::count(tasks.failed), "");
  v.measure("killed", Measure::count(tasks.killed), "");
  v.measure("lost", Measure::count(tasks.lost), "");
  v.measure("error", Measure::count(tasks.error), "");
  v.measure("pending", Measure::count(tasks.pending), "");
  v.measure("withdrawn", Measure::count(tasks.withdrawn), "");
  v.measure("active", Measure::count(tasks.active), "");
  v.close();
}

template <class V>
void visit_spread(const char* name, const Spread& spread, V& v) {
  const auto measure = [&](Duration d) {
    return spread.count > 0 ? Measure::millis(d) : Measure::absent(Measure::Unit::Millis);
  };
  v.open(name, "ms");
  v.measure("p50", measure(spread.p50), "");
  v.measure("p90", measure(spread.p90), "");
  v.measure("p99", measure(spread.p99), "");
  v.measure("max", measure(spread.max), "");
  v.measure("mean", measure(spread.mean), "");
  v.close();
}

template <class V>
void visit_utilization(const char* name, const Utilization& utilization, V& v) {
  v.open(name, "");
  v.measure("cpus", Measure::fraction(utilization.cpus), "");
  v.measure("mem", Measure::fraction(utilization.mem), "");
  v.measure("gpus", Measure::fraction(utilization.gpus), "");
  v.close();
}

template <class V>
void visit_outage(const Outage& outage, V& v) {
  const auto time = [&](Duration d) {
    return outage.instances > 0 ? Measure::seconds(d) : Measure::absent(Measure::Unit::Seconds);
  };
  v.open("outage", "");
  v.measure("longest", time(outage.longest), "seconds");
  v.measure("recovery", time(outage.recovery), "seconds");
  // Instance seconds are not a duration, so the unit is part of the name instead of a suffix.
  v.measure("instance_seconds",
            outage.instances > 0 ? Measure::thousandths(outage.seconds_milli)
                                 : Measure::absent(Measure::Unit::Thousandths),
            "");
  v.close();
  v.measure("availability", outage.availability(), "");
}

template <class V>
void visit_jobs(const JobSummary& jobs, V& v) {
  visit_job_counts(jobs, v);
  visit_spread("job_waiting", jobs.waiting, v);
  visit_slowdown(jobs.slowdown, v);
}

template <class V>
void visit_preemptions(const Preemptions& preemptions, V& v) {
  v.measure("preemptions", Measure::count(preemptions.tasks), "");
  v.measure("preemptions_for_loans", Measure::count(preemptions.for_loans), "");
  v.open("lost_work", "");
  v.measure("cpu_seconds", Measure::thousandths(preemptions.cpu_seconds_milli), "");
  v.measure("gpu_seconds", Measure::thousandths(preemptions.gpu_seconds_milli), "");
  v.measure("cpus", Measure::fraction(preemptions.cpus), "");
  v.measure("gpus", Measure::fraction(preemptions.gpus), "");
  v.close();
}

template <class V>
void visit_framework(const FrameworkSummary& framework, V& v) {
  v.text("name", framework.name);
  v.text("role", framework.role);
  v.measure("dominant_share", Measure::fraction(framework.dominant_share), "");
  visit_tasks(framework.tasks, v);
  visit_spread("launch_latency", framework.launch_latency, v);
  visit_spread("waiting", framework.waiting, v);
  visit_outage(framework.outage, v);
  v.text("removed", framework.removed);
  visit_jobs(framework.jobs, v);
  visit_preemptions(framework.preemptions, v);
}

template <class V>
void visit_failover(const FailoverSummary& failover, V& v) {
  const auto time = [&](Duration d) {
    return failover.happened ? Measure::seconds(d) : Measure::absent(Measure::Unit::Seconds);
  };
  v.open("failover", "");
  v.measure("wall", time(failover.wall), "seconds");
  v.measure("sim", time(failover.simulated), "seconds");
  v.measure("reregistered", Measure::count(failover.reregistered), "");
  v.measure("reconciled", Measure::count(failover.reconciled), "");
  v.close();
}

template <class V>
void visit_summary(const Summary& summary, V& v) {
  v.text("scenario", summary.scenario);
  v.number("seed", summary.seed);
  v.text("backend", summary.backend);
  v.text("digest", summary.digest.hex());
  v.measure("events", Measure::count(summary.events), "");
  v.measure("sim", Measure::seconds(summary.simulated), "seconds");
  v.measure("wall", Measure::seconds(summary.wall), "seconds");
  v.measure("peak_rss", Measure::count(summary.peak_rss_bytes), "bytes");
  v.measure("agents", Measure::count(summary.agents), "");
  v.measure("frameworks", Measure::count(summary.frameworks), "");
  visit_tasks(summary.tasks, v);
  v.open("messages", "");
  for (const auto& [type, count] : summary.messages) v.measure(type, Measure::count(count), "");
  v.close();
  v.measure("decisions", Measure::count(summary.decisions), "");
  v.open("offers", "");
  v.measure("made", Measure::count(summary.offers.made), "");
  v.measure("accepted", Measure::count(summary.offers.accepted), "");
  v.measure("declined", Measure::count(summary.offers.declined), "");
  v.measure("rescinded", Measure::count(summary.offers.rescinded), "");
  v.close();
  v.open("calls", "");
  v.measure("queued", Measure::count(summary.calls.queued), "");
  v.measure("dropped", Measure::count(summary.calls.dropped), "");
  v.close();
  visit_spread("launch_latency", summary.launch_latency, v);
  visit_spread("waiting", summary.waiting, v);
  visit_outage(summary.outage, v);
  visit_utilization("utilization", summary.utilization, v);
  // GPU seconds are not a duration, so the unit is part of the name instead of a suffix.
  v.measure("gpu_seconds", Measure::thousandths(summary.gpu.seconds_milli), "");
  v.measure("gpu_allocated_max", Measure::fraction(summary.gpu.allocated_max), "");
  v.measure("gpu_allocated_end", Measure::fraction(summary.gpu.allocated_end), "");
  v.measure("gpu_fragmentation", Measure::fraction(summary.gpu.fragmentation), "");
  visit_failover(summary.failover, v);
  visit_jobs(summary.jobs, v);
  visit_preemptions(summary.preemptions, v);
}

// Returns the number of violations, for goals. This is the only measure that appears in the JSON as
// a list instead of a number.
inline Measure violations_measure(const Summary& summary) {
  return Measure::count(summary.violations.size());
}

}  // namespace meseta
