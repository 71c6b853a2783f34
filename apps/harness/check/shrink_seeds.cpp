#include "harness/check/shrink_seeds.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <deque>
#include <utility>

#include "engine/base/try.hpp"
#include "harness/check/seed_reports.hpp"
#include "model/reader/external_section.hpp"
#include "model/reader/reader.hpp"
#include "planning/check/reproduction.hpp"
#include "text/output_file.hpp"
#include "text/readable.hpp"
#include "text/screen.hpp"
#include "text/yaml_text.hpp"

namespace meseta::harness {

namespace {

constexpr std::size_t kShrunkRulesMax = 3;
// The maximum number of seeds to try for one rule. The next seed is tried only if the previous seed
// never fails again.
constexpr std::size_t kSeedsOfRuleMax = 2;
constexpr int kFileNumberMax = 10'000;

// Creates the empty file STEM.yaml, or if that exists STEM-2.yaml and so on, and returns its path.
// An existing file is never overwritten, because the user may have edited it.
Result<std::string> claim_yaml_file(const std::string& stem) {
  for (int number = 1;; ++number) {
    std::string path = stem + (number == 1 ? "" : "-" + std::to_string(number)) + ".yaml";
    const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
    if (file >= 0) {
      ::close(file);
      return path;
    }
    if (errno != EEXIST || number == kFileNumberMax)
      return refuse("cannot write " + path + ": " + std::strerror(errno));
  }
}

TrialFaults chosen_faults(const TrialFaults& all, const FaultShrinker::Faults& numbers) {
  TrialFaults chosen;
  for (const std::uint32_t number : numbers) {
    if (number < all.timed.size()) {
      chosen.timed.push_back(all.timed[number]);
    } else {
      chosen.external.push_back(all.external[number - all.timed.size()]);
    }
  }
  return chosen;
}

// Replaces the list `faults` in the YAML map. An existing list is kept even if it becomes empty,
// because a services file without this key gets a fault by default.
template <class Fault>
void replace_faults(YamlNode& map, const std::vector<Fault>& faults) {
  if (faults.empty() && map.find("faults") == nullptr) return;
  YamlNode& list = planning::value_at(map, "faults") = {.kind = YamlNode::Kind::List};
  for (const Fault& fault : faults) list.items.push_back(yaml_of_fault(fault));
}

class SeedShrinking {
 public:
  SeedShrinking(const ExternalPlan& plan, SeedResults& results) : plan_(plan), results_(results) {
    for (const auto& [rule, seeds] : results.by_rule()) {
      std::deque<std::uint64_t> telling;
      for (const std::uint64_t seed : seeds) {
        if (results.failed.at(seed).rule() == rule && telling.size() < kSeedsOfRuleMax)
          telling.push_back(seed);
      }
      if (telling.empty() || searches_.size() == kShrunkRulesMax) continue;
      searches_.push_back({.seeds = telling, .shrinker = shrinker_for(telling.front())});
    }
  }

  Result<void> run(planning::Progress& progress) {
    TRY(plan_.portable_yaml);
    TRY(make_folder(plan_.check.out));
    const auto tick = [&] {
      if (progress.due()) progress.show_text(progress_line());
    };
    auto ran =
        run_trials(plan_.trial_options, {.next = [this] { return next(); },
                                         .done = std::bind_front(&SeedShrinking::on_done, this),
                                         .tick = tick});
    results_.interrupted = !ran;
    TRY(readable_);
    for (const Search& search : searches_) TRY(keep(search));
    return ran;
  }

 private:
  struct Search {
    // The candidate seeds for one rule. The first seed is being shrunk.
    std::deque<std::uint64_t> seeds;
    FaultShrinker shrinker;
    TrialOutcome
        failed_outcome;  // The outcome of a trial that failed with the best set of faults so far.
  };

  [[nodiscard]] FaultShrinker shrinker_for(std::uint64_t seed) const {
    return FaultShrinker(
        {.faults = static_cast<std::uint32_t>(results_.failed.at(seed).faults.size()),
         .repetitions = plan_.repetitions});
  }

  [[nodiscard]] std::string stem(std::uint64_t seed) const {
    return plan_.check.out + "/" + plan_.scenario().name + "-" + std::to_string(seed);
  }

  [[nodiscard]] std::string yaml_with(std::uint64_t seed,
                                      const FaultShrinker::Faults& numbers) const {
    const TrialFaults faults = chosen_faults(results_.failed.at(seed).faults, numbers);
    YamlNode root = *plan_.portable_yaml;
    planning::set_seed(root, seed);
    replace_faults(root, faults.timed);
    if (!faults.external.empty() || root.find("external") != nullptr)
      replace_faults(planning::value_at(root, "external"), faults.external);
    return yaml_text(root);
  }

  // Returns the next trial. Its scenario is parsed from the YAML text that would be written, so
  // that the reported repetitions apply to exactly that file.
  std::optional<FrameworkTrial> next() {
    for (Search& search : searches_) {
      auto faults = readable_ ? search.shrinker.next() : std::nullopt;
      if (!faults) continue;
      const std::uint64_t seed = search.seeds.front();
      DiskFiles files;
      auto scenario = parse_scenario(yaml_with(seed, *faults), stem(seed) + ".yaml", {}, files);
      if (!scenario) {
        readable_ = std::unexpected(scenario.error());
        break;
      }
      running_[started_++] = {&search, *std::move(faults)};
      return FrameworkTrial{.seed = seed, .scenario = *std::move(scenario)};
    }
    return std::nullopt;
  }

  bool on_done(std::uint64_t number, TrialOutcome outcome) {
    const auto [search, faults] = running_.at(number);
    running_.erase(number);
    const std::string& rule = results_.failed.at(search->seeds.front()).rule();
    const bool failed = find_mistake(outcome.findings, rule) != nullptr;
    FaultShrinker& shrinker = search->shrinker;
    if (failed || outcome.error.empty()) {
      shrinker.note(faults, failed);
    } else {
      shrinker.note_unjudged(faults);
    }
    if (failed && faults == shrinker.best()) search->failed_outcome = std::move(outcome);
    if (shrinker.done() && shrinker.tally().failures == 0 && search->seeds.size() > 1) {
      search->seeds.pop_front();
      shrinker = shrinker_for(search->seeds.front());
    }
    return readable_.has_value();
  }

  Result<void> keep(const Search& search) {
    const std::uint64_t seed = search.seeds.front();
    const FaultShrinker& shrinker = search.shrinker;
    if (shrinker.tally().runs == 0) return {};
    const auto path = claim_yaml_file(stem(seed));
    TRY(path);
    FailedSeed shrunk = results_.failed.at(seed);
    if (const auto* const finding = find_mistake(search.failed_outcome.findings, shrunk.rule())) {
      shrunk.findings.front() = *finding;
      shrunk.output = search.failed_outcome.output;
    }
    shrunk.faults = chosen_faults(shrunk.faults, shrinker.best());
    const std::string again = plan_.rerun_command(seed, *path);
    // Suggest the shrunk file only if it has failed. It lacks the original faults that never
    // occurred, and a trial that waits for such faults runs longer, so the two can behave
    // differently.
    if (shrinker.tally().failures > 0) shrunk.rerun_command = again;
    shrunk.shrunk_path = *path;
    shrunk.repetitions = shrinker.tally();
    shrunk.minimal = shrinker.minimal();
    const std::string head = shrunk.rule() + ": " + without_controls(shrunk.findings.front().what) +
                             "\nIt " + repetitions_text(shrunk.repetitions) + " of:\n\n    " +
                             again;
    const auto written =
        write_file(*path, planning::as_comment(head) + yaml_with(seed, shrinker.best()));
    if (!written) ::unlink(path->c_str());
    TRY(written);
    results_.failed[seed] = std::move(shrunk);
    return {};
  }

  [[nodiscard]] std::string progress_line() const {
    return counted(results_.failed.size(), "seed") + " failed; shrinking for " +
           std::to_string(since_.elapsed() / seconds(1)) +
           " s: " + counted(started_ - running_.size(), "trial") + " done, " +
           std::to_string(running_.size()) + " running";
  }

  const ExternalPlan& plan_;
  SeedResults& results_;
  std::vector<Search> searches_;
  std::map<std::uint64_t, std::pair<Search*, FaultShrinker::Faults>> running_;
  std::uint64_t started_ = 0;
  planning::Stopwatch since_;
  Result<void> readable_;
};

}  // namespace

Result<void> shrink_seeds(const ExternalPlan& plan, SeedResults& results,
                          planning::Progress& progress) {
  if (plan.repetitions == 0 || results.failed.empty() || results.interrupted ||
      results.faults_withheld)
    return {};
  return SeedShrinking(plan, results).run(progress);
}

}  // namespace meseta::harness
