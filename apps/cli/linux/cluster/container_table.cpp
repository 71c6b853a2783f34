#include "cli/linux/cluster/container_table.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>
#include <utility>

#include "text/readable.hpp"
#include "text/screen.hpp"
#include "text/table.hpp"

namespace meseta::cli {

namespace {

using UsageSample = ContainerTable::Sample;
using Reading = std::optional<double>;

constexpr std::size_t kShortIdBytes = 8;

UsageSample sample_of(Json container) {
  UsageSample sample;
  for (const auto& [name, value] : members_in(container, "statistics")) {
    if (value.is_number()) sample.emplace(name, number_in(value, ""));
  }
  return sample;
}

Reading reading_in(const UsageSample& sample, const char* name) {
  const auto found = sample.find(name);
  return found == sample.end() ? Reading() : found->second;
}

Reading sum_of(Reading a, Reading b) { return a || b ? a.value_or(0) + b.value_or(0) : Reading(); }

// Returns how much the counter `name` grew per second between two samples, or nullopt if the
// counter is missing or has decreased. It uses the agent's timestamps, so that a slow response does
// not distort the rate.
Reading per_second(const UsageSample& before, const UsageSample& now, const char* name) {
  const auto growth = [&](const char* key) {
    const Reading from = reading_in(before, key);
    const Reading to = reading_in(now, key);
    return from && to ? *to - *from : -1;
  };
  const double span = growth("timestamp");
  return span > 0 && growth(name) >= 0 ? growth(name) / span : Reading();
}

std::string percent_text(double share) {
  return readable_number(std::round(share * 1'000) / 10) + "%";
}

std::string round_trip_text(double microseconds) {
  if (microseconds < 1'000) return readable_number(std::round(microseconds)) + "us";
  return readable_number(std::round(microseconds / 100) / 10) + "ms";
}

std::string cell(Reading reading, std::string (*text_of)(double)) {
  return reading ? text_of(*reading) : "-";
}

// Returns the name to show in the TASK column. For a command task, also one in a task group, the
// `source` field holds the task id. A custom executor can put anything into `source`, so its
// executor id is shown instead.
std::string task_name_in(Json container) {
  const bool command = text_in(container, "executor_name").starts_with("Command Executor");
  return text_in(container, command ? "source" : "executor_id");
}

std::vector<std::string> container_row(Json container, const UsageSample& before,
                                       const UsageSample& now) {
  const auto value = [&](const char* name) { return reading_in(now, name); };
  const auto rate = [&](const char* name) { return per_second(before, now, name); };
  const Reading memory =
      value(now.contains("mem_total_bytes") ? "mem_total_bytes" : "mem_rss_bytes");
  return {without_controls(task_name_in(container)),
          without_controls(text_in(container, "container_id").substr(0, kShortIdBytes)),
          cell(sum_of(rate("cpus_user_time_secs"), rate("cpus_system_time_secs")), percent_text),
          cell(memory, readable_bytes) + "/" + cell(value("mem_limit_bytes"), readable_bytes),
          cell(value("net_rx_bytes"), readable_bytes),
          cell(rate("net_rx_bytes"), readable_bytes),
          cell(value("net_tx_bytes"), readable_bytes),
          cell(rate("net_tx_bytes"), readable_bytes),
          cell(sum_of(value("net_rx_dropped"), value("net_tx_dropped")), readable_number),
          cell(sum_of(value("net_rx_errors"), value("net_tx_errors")), readable_number),
          cell(value("net_tcp_active_connections"), readable_number),
          cell(value("net_tcp_rtt_microsecs_p50"), round_trip_text)};
}

}  // namespace

void ContainerTable::update(simdjson::dom::array page) {
  std::map<std::string, Sample> before = std::exchange(samples_, {});
  std::set<std::string> reasons;
  TableRows rows;
  for (const Json container : page) {
    const std::string id = text_in(container, "container_id");
    samples_[id] = sample_of(container);
    rows.push_back(container_row(container, before[id], samples_[id]));
    reasons.insert(without_controls(text_in(container, "network_unavailable")));
  }
  std::sort(rows.begin(), rows.end());
  rows.insert(rows.begin(), {"TASK", "CONTAINER", "CPU", "MEM/LIMIT", "RX", "RX/S", "TX", "TX/S",
                             "DROPS", "ERRORS", "TCP", "RTT"});
  text_ = table(rows, 2, 0);
  notes_.clear();
  for (const std::string& reason : reasons) {
    if (!reason.empty()) notes_ += "No network statistics: " + reason + "\n";
  }
}

}  // namespace meseta::cli
