#include "harness/check/seed_reports.hpp"

#include <algorithm>
#include <boost/algorithm/string/join.hpp>
#include <deque>
#include <sstream>

#include "engine/base/utf8.hpp"
#include "model/scenario/external_kinds.hpp"
#include "text/numbers.hpp"
#include "text/readable.hpp"
#include "text/screen.hpp"
#include "text/wrapping.hpp"

namespace meseta::harness {

namespace {

constexpr std::size_t kShownSeedsMax = 12;
constexpr std::size_t kShownFaultsMax = 8;
constexpr std::size_t kShownOutputLinesMax = 15;
constexpr std::size_t kShownOutputLineBytesMax = 300;
constexpr std::size_t kSeedReportWidth = 100;

// Wraps the text at `column`, and indents the lines after the first by two more spaces.
std::string hanging_lines(const std::string& text, std::size_t column) {
  return wrapped(without_controls(text), {.column = column + 2, .width = kSeedReportWidth})
      .erase(0, 2);
}

std::string seeds_share(std::uint64_t count, const SeedResults& results) {
  return with_separators(count) + " of " + counted(results.totals.seeds, "seed");
}

std::string seeds_listed(const std::set<std::uint64_t>& seeds) {
  std::vector<std::string> shown;
  for (const std::uint64_t seed : seeds) {
    shown.push_back(shown.size() < kShownSeedsMax ? std::to_string(seed) : "...");
    if (shown.size() > kShownSeedsMax) break;
  }
  return " (" + boost::join(shown, ", ") + ")\n";
}

std::string end_of_output(const std::string& output) {
  std::deque<std::string> last;
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);) {
    std::replace(line.begin(), line.end(), '\t', ' ');
    last.push_back("    " + without_controls(whole_characters(line, kShownOutputLineBytesMax)) +
                   "\n");
    if (last.size() > kShownOutputLinesMax) last.pop_front();
  }
  return last.empty() ? "" : "  last lines of its output:\n" + boost::join(last, "");
}

std::string finding_lines(std::uint64_t seed, const Finding& finding) {
  std::string text = hanging_lines(planning::seed_name(seed) + ": " + finding.what, 2);
  for (const std::string& line : finding.story) text += "    " + without_controls(line) + "\n";
  return text + "  rule: " + finding.docs + "\n" + hanging_lines("repair: " + finding.repair, 2);
}

std::string fault_lines(const FailedSeed& seed) {
  const std::vector<ExternalFault> faults = seed.faults.all();
  const std::string count = faults.empty() ? "no fault" : counted(faults.size(), "fault");
  std::string text = "  " + count + (faults.empty() ? " struck\n" : " struck:\n");
  if (!seed.shrunk_path.empty()) {
    const bool shrunk = seed.repetitions.failures > 0;
    text = (shrunk ? "  shrunk to " : "  not shrunk, with ") + count + ": " +
           without_controls(seed.shrunk_path) + ", which " + repetitions_text(seed.repetitions) +
           (shrunk && !seed.minimal ? "; fewer faults may be enough\n" : "\n");
  }
  for (std::size_t i = 0; i < faults.size() && i <= kShownFaultsMax; ++i) {
    text += "    " + (i < kShownFaultsMax ? describe_fault(faults[i]) : "...") + "\n";
  }
  return text;
}

std::string mistake_lines(std::uint64_t number, const FailedSeed& seed, const std::string& rule) {
  std::string text = finding_lines(number, *find_mistake(seed.findings, rule));
  // The seed was shrunk for a different rule, so its shrunk scenario may not break this rule. Do
  // not show its faults or the command to repeat it.
  if (rule != seed.rule() && !seed.shrunk_path.empty()) return text;
  if (seed.faults.size() == 0) text += hanging_lines("offers: " + seed.declined_offers, 2);
  if (seed.abandoned || seed.faults.size() == 0) text += end_of_output(seed.output);
  return text + fault_lines(seed) + "  repeat with: " + seed.rerun_command + "\n";
}

std::string coverage_text(const SeedResults& results) {
  const planning::Verdict& totals = results.totals;
  if (totals.seeds == 0) return "";
  if (results.faults_withheld) {
    return totals.scenario + ": a run without faults; the framework launched " +
           counted(results.tasks, "task") + "\n";
  }
  std::string text = totals.scenario + ": " + counted(totals.seeds, "seed") +
                     "; the framework launched " +
                     (results.tasks == 0 ? "no task" : counted(results.tasks, "task"));
  if (results.tasks > 0 && results.seeds_without_tasks > 0)
    text += ", but none in " + counted(results.seeds_without_tasks, "seed");
  if (results.lowest_availability.present) {
    text += "\nlowest availability: " + to_text(results.lowest_availability) +
            "; longest outage: " + to_text(results.longest_outage);
  }
  std::vector<std::string> struck;
  struck.reserve(results.fault_counts.size());
  for (const auto& [kind, count] : results.fault_counts)
    struck.push_back(kind + "=" + std::to_string(count));
  text +=
      "\n" + hanging_lines(
                 "faults that struck: " + (struck.empty() ? "none" : boost::join(struck, ", ")), 0);
  if (totals.kinds_missing.empty()) return text;
  return text +
         hanging_lines("faults that never struck: " + boost::join(totals.kinds_missing, ", "), 0);
}

std::string conclusion_text(const SeedResults& results) {
  if (results.faults_withheld) {
    return results.failed.empty()
               ? "nothing was tested: the run without faults has no verdict\n"
               : "the framework fails without faults, so there is no verdict on faults\n";
  }
  if (!results.no_fault_reason.empty())
    return "no fault struck, so there is no verdict on faults\n";
  const bool whole = results.incomplete.empty() && results.unjudged.empty();
  const std::string gave_up = "the framework gave up in " +
                              seeds_share(results.abandoned, results) +
                              seeds_listed(results.abandoned_seeds);
  if (whole && results.failed.empty())
    return results.abandoned == 0 ? "no seed failed\n" : "no seed failed, but " + gave_up;
  if (results.totals.seeds == 0) return "nothing was tested: no seed has a verdict\n";
  const bool plain = results.without_faults == SeedResults::WithoutFaults::Failed;
  return (results.abandoned == 0 ? "" : "without breaking a rule, " + gave_up) +
         seeds_share(results.failed.size(), results) + " failed" +
         (plain ? " without faults" : "") + (whole ? "\n" : "; the check is incomplete\n");
}

const char* name_of(SeedResults::WithoutFaults result) {
  switch (result) {
    case SeedResults::WithoutFaults::Passed:
      return "passed";
    case SeedResults::WithoutFaults::Failed:
      return "failed";
    case SeedResults::WithoutFaults::Unjudged:
      return "no-verdict";
    case SeedResults::WithoutFaults::None:
      break;
  }
  return "";
}

void write_text_list(JsonWriter& json, const char* key, const std::vector<std::string>& texts) {
  json.key(key).open_array();
  for (const std::string& text : texts) json.text(text);
  json.close();
}

void write_finding_keys(JsonWriter& json, const Finding& finding) {
  json.key("rule").text(finding.rule);
  json.key("task").text(finding.task);
  json.key("count").number(finding.count);
  write_text_list(json, "story", finding.story);
  json.key("docs").text(finding.docs);
  json.key("repair").text(finding.repair);
}

void write_failed_seed(JsonWriter& json, std::uint64_t number, const FailedSeed& seed) {
  const Finding& first = seed.findings.front();
  json.open_object();
  planning::write_failure(json, {.seed = number,
                                 .what = first.what,
                                 .scenario = seed.shrunk_path,
                                 .again = seed.rerun_command,
                                 .last_events = boost::join(first.story, "\n") + "\n"});
  write_finding_keys(json, first);
  json.key("rules").open_array(JsonWriter::Shape::Flat);
  for (const Finding& finding : seed.findings) json.text(finding.rule);
  json.close();
  json.key("faults").open_array(JsonWriter::Shape::Flat);
  for (const ExternalFault& fault : seed.faults.all()) json.text(kind_name(fault));
  json.close();
  json.key("repetitions").number(seed.repetitions.runs);
  json.key("repetitions_failed").number(seed.repetitions.failures);
  json.key("repetitions_unjudged").number(seed.repetitions.unjudged);
  json.key("minimal").boolean(seed.minimal);
  json.key("output").text(seed.output);
  json.key("offers").text(seed.declined_offers);
  json.close();
}

void write_seed_warning(JsonWriter& json, const SeedResults::Warning& warning) {
  json.open_object();
  json.key("seed").number(warning.example_seed);
  json.key("what").text(warning.example.what);
  write_finding_keys(json, warning.example);
  json.key("seeds").open_array(JsonWriter::Shape::Flat);
  for (const std::uint64_t seed : warning.seeds) json.number(seed);
  json.close();
  json.close();
}

}  // namespace

std::string seeds_text(const SeedResults& results) {
  const auto share = [&](std::uint64_t count, const std::set<std::uint64_t>& seeds) {
    return results.faults_withheld ? "without faults\n"
                                   : seeds_share(count, results) + seeds_listed(seeds);
  };
  std::string findings;
  for (const auto& [rule, warning] : results.warnings) {
    findings += "\nwarning: " + rule + ": " + share(warning.count, warning.seeds) +
                finding_lines(warning.example_seed, warning.example);
  }
  for (const auto& [rule, seeds] : results.by_rule()) {
    findings += "\n" + rule + ": " + share(seeds.size(), {seeds.begin(), seeds.end()}) +
                mistake_lines(seeds.front(), results.failed.at(seeds.front()), rule);
  }
  return coverage_text(results) + findings + (findings.empty() ? "" : "\n") +
         conclusion_text(results);
}

std::string repetitions_text(const FaultShrinker::Tally& tally) {
  return "failed in " + std::to_string(tally.failures) + " of " +
         counted(tally.runs, "repetition") +
         (tally.unjudged == 0 ? "" : " (" + std::to_string(tally.unjudged) + " without a verdict)");
}

std::string unjudged_text(const SeedResults& results) {
  if (results.unjudged.empty()) return "";
  const auto& [seed, outcome] = *results.unjudged.begin();
  const std::size_t others = results.unjudged.size() - 1;
  std::string text = "no verdict on " + planning::seed_name(seed) +
                     (others == 0 ? "" : " and " + counted(others, "other")) + ": " +
                     without_controls(outcome.error) + "\n" + end_of_output(outcome.output);
  text.pop_back();
  return text;
}

std::string seeds_json(const SeedResults& results) {
  std::string text;
  JsonWriter json(text);
  json.open_object();
  planning::write_counts(json, results.totals);
  json.key("tasks").number(results.tasks);
  if (results.lowest_availability.present) {
    json.key("availability_min").fixed(results.lowest_availability.value, 6);
    json.key("outage_longest_seconds").fixed(results.longest_outage.ns, 9);
  }
  json.key("without_faults").text(name_of(results.without_faults));
  json.key("gave_up").number(results.abandoned);
  json.key("interrupted").boolean(results.interrupted);
  json.key("incomplete")
      .text(results.incomplete.empty() ? results.no_fault_reason : results.incomplete);
  json.key("faults_struck").open_object();
  for (const auto& [kind, count] : results.fault_counts) json.key(kind).number(count);
  json.close();
  write_text_list(json, "kinds_missing", results.totals.kinds_missing);
  json.key("failures").open_array();
  for (const auto& [number, seed] : results.failed) write_failed_seed(json, number, seed);
  json.close();
  json.key("warnings").open_array();
  for (const auto& [rule, warning] : results.warnings) write_seed_warning(json, warning);
  json.close();
  json.key("errors").open_array();
  for (const auto& [seed, outcome] : results.unjudged) {
    json.open_object();
    json.key("seed").number(seed);
    json.key("what").text(outcome.error);
    json.key("output").text(outcome.output);
    json.close();
  }
  json.close();
  json.close();
  return text + "\n";
}

planning::JUnitSuite seeds_junit(const SeedResults& results) {
  planning::JUnitSuite suite{.name = results.totals.scenario, .output = seeds_text(results)};
  for (const auto& [seed, took] : results.passed)
    suite.cases.push_back({.name = planning::seed_name(seed), .took = took});
  suite.add_other_passes(results.totals.seeds - results.failed.size() - results.passed.size());
  for (const auto& [number, seed] : results.failed) {
    suite.cases.push_back({.name = planning::seed_name(number),
                           .outcome = planning::JUnitSuite::Outcome::Failure,
                           .type = seed.rule(),
                           .message = seed.rule() + ": " + seed.findings.front().what,
                           .details = mistake_lines(number, seed, seed.rule()),
                           .output = seed.output,
                           .took = seed.elapsed});
  }
  for (const auto& [seed, outcome] : results.unjudged) {
    suite.cases.push_back({.name = planning::seed_name(seed),
                           .outcome = planning::JUnitSuite::Outcome::Error,
                           .type = "no-verdict",
                           .message = outcome.error,
                           .output = outcome.output,
                           .took = outcome.elapsed});
  }
  suite.add_error(results.incomplete.empty() ? results.no_fault_reason : results.incomplete);
  return suite;
}

}  // namespace meseta::harness
