#include "cli/check/junit.hpp"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <sstream>

#include "cli/flags/exit_status.hpp"
#include "text/numbers.hpp"
#include "text/output_file.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

// XML has no way to write most control characters, U+FFFE and U+FFFF.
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
  if (one.outcome != JUnitSuite::Outcome::Passed) {
    const std::string tag = one.outcome == JUnitSuite::Outcome::Failure ? "failure" : "error";
    xml += "<" + tag + xml_attribute("type", one.type) + xml_attribute("message", one.message) +
           ">" + xml_text(one.details) + "</" + tag + ">";
  }
  return xml + junit_output(one.output) + "</testcase>\n";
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
  xml += "<testsuites" + totals + ">\n<testsuite" + totals + " skipped=\"0\">\n";
  for (const JUnitSuite::Case& one : suite.cases) xml += junit_case(suite, one);
  return xml + junit_output(suite.output) + "\n</testsuite>\n</testsuites>\n";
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

int write_junit(const std::string& path, const JUnitSuite& suite, int status) {
  const auto written = write_file(path, junit_xml(suite));
  if (!written) complain("--junit: " + written.error().message);
  return !written && status == Met ? BadInput : status;
}

}  // namespace meseta::cli
