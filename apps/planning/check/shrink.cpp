#include "planning/check/shrink.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "backends/sim/check/recovery.hpp"
#include "model/reader/external_section.hpp"
#include "model/reader/reader.hpp"
#include "model/reader/reduction.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "planning/check/reproduction.hpp"
#include "planning/check/worker.hpp"
#include "text/file.hpp"
#include "text/yaml_text.hpp"

namespace meseta::planning {

namespace {

// Returns true if every fault is healed by the end of the scenario's duration.
bool all_faults_heal(const Scenario& scenario) {
  return std::all_of(scenario.faults.begin(), scenario.faults.end(), [&](const FaultSpec& fault) {
    const bool at_once = fault_kind(fault.kind).heals == FaultKind::Heals::AtOnce;
    return (at_once || fault.heal) &&
           fault.at + fault.heal.value_or(Duration{}) <= *scenario.duration;
  });
}

// Returns the failure message without the words that contain a digit, such as task names and times.
// Two failures with the same result count as the same kind of failure.
std::string failure_signature(const std::string& failure) {
  std::string words;
  for (std::size_t at = 0; at < failure.size();) {
    const std::size_t end = std::min(failure.find(' ', at), failure.size());
    const std::string word = failure.substr(at, end - at);
    if (std::none_of(word.begin(), word.end(), [](char c) { return '0' <= c && c <= '9'; })) {
      words += word + " ";
    }
    at = end + 1;
  }
  return words;
}

class Shrinker {
 public:
  Shrinker(const Culprit& culprit, Duration lasts)
      : culprit_(culprit),
        signature_(failure_signature(culprit.trial.failures.front())),
        time_max_(lasts) {}

  Result<Shrunk> run() {
    auto root = whole_scenario();
    if (!root) return std::unexpected(root.error());
    const auto whole = parse(*root);
    heals_ = whole && all_faults_heal(*whole);
    if (!fails(*root, false)) {
      return refuse("the failure did not occur again: " + culprit_.trial.failures.front());
    }
    // If the failure is only a missed goal, remove nothing but faults. With fewer agents or tasks,
    // the goal could be missed for an unrelated reason.
    YamlNode& part = culprit_.trial.only_misses_goals ? value_at(*root, "faults") : *root;
    reduce(
        part, [&](const YamlNode&) { return fails(*root, false); },
        [this] { return since_.elapsed() > time_max_; });
    set_seed(*root, culprit_.trial.seed);
    if (!fails(*root, true)) return refuse("the failure does not occur in every run");
    return Shrunk{.yaml = yaml_text(*root), .trial = std::move(last_), .tried = tried_};
  }

 private:
  // Returns the scenario exactly as it ran: the overrides are applied, and the randomly drawn
  // faults are written into its `faults` list.
  Result<YamlNode> whole_scenario() {
    auto root = portable_scenario(culprit_.path, culprit_.overrides);
    if (!root) return root;
    auto scenario = parse(*root);
    if (!scenario) return std::unexpected(scenario.error());
    scenario->seed = culprit_.trial.seed;

    YamlNode faults;
    faults.kind = YamlNode::Kind::List;
    for (const FaultSpec& fault : faults_of({.scenario = *scenario, .kinds = culprit_.kinds})) {
      faults.items.push_back(yaml_of_fault(fault));
    }
    value_at(*root, "faults") = std::move(faults);
    return root;
  }

  Result<Scenario> parse(const YamlNode& root) {
    return parse_scenario(yaml_text(root), culprit_.path, {}, files_);
  }

  bool fails(const YamlNode& root, bool with_events) {
    auto scenario = parse(root);
    if (!scenario || !scenario->duration || !parse_goals(*scenario)) return false;
    // Reject a candidate that leaves a fault unhealed if the original scenario healed all faults.
    // Such a fault could cause the same failure for a different reason.
    if (heals_ && !all_faults_heal(*scenario)) return false;
    if (!worker_ || worker_->crashed()) {
      auto worker = Worker::start();
      if (!worker) return false;
      worker_ = std::move(*worker);
    }
    ++tried_;
    worker_->ask({.scenario = std::move(*scenario), .kinds = {}, .told = with_events},
                 {{.seed = culprit_.trial.seed, .known = {}}},
                 with_events ? time_max_ : time_max_ - since_.elapsed());
    last_ = std::move(worker_->wait().front());
    return !last_.failures.empty() && failure_signature(last_.failures.front()) == signature_;
  }

  const Culprit& culprit_;
  std::string signature_;
  Duration time_max_;
  Stopwatch since_;
  DiskFiles files_;
  std::unique_ptr<Worker> worker_;
  bool heals_ = false;
  Trial last_;
  std::uint32_t tried_ = 0;
};

}  // namespace

Result<Shrunk> shrink(const Culprit& culprit, Duration lasts) {
  return Shrinker(culprit, lasts).run();
}

}  // namespace meseta::planning
