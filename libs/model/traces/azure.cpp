#include "model/traces/azure.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "engine/base/try.hpp"
#include "model/traces/odd_rows.hpp"
#include "model/traces/table.hpp"

namespace meseta {

namespace {

struct VmTable {
  enum Column : std::size_t {
    Id = 0,
    Subscription = 1,
    Created = 3,
    Deleted = 4,
    Category = 8,
    Cores = 9,
    Gigabytes = 10
  };
  static constexpr std::array<std::string_view, 11> kColumns = {
      "id",          "subscription", "deployment", "created", "deleted", "max_cpu",
      "average_cpu", "p95_cpu",      "category",   "cores",   "memory"};
  // The published ids are hashes of kHashBytes characters. Their first kNameBytes characters are
  // enough to distinguish them, and are used as job names.
  static constexpr std::size_t kHashBytes = 64;
  static constexpr std::size_t kNameBytes = 12;
};

// Describes how to read a size column. The number is multiplied by `unit` and rounded up. The text
// `bucket`, such as `>24`, stands for the number `above`.
struct VmSize {
  VmTable::Column column;
  std::string_view bucket;
  std::int64_t above;
  std::int64_t unit;
};

Result<std::int64_t> vm_size(const Csv& csv, const VmSize& size) {
  if (csv.field(size.column) == size.bucket) return size.above * size.unit;
  const auto number = csv.decimal(size.column, 0, 100'000);
  if (!number || *number == TraceNumber{}) {
    return csv.refuse_field(size.column, "is " + quote_input(csv.field(size.column)) +
                                             "; expected a number above 0 and up to 100000, or " +
                                             std::string(size.bucket));
  }
  return number->whole * size.unit + (number->billionths * size.unit + 999'999'999) / 1'000'000'000;
}

Result<TraceJob> vm_job(const Csv& csv) {
  const auto id = csv.name(VmTable::Id);
  TRY(id);
  const auto created = csv.integer(VmTable::Created, 0, kTraceSecondsMax);
  TRY(created);
  const auto deleted = csv.integer(VmTable::Deleted, *created, kTraceSecondsMax);
  TRY(deleted);
  const auto cpus = vm_size(csv, {VmTable::Cores, ">24", 30, 1000});
  TRY(cpus);
  const auto mem = vm_size(csv, {VmTable::Gigabytes, ">64", 70, 1024});
  TRY(mem);
  const std::size_t kept = id->size() == VmTable::kHashBytes ? VmTable::kNameBytes : id->size();
  return TraceJob{.name = job_name_of(std::string_view(*id).substr(0, kept)),
                  .submit = seconds(*created),
                  .cpus_milli = *cpus,
                  .mem_mib = *mem,
                  .duration = seconds(*deleted - *created)};
}

}  // namespace

Result<Recording> read_azure(std::string_view bytes, std::string_view file) {
  auto csv = Csv::open_by_position(bytes, file, VmTable::kColumns);
  TRY(csv);
  Recording recording = Recording::with_labels({"category", "subscription"});
  // Reserve space for the jobs, because a growing vector needs twice the memory. The bound by file
  // size protects against a file that has many empty rows.
  const auto rows = static_cast<std::size_t>(std::count(bytes.begin(), bytes.end(), '\n'));
  recording.jobs.reserve(std::min(rows + 1, bytes.size() / VmTable::kHashBytes));
  BadRows bad;
  for (auto more = csv->next(); !more || *more; more = csv->next()) {
    auto job = more ? vm_job(*csv) : std::unexpected(more.error());
    if (!job) {
      bad.add(job.error());
      continue;
    }
    recording.add(*std::move(job),
                  {csv->field(VmTable::Category), csv->field(VmTable::Subscription)});
  }
  recording.warnings = csv->warnings();
  TRY(bad.check_skippable(recording.jobs.size(), &recording.warnings));
  recording.order_by_submission();
  return recording;
}

}  // namespace meseta
