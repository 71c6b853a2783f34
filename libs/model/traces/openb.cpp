#include "model/traces/openb.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/traces/csv_fields.hpp"
#include "model/traces/odd_rows.hpp"

namespace meseta {

namespace {

constexpr std::int64_t kCpuMilliMax = 100'000'000;
constexpr std::int64_t kMemoryMibMax = 1'000'000'000;
constexpr std::int64_t kCardsMax = 1024;
constexpr std::int64_t kCardMilliMax = 1000;
// An upper bound for times in seconds since 1970, far in the future.
constexpr std::int64_t kTimeMaxSeconds = 1'000'000'000'000;

enum NodeColumn : std::size_t { Sn, NodeCpu, NodeMemory, Gpu, Model };
constexpr std::array<std::string_view, 5> kNodeColumns = {"sn", "cpu_milli", "memory_mib", "gpu",
                                                          "model"};

enum PodColumn : std::size_t {
  Name,
  Cpu,
  Memory,
  NumGpu,
  GpuMilli,
  Creation,
  Phase,
  Deletion,
  Scheduled,
  GpuSpec,
  Qos
};
constexpr std::array<std::string_view, 11> kPodColumns = {
    "name",      "cpu_milli",     "memory_mib",     "num_gpu",  "gpu_milli", "creation_time",
    "pod_phase", "deletion_time", "scheduled_time", "gpu_spec", "qos"};

// Returns how many of the first columns in kPodColumns a file must have for this `use`.
std::size_t required_columns(OpenbUse use) {
  if (use.end) return GpuSpec;
  return use.submit ? Phase : Creation;
}

// Detects duplicate names, by remembering each name so far and the row in which it appeared.
class Names {
 public:
  void check(CsvFields& fields, std::size_t column, const Csv& csv) {
    const auto [seen, added] = rows_.emplace(csv.field(column), csv.row_number());
    if (added) return;
    fields.refuse(column, "is " + quote_input(seen->first) + ", as in row " +
                              std::to_string(seen->second) + "; expected unique names");
  }

 private:
  std::map<std::string_view, std::size_t> rows_;
};

TraceNode read_node(const Csv& csv, CsvFields& fields) {
  TraceNode node;
  node.name = fields.name(Sn);
  node.cpus_milli = fields.integer(NodeCpu, 1, kCpuMilliMax);
  node.mem_mib = fields.integer(NodeMemory, 1, kMemoryMibMax);
  node.cards = static_cast<std::uint32_t>(fields.integer(Gpu, 0, kCardsMax));
  if (node.cards > 0) {
    node.model = fields.name(Model);
  } else if (!csv.blank(Model)) {
    fields.refuse(Model, "is " + quote_input(csv.field(Model)) +
                             " for a node without GPUs; expected an empty field");
  }
  return node;
}

std::vector<std::string> read_models(const Csv& csv, CsvFields& fields) {
  std::vector<std::string> models;
  if (csv.blank(GpuSpec)) return models;
  std::string_view rest = csv.field(GpuSpec);
  (void)fields.name(GpuSpec);
  for (;;) {
    const std::size_t bar = rest.find('|');
    models.emplace_back(rest.substr(0, bar));
    if (models.back().empty()) {
      fields.refuse(GpuSpec, "is " + quote_input(csv.field(GpuSpec)) +
                                 "; expected models joined by '|', such as T4|P100");
    }
    if (bar == std::string_view::npos) break;
    rest.remove_prefix(bar + 1);
  }
  std::sort(models.begin(), models.end());
  models.erase(std::unique(models.begin(), models.end()), models.end());
  return models;
}

OpenbPhase read_phase(const Csv& csv, CsvFields& fields) {
  const std::string_view phase = csv.field(Phase);
  if (same_word(phase, "Running")) return OpenbPhase::Running;
  if (same_word(phase, "Succeeded")) return OpenbPhase::Succeeded;
  if (same_word(phase, "Failed")) return OpenbPhase::Failed;
  if (same_word(phase, "Pending")) return OpenbPhase::Pending;
  fields.refuse(
      Phase, "is " + quote_input(phase) + "; expected one of Running, Succeeded, Failed, Pending");
  return OpenbPhase::Running;
}

// The settings that apply to all rows of a pod list.
struct PodRules {
  OpenbUse use;
  std::int64_t start = 0;  // The time at which the trace starts, in the seconds that the file uses.
};

// Reads the creation, scheduling and deletion times of a pod. It is an error if they are not in
// that order.
void read_times(const Csv& csv, CsvFields& fields, const PodRules& rules, OpenbPod& pod) {
  const std::int64_t last = rules.start + kTraceSecondsMax;
  const bool used = rules.use.submit || rules.use.end;
  if (!used && csv.blank(Creation)) return;
  const std::int64_t created = fields.integer(Creation, rules.start, last);
  pod.created = pod.deleted = seconds(created - rules.start);
  if (!rules.use.end && csv.blank(Deletion)) return;
  std::int64_t began = created;
  if (!csv.blank(Scheduled)) {
    began = fields.integer(Scheduled, created, last);
    pod.scheduled = seconds(began - rules.start);
  }
  pod.deleted = seconds(fields.integer(Deletion, began, last) - rules.start);
}

// Returns the time at which the trace starts. That is 0, unless the times count from a much earlier
// date such as 1970, in which case it is the earliest creation time.
std::int64_t start_of(std::string_view bytes, std::string_view file) {
  static constexpr std::string_view kColumn[] = {kPodColumns[Creation]};
  auto csv = Csv::open(bytes, file, kColumn);
  std::int64_t first = INT64_MAX;
  if (!csv) return 0;
  for (auto more = csv->next(); !more || *more; more = csv->next()) {
    if (!more) continue;
    if (const auto created = csv->integer(0, 0, INT64_MAX)) first = std::min(first, *created);
  }
  return kTraceSecondsMax < first && first < kTimeMaxSeconds ? first : 0;
}

OpenbPod read_pod(const Csv& csv, CsvFields& fields, const PodRules& rules) {
  OpenbPod pod;
  pod.name = fields.name(Name);
  pod.cpu_milli = fields.integer(Cpu, 0, kCpuMilliMax);
  pod.memory_mib = fields.integer(Memory, 0, kMemoryMibMax);
  pod.num_gpu = static_cast<std::uint32_t>(fields.integer(NumGpu, 0, kCardsMax));
  const bool with_gpu = pod.num_gpu > 0;
  pod.gpu_milli = static_cast<std::uint32_t>(
      fields.integer(GpuMilli, with_gpu ? 1 : 0, with_gpu ? kCardMilliMax : 0));
  pod.gpu_spec = read_models(csv, fields);
  if (!with_gpu && !pod.gpu_spec.empty()) {
    fields.refuse(GpuSpec, "is " + quote_input(csv.field(GpuSpec)) +
                               " for a pod without GPUs; expected an empty field");
  }
  if (csv.has(Qos)) pod.qos = fields.name(Qos);
  if (rules.use.end || !csv.blank(Phase)) pod.phase = read_phase(csv, fields);
  read_times(csv, fields, rules, pod);
  return pod;
}

template <class T, std::size_t N, class Read>
Result<std::vector<T>> read_rows(std::string_view bytes, std::string_view file,
                                 const std::array<std::string_view, N>& columns,
                                 std::size_t columns_required, std::vector<std::string>* warnings,
                                 Read read) {
  auto csv = Csv::open(bytes, file, columns, columns_required);
  TRY(csv);
  std::vector<T> rows;
  Names names;
  BadRows bad;
  for (auto more = csv->next(); !more || *more; more = csv->next()) {
    if (!more) {
      bad.add(more.error());
      continue;
    }
    CsvFields fields(*csv);
    T row = read(*csv, fields);
    names.check(fields, 0, *csv);
    fields.error() ? bad.add(*fields.error()) : rows.push_back(std::move(row));
  }
  if (warnings != nullptr) *warnings = csv->warnings();
  // Never skip a bad row in a list of nodes, because a missing node would change every result.
  TRY(bad.check_skippable(rows.size(), std::is_same_v<T, TraceNode> ? nullptr : warnings));
  if (rows.empty())
    return csv->refuse_row("there are no rows after the header; expected at least one");
  return rows;
}

}  // namespace

Result<std::vector<TraceNode>> parse_openb_nodes(std::string_view bytes, std::string_view file) {
  return read_openb_node_table(bytes, file, nullptr);
}

Result<std::vector<TraceNode>> read_openb_node_table(std::string_view bytes, std::string_view file,
                                                     std::vector<std::string>* warnings) {
  return read_rows<TraceNode>(bytes, file, kNodeColumns, kNodeColumns.size(), warnings, read_node);
}

Result<std::vector<OpenbPod>> parse_openb_pods(std::string_view bytes, std::string_view file) {
  return read_openb_pods(bytes, file, {});
}

Result<std::vector<OpenbPod>> read_openb_pods(std::string_view bytes, std::string_view file,
                                              OpenbUse use) {
  return read_openb_pod_table(bytes, file, use, nullptr);
}

Result<std::vector<OpenbPod>> read_openb_pod_table(std::string_view bytes, std::string_view file,
                                                   OpenbUse use,
                                                   std::vector<std::string>* warnings) {
  const PodRules rules{.use = use, .start = start_of(bytes, file)};
  auto pods = read_rows<OpenbPod>(
      bytes, file, kPodColumns, required_columns(use), warnings,
      [&](const Csv& csv, CsvFields& fields) { return read_pod(csv, fields, rules); });
  if (pods) {
    std::stable_sort(pods->begin(), pods->end(),
                     [](const OpenbPod& a, const OpenbPod& b) { return a.created < b.created; });
  }
  return pods;
}

TraceJob job_of(const OpenbPod& pod) {
  TraceJob job;
  job.name = pod.name;
  job.submit = pod.created;
  job.cpus_milli = pod.cpu_milli;
  job.mem_mib = pod.memory_mib;
  job.cards = pod.num_gpu;
  job.card_milli = pod.gpu_milli;
  job.models = pod.gpu_spec;
  job.duration = pod.deleted - pod.scheduled.value_or(pod.created);
  job.outcome = pod.phase == OpenbPhase::Failed ? TraceOutcome::Failed : TraceOutcome::Finished;
  job.deadline = pod.deleted;
  if (pod.scheduled) job.recorded_wait = *pod.scheduled - pod.created;
  return job;
}

std::vector<TraceNode> thinned(std::vector<TraceNode> nodes, std::uint32_t divisor) {
  if (divisor <= 1) return nodes;
  std::map<std::string, std::vector<TraceNode>> by_model;
  for (TraceNode& node : nodes) by_model[node.model].push_back(std::move(node));

  std::vector<TraceNode> kept;
  for (auto& [model, all] : by_model) {
    std::sort(all.begin(), all.end(), [](const TraceNode& a, const TraceNode& b) {
      return std::tie(b.cards, b.cpus_milli, b.mem_mib, a.name) <
             std::tie(a.cards, a.cpus_milli, a.mem_mib, b.name);
    });
    const std::size_t wanted = std::max<std::size_t>(1, (all.size() + divisor / 2) / divisor);
    for (std::size_t i = 0; i < wanted; ++i) {
      kept.push_back(std::move(all[i * all.size() / wanted]));
    }
  }
  return kept;
}

}  // namespace meseta
