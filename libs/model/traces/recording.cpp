#include "model/traces/recording.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

Recording Recording::with_labels(std::initializer_list<std::string_view> fields) {
  Recording recording;
  for (const std::string_view field : fields)
    recording.labels.push_back({.field = std::string(field)});
  return recording;
}

void Recording::add(TraceJob job, std::initializer_list<std::string_view> values) {
  CHECK(values.size() == labels.size());
  auto label = labels.begin();
  for (const std::string_view value : values) {
    auto& by_value = (label++)->jobs;
    if (value.empty()) continue;
    auto found = by_value.find(value);
    if (found == by_value.end()) found = by_value.try_emplace(std::string(value)).first;
    found->second.push_back(static_cast<std::uint32_t>(jobs.size()));
  }
  jobs.push_back(std::move(job));
}

void Recording::order_by_submission() {
  const auto earlier = [](const TraceJob& a, const TraceJob& b) { return a.submit < b.submit; };
  if (std::is_sorted(jobs.begin(), jobs.end(), earlier)) return;
  std::vector<std::pair<Duration, std::uint32_t>> order;
  order.reserve(jobs.size());
  for (std::uint32_t i = 0; i < jobs.size(); ++i) order.emplace_back(jobs[i].submit, i);
  std::sort(order.begin(), order.end());
  std::vector<std::uint32_t> place(jobs.size());
  for (std::uint32_t i = 0; i < jobs.size(); ++i) place[order[i].second] = i;
  for (TraceLabel& label : labels) {
    for (auto& [value, indices] : label.jobs) {
      for (std::uint32_t& index : indices) index = place[index];
      std::sort(indices.begin(), indices.end());
    }
  }
  // Reorder the jobs in place, because a second list would double the memory for a large trace.
  for (std::uint32_t i = 0; i < jobs.size(); ++i) {
    while (place[i] != i) {
      std::swap(jobs[i], jobs[place[i]]);
      std::swap(place[i], place[place[i]]);
    }
  }
}

void OddJobs::report(std::string_view file, std::string_view what, Recording& to) const {
  if (count_ == 0) return;
  to.warnings.push_back(std::string(file) + ": " + std::string(what) + ": " +
                        std::to_string(count_) + ", such as " + quote_input(first_));
}

std::string job_name_of(std::string_view text) {
  // This leaves space in a task id for the numbers of the task and the attempt.
  constexpr std::size_t kBytesMax = 200;
  std::string name(text.substr(0, kBytesMax));
  const bool only_dots = name.find_first_not_of('.') == std::string::npos;
  for (char& c : name) {
    const auto byte = static_cast<unsigned char>(c);
    if (only_dots || byte <= ' ' || byte >= 0x7f || c == '/' || c == '\\') c = '_';
  }
  return name;
}

}  // namespace meseta
