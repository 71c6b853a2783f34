#include "planning/check/junit.hpp"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <sstream>

#include "text/numbers.hpp"
#include "text/screen.hpp"

namespace meseta::planning {

namespace {

// Escapes text for XML. Control characters, U+FFFE and U+FFFF are replaced, because XML cannot
// represent most of them.
std::string xml_text(const std::string& text) {
  std::string xml;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    std::replace(line.begin(), line.end(), '\t', ' ');
    xml += without_controls(line) + (lines.eof() ? "" : "\n");
  }
  constexpr const char* kReplaced[][2] = {{"&", "&amp;"},        {"<", "&lt;"},
                                          {">", "&gt;"},         {"\"", "&quot;"},
                                          {"\xEF\xBF\xBE", "?"}, {"\xEF\xBF\xBF", "?"}};
  for (const auto& [from, to] : kReplaced) boost::replace_all(xml, from, to);
  return xml;
}

std::string xml_attribute(const std::string& name, const std::string& value) {
  return " " + name + "=\"" + xml_text(value) + "\"";
}

std::string junit_time(Duration took) {
  return xml_attribute("time", decimal(took / milliseconds(1), 3));
}

std::string junit_output(const std::string& output) {
  return output.empty() ? "" : "<system-out>" + xml_text(output) + "</system-out>";
}

std::string junit_case(const JUnitSuite& suite, const JUnitSuite::Case& one) {
  std::string xml = "<testcase" + xml_attribute("classname", suite.name) +
                    xml_attribute("name", one.name) + junit_time(one.took) + ">";
  if (one.outcome == JUnitSuite::Outcome::Skipped) {
    xml += "<skipped" + xml_attribute("message", one.message) + "/>";
  } else if (one.outcome != JUnitSuite::Outcome::Passed) {
    const std::string tag = one.outcome == JUnitSuite::Outcome::Failure ? "failure" : "error";
    xml += "<" + tag + xml_attribute("type", one.type) + xml_attribute("message", one.message) +
           ">" + xml_text(one.details) + "</" + tag + ">";
  }
  return xml + junit_output(one.output) + "</testcase>\n";
}

}  // namespace

void JUnitSuite::add_other_passes(std::uint64_t count) {
  if (count > 0)
    cases.push_back({.name = "other seeds", .output = with_separators(count) + " passed"});
}

void JUnitSuite::add_coverage(const Verdict& verdict) {
  std::string missing;
  for (const std::string& kind : verdict.kinds_missing) missing += kind + "\n";
  for (const std::string& probe : verdict.probes_missing) missing += probe + "\n";
  cases.push_back({.name = "coverage",
                   .outcome = verdict.covered() ? Outcome::Passed : Outcome::Failure,
                   .type = "coverage",
                   .message = "some kinds of faults or probes never occurred",
                   .details = missing});
}

void JUnitSuite::add_error(const std::string& why) {
  if (why.empty()) return;
  cases.push_back(
      {.name = "check", .outcome = Outcome::Error, .type = "incomplete", .message = why});
}

std::string seed_name(std::uint64_t seed) { return "seed " + std::to_string(seed); }

JUnitSuite campaign_junit(const CheckPlan& plan, const Campaign& campaign, const Verdict& verdict,
                          const Result<void>& ran) {
  JUnitSuite suite{.name = verdict.scenario, .output = goals_text(verdict)};
  // List passed seeds individually only if the campaign ran to its end. Otherwise the finished
  // seeds may not be consecutive.
  const std::uint64_t listed = ran ? std::min(verdict.seeds, kJUnitPassesMax) : 0;
  for (std::uint64_t i = 0; i < listed; ++i) {
    const std::uint64_t seed = plan.campaign.first_seed + i;
    if (!campaign.failed().contains(seed)) suite.cases.push_back({.name = seed_name(seed)});
  }
  suite.add_other_passes(verdict.seeds - campaign.failed().size() - suite.cases.size());
  for (const Verdict::Failure& failure : verdict.failures) {
    suite.cases.push_back({.name = seed_name(failure.seed),
                           .outcome = JUnitSuite::Outcome::Failure,
                           .type = "violation",
                           .message = failure.what,
                           .details = failure_text(failure)});
  }
  for (const Verdict::GoalUse& goal : verdict.goals) {
    if (goal.seeds_judged > 0) continue;
    suite.cases.push_back(
        {.name = goal.expr, .outcome = JUnitSuite::Outcome::Skipped, .message = goal.why_not});
  }
  if (plan.require_coverage) suite.add_coverage(verdict);
  if (!ran) suite.add_error(ran.error().message);
  if (ran && verdict.failures.empty()) suite.add_error(verdict.untested);
  return suite;
}

std::string junit_xml(const JUnitSuite& suite) {
  const auto count = [&](JUnitSuite::Outcome outcome) {
    return std::to_string(std::count_if(suite.cases.begin(), suite.cases.end(),
                                        [&](const auto& one) { return one.outcome == outcome; }));
  };
  const std::string totals = xml_attribute("name", suite.name) +
                             xml_attribute("tests", std::to_string(suite.cases.size())) +
                             xml_attribute("failures", count(JUnitSuite::Outcome::Failure)) +
                             xml_attribute("errors", count(JUnitSuite::Outcome::Error)) +
                             junit_time(suite.took);
  std::string xml = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
  xml += "<testsuites" + totals + ">\n<testsuite" + totals +
         xml_attribute("skipped", count(JUnitSuite::Outcome::Skipped)) + ">\n";
  for (const JUnitSuite::Case& one : suite.cases) xml += junit_case(suite, one);
  return xml + junit_output(suite.output) + "\n</testsuite>\n</testsuites>\n";
}

}  // namespace meseta::planning
