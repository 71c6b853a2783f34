// What README.md and scenarios/README.md show is true. Times on the clock are not compared.
// tests/clients/readme_test.py runs its examples in one shell, except the two largest.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "model/reader/reader.hpp"
#include "tests/cli/program.hpp"

namespace meseta::cli::readme {
namespace {

using Lines = std::vector<std::string>;
using Figures = std::vector<std::int64_t>;

constexpr std::size_t kNowhere = std::string::npos;

// What follows the first `begin`, up to `end` or the end of the text.
std::string between(const std::string& text, const std::string& begin, const std::string& end) {
  const std::size_t at = text.find(begin);
  EXPECT_NE(at, kNowhere) << "'" << begin << "' is not in:\n" << text.substr(0, 2000);
  const std::string rest = at == kNowhere ? "" : text.substr(at + begin.size());
  return rest.substr(0, rest.find(end));
}

Lines split(const std::string& text, char separator = '\n') {
  Lines parts;
  std::istringstream stream(text);
  for (std::string part; std::getline(stream, part, separator);) {
    if (!part.empty()) parts.push_back(part);
  }
  return parts;
}

std::string text_of(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

// The numbers in a text, also those in words: "two million tasks on 6,100 agents".
Figures figures_in(const std::string& text) {
  static const std::map<std::string, std::int64_t> kWords{
      {"one", 1},     {"two", 2},     {"three", 3},  {"four", 4},   {"five", 5},    {"six", 6},
      {"seven", 7},   {"eight", 8},   {"nine", 9},   {"ten", 10},   {"eleven", 11}, {"twelve", 12},
      {"twenty", 20}, {"thirty", 30}, {"forty", 40}, {"fifty", 50}, {"sixty", 60}};
  static const std::map<std::string, std::int64_t> kFactors{
      {"hundred", 100}, {"thousand", 1'000}, {"million", 1'000'000}};
  Figures figures;
  for (std::string word : split(text, ' ')) {
    std::erase(word, ',');
    if (kWords.contains(word)) {
      figures.push_back(kWords.at(word));
    } else if (kFactors.contains(word)) {
      if (figures.empty()) figures.push_back(1);
      figures.back() *= kFactors.at(word);
    } else if (!word.empty() && word.find_first_not_of("0123456789") == kNowhere) {
      figures.push_back(std::stoll(word));
    }
  }
  return figures;
}

std::int64_t figure_after(const std::string& text, const std::string& words) {
  return figures_in(between(text, words, "\n")).at(0);
}

Scenario scenario_of(const std::string& name) {
  return read_scenario("scenarios/" + name + ".yaml", {}).value();
}

// The classes of agents that the faults of a scenario hit in this way.
std::vector<AgentClass> hit(const std::string& name, FaultSpec::Kind kind) {
  const Scenario scenario = scenario_of(name);
  std::vector<AgentClass> classes;
  for (const FaultSpec& fault : scenario.faults) {
    for (const AgentClass& agents : scenario.cluster) {
      if (fault.kind == kind && in_domain(agents.domain, fault.domain)) classes.push_back(agents);
    }
  }
  return classes;
}

// The figures in the comment that follows this command.
Figures figures_of(const std::string& command) {
  return figures_in(between(text_of("scenarios/README.md"), "    meseta " + command + " ", "\n"));
}

TEST(Readme, ItsFaultsAreThoseOfTheScenarios) {
  EXPECT_EQ(figures_of("run scenarios/quickstart.yaml").at(2),
            std::ssize(hit("quickstart", FaultSpec::Kind::Lose)));
  EXPECT_EQ(figures_of("run scenarios/partition.yaml"),
            Figures{hit("partition", FaultSpec::Kind::CutOff).at(0).count});
}

// In full they take half a minute and some seconds. Other tests have their results.
TEST(Readme, ItsLargestRunsWorkInASmallerSize) {
  const std::string c2m = "run scenarios/c2m.yaml";
  const Ran run = meseta(c2m + " --set duration=1ms --set 'goals=[]'");
  ASSERT_EQ(run.status, 0) << run.err;
  std::int64_t tasks = 0;
  for (const FrameworkSpec& framework : scenario_of("c2m").frameworks) {
    if (framework.batch) tasks += std::int64_t{framework.count} * framework.batch->tasks;
  }
  EXPECT_EQ(figures_of(c2m), (Figures{tasks, figures_in(split(run.out).at(1)).at(0)}));

  const std::string shootout = "sweep scenarios/policy-shootout.yaml";
  const Ran sweep =
      meseta(shootout + " --set 'frameworks.*.batch.tasks=10' --set 'goals=[violations==0]'");
  ASSERT_EQ(sweep.status, 0) << sweep.err;
  EXPECT_EQ(figures_of(shootout), Figures{figure_after(sweep.out, "seeds 1 to ")});
}

// With single blanks, and without the time that a simulation took.
std::string comparable(const std::string& line) {
  std::string words;
  for (const std::string& word : split(line, ' ')) words += (words.empty() ? "" : " ") + word;
  return words.substr(0, words.find(" simulated in "));
}

// The page shows some of the lines, in their order. `...` stands for the end of a line.
TEST(Readme, DevRunPrintsWhatItShows) {
  const std::string script = between(text_of("dev"), "\ncmd_run() {", "\n}\n");
  const Ran run = meseta("run scenarios/" + between(script, " run scenarios/", "\n"));
  const Ran execute = meseta("execute " + between(script, "meseta execute ", "\n"));
  EXPECT_EQ(run.status, 0) << run.err;
  EXPECT_EQ(execute.status, 0) << execute.err;
  const Lines printed = split(run.out + execute.out);
  const Lines shown = split(between(text_of("README.md"), "`./dev run` prints\n\n", "\n\n"));
  ASSERT_GE(shown.size(), 4);
  auto next = printed.begin();
  for (const std::string& line : shown) {
    const std::string expected = comparable(line);
    if (expected == "...") continue;
    next = std::find_if(next, printed.end(), [&expected](const std::string& found) {
      if (!expected.ends_with("...")) return comparable(found) == expected;
      return comparable(found).starts_with(expected.substr(0, expected.size() - 3));
    });
    ASSERT_TRUE(next != printed.end())
        << "'" << line << "' is not at its place in " << ::testing::PrintToString(printed);
    ++next;
  }
}

TEST(Readme, EachExitStatusHasItsMeaning) {
  const Scratch scratch;
  const auto status = [&scratch](const std::string& command, const std::string& more) {
    const std::string file = scratch.write("s.yaml", small_scenario("duration: 1m\n" + more));
    return std::to_string(meseta(command + " " + file + " --out " + scratch.path("out")).status);
  };
  const std::string no_masters = "faults: [{at: 0s, kind: lose, master: all}]";
  const Lines rows{"| " + status("run", "goals: [tasks.finished == 20]") + " | all goals are met |",
                   "| " + status("run", "goals: [tasks.finished == 21]") + " | a goal is missed |",
                   "| " + status("run", "no_such_field: 1") + " | bad input |",
                   "| " + status("check --seeds 1 --faults none --fail-fast", no_masters) +
                       " | an invariant is violated |",
                   "| " + status("check --seeds 1 --require-coverage", "") +
                       " | `check --require-coverage`: something was not covered |"};
  const std::string page = text_of("docs/reference/scenarios.md");
  EXPECT_EQ(split(between(page, "| exit status | meaning |\n|---|---|\n", "\n\n")), rows);
}

}  // namespace
}  // namespace meseta::cli::readme
