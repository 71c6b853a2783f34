#include "planning/report/figure_words.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <span>

#include "model/results/money_figures.hpp"
#include "model/results/system_nouns.hpp"

namespace meseta::planning {

namespace {

struct Wording {
  std::string_view name;
  std::string_view words;
};

constexpr auto kPathWords = std::to_array<Wording>({
    {"goals_met", "fraction of runs that meet all goals"},
    {"events", "number of events"},
    {"sim", "duration of the run"},
    {"wall", "real time of the run"},
    {"peak_rss", "peak memory use of the process"},
    {"agents", "number of agents"},
    {"frameworks", "number of frameworks"},
    {"violations", "number of violated invariants"},
    {"decisions", "number of scheduling decisions"},
    {"dominant_share", "dominant share"},
    {"tasks.running_max", "peak number of running tasks"},
    {"tasks.error", "number of refused tasks"},
    {"offers.made", "number of offers"},
    {"availability", "availability"},
    {"outage.longest", "longest outage"},
    {"outage.recovery", "time until all instances ran again"},
    {"outage.instance_seconds", "total outage in instance-seconds"},
    {"utilization.cpus", "CPU utilization"},
    {"utilization.mem", "memory utilization"},
    {"utilization.gpus", "GPU utilization"},
    {"gpu_seconds", "GPU work in card seconds"},
    {"gpu_allocated_max", "peak use of GPU cards"},
    {"gpu_allocated_end", "use of GPU cards at the end"},
    {"gpu_fragmentation", "fragmentation of free GPUs"},
    {"failover.sim", "duration of the failover"},
    {"failover.wall", "real time of the failover"},
    {"failover.reregistered", "number of agents that reregistered"},
    {"failover.reconciled", "number of reconciled tasks"},
    {"preemptions", "number of preemptions"},
    {"preemptions_for_loans", "number of preemptions for loans"},
    {"lost_work.cpu_seconds", "lost work in CPU seconds"},
    {"lost_work.gpu_seconds", "lost work in card seconds"},
    {"lost_work.cpus", "share of CPUs spent on lost work"},
    {"lost_work.gpus", "share of GPUs spent on lost work"},
    {"critical_path.length", "length of the critical path"},
    {"critical_path.makespan", "time until all jobs have ended"},
    {"money.monthly", "monthly cost"},
    {"money.total", "cost of the run"},
    {"money.idle", "cost of idle resources"},
});
constexpr auto kSpreadWords = std::to_array<Wording>({
    {"waiting", "task wait time"},
    {"launch_latency", "launch latency"},
    {"job_waiting", "job wait time"},
    {"job_slowdown", "job slowdown"},
});
constexpr auto kStatisticWords = std::to_array<Wording>({
    {"mean", "mean "},
    {"p50", "median "},
    {"p90", "90th percentile of the "},
    {"p99", "99th percentile of the "},
    {"max", "maximum "},
});
// The words for comparison operators. Longer operators come first, so that `<=` is matched before
// `<`.
constexpr auto kOperatorWords = std::to_array<Wording>({
    {"<=", " is at most "},
    {">=", " is at least "},
    {"==", " is "},
    {"!=", " is not "},
    {"<", " is below "},
    {">", " is above "},
});

std::string wording_of(std::span<const Wording> known, std::string_view name) {
  const auto found = std::ranges::find(known, name, &Wording::name);
  return found == known.end() ? "" : std::string(found->words);
}

// Returns the words for a metric's path, or an empty string if the path is unknown.
std::string path_in_words(std::string_view path) {
  if (path.starts_with(kRoleMoney))
    return "cost of the role " + std::string(path.substr(kRoleMoney.size()));
  const std::size_t dot = path.find('.');
  std::string words = wording_of(kPathWords, path);
  if (!words.empty() || dot == std::string_view::npos) return words;
  const std::string group(path.substr(0, dot));
  const std::string member(path.substr(dot + 1));
  constexpr std::array kCounted{"tasks", "jobs", "offers", "calls", "messages"};
  if (std::count(kCounted.begin(), kCounted.end(), group) > 0)
    return "number of " + member + " " + group;
  words = wording_of(kSpreadWords, group);
  return words.empty() ? words : wording_of(kStatisticWords, member) + words;
}

std::string_view after_spaces(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(' '), text.size()));
}

}  // namespace

std::string figure_phrase(std::string_view figure) {
  const std::string_view path = figure.substr(0, figure.find_first_of(" ,<>=!"));
  std::string words = path_in_words(path);
  if (words.empty()) return std::string(figure);
  const std::string_view rest = after_spaces(figure.substr(path.size()));
  for (const auto& [sign, verb] : kOperatorWords) {
    if (rest.starts_with(sign))
      return words.append(verb).append(after_spaces(rest.substr(sign.size())));
  }
  return words.append(figure.substr(path.size()));
}

std::string figure_words(std::string_view figure) { return with_capital(figure_phrase(figure)); }

std::string setting_phrase(std::string_view path, std::string_view system) {
  const std::string noun = SystemNouns::of(system).agent;
  const std::size_t dot = path.rfind('.');
  std::string words(path.substr(dot + 1));
  const std::string_view holder = path.substr(0, dot);
  if (holder == "cluster" && words == "count") return noun + "s";
  if (holder == "cluster") return words == "*" ? "each class" : words;
  if (holder == "frameworks") return words == "*" ? "each framework" : words;
  std::ranges::replace(words, '_', ' ');
  if (dot == std::string_view::npos || holder == "policy") return words;
  const bool agents = words == "count" && holder.starts_with("cluster.");
  return (agents ? noun + "s in " : words + " of ") + setting_phrase(holder);
}

std::string with_capital(std::string text) {
  if (!text.empty()) text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
  return text;
}

}  // namespace meseta::planning
