#include "backends/linux/daemon/metrics/common_metrics.hpp"

#include <sys/sysinfo.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <thread>

namespace meseta {

namespace {

void write_computer_metrics(MetricWriter& out) {
  struct sysinfo about {};
  sysinfo(&about);
  out.add({"system/cpus_total", "system_cpus", "Number of CPUs on the machine."}, {},
          std::thread::hardware_concurrency());
  const std::array spans{"1min", "5min", "15min"};
  for (std::size_t i = 0; i < spans.size(); ++i) {
    out.add({"system/load_{span}", "system_load", "Load average of the machine."}, {spans[i]},
            Quantity{static_cast<std::int64_t>(about.loads[i] * 1'000 / (1U << SI_LOAD_SHIFT))});
  }
  out.add({"system/mem_total_bytes", "system_memory_bytes", "Total memory on the machine."}, {},
          about.totalram * about.mem_unit);
  out.add({"system/mem_free_bytes", "system_memory_free_bytes", "Free memory on the machine."}, {},
          about.freeram * about.mem_unit);
}

void write_amount_metrics(const std::string& key, const std::string& name,
                          const CommonMetrics::Amounts& amounts, MetricWriter& out) {
  for (const KnownName known : kMeteredResources) {
    const ResourceName resource(known);
    const Quantity total = amounts.total.get(known);
    const Quantity used = amounts.used.get(known);
    out.add({key + "_total", name, "Total amount. Memory and disk are in MB."}, {resource.view()},
            total);
    out.add({key + "_used", name + "_used", "Amount that tasks and executors use."},
            {resource.view()}, used);
    out.add_ratio({.key = key + "_percent"}, {resource.view()}, used, total);
  }
}

}  // namespace

void CommonMetrics::write(MetricWriter& out) const {
  out.add({key + "/uptime_secs", name + "_uptime_seconds", "Time since the process started."}, {},
          uptime, seconds(1));
  for (std::size_t i = 0; i < tasks.size(); ++i) {
    const auto state = static_cast<TaskState>(i);
    const bool ended = is_terminal(state);
    out.add({key + "/tasks_{state}", name + (ended ? "_tasks_ended_total" : "_tasks"),
             ended ? "Tasks that have ended." : "Tasks that have not ended."},
            {metric_word(to_string(state))}, tasks[i]);
  }
  write_amount_metrics(key + "/{resource}", name + "_resources", non_revocable, out);
  write_amount_metrics(key + "/{resource}_revocable", name + "_revocable_resources", revocable,
                       out);
  write_computer_metrics(out);
  if (out.format() == MetricFormat::Prometheus) {
    out.add({"{version}", "build_info", "Always 1. The label contains the version."},
            {MESETA_VERSION}, 1);
  }
}

bool sends_kind(std::span<const Want> wants, Kind kind) {
  return std::any_of(wants.begin(), wants.end(), [kind](const Want& want) {
    return want.verb == Want::Verb::Send && want.body.kind() == kind;
  });
}

std::string metric_word(std::string_view name) {
  return boost::to_lower_copy(std::string(name.substr(name.find('_') + 1)));
}

}  // namespace meseta
