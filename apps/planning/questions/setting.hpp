// Setting is the parameter that `meseta plan size` varies: the number of agents in some classes, or
// another value of the scenario.
//
// The possible values are identified by indices. The search assumes that a higher index makes the
// goals easier to meet.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/questions/question.hpp"
#include "planning/questions/value_range.hpp"

namespace meseta::cli {
struct Flag;
class Flags;
}  // namespace meseta::cli

namespace meseta::planning {

class Setting {
 public:
  // The values of the command-line flags, exactly as the user has written them. Errors about these
  // values name the flag.
  struct Options {
    std::optional<std::string> of_class;
    std::optional<std::string> path;  // The value of `--setting`.
    std::optional<std::string> min;
    std::optional<std::string> max;
    std::optional<std::string> step;
    bool largest = false;
    // The goals given with `--goal`, which apply in addition to the scenario's goals.
    std::vector<std::string> goals;
  };

  // Parses and validates the options. `question` must outlive the setting.
  [[nodiscard]] static Result<Setting> read(const Question& question, const Options& options);

  // flags() and this overload of read() are defined in cli/plan/setting_flags.cpp, so only programs
  // that link the `cli` library can call them.
  [[nodiscard]] static std::vector<cli::Flag> flags();
  [[nodiscard]] static Result<Setting> read(const Question& question, const cli::Flags& flags);

  [[nodiscard]] const ValueRange& range() const { return range_; }
  [[nodiscard]] std::int64_t value(std::int64_t index) const {
    return range_.at(largest_ ? range_.last() - index : index);
  }
  [[nodiscard]] std::string text(std::int64_t index) const { return range_.text(value(index)); }
  // Returns the index of the scenario's current value, as a starting point for the search. Returns
  // nullopt unless the setting is a number of agents.
  [[nodiscard]] std::optional<std::int64_t> guess() const;
  [[nodiscard]] bool largest() const { return largest_; }
  [[nodiscard]] bool counts_agents() const { return counts_agents_; }
  // Returns the path of the setting, such as `cluster.rack.count`.
  [[nodiscard]] const std::string& name() const { return name_; }
  // Returns the setting with the value at `index`, such as `cluster.rack.count=14`.
  [[nodiscard]] std::string assignment(std::int64_t index) const;

  // Returns the plan for a run with the value at `index`. Returns an error if that value makes the
  // scenario invalid.
  [[nodiscard]] Result<RunPlan> plan(std::int64_t index) const;

 private:
  explicit Setting(const Question& question) : question_(&question) {}

  [[nodiscard]] Result<void> read_name(const Options& options);
  [[nodiscard]] Result<void> read_range(const Options& options);

  const Question* question_;
  std::vector<std::string> goals_;  // The goals that were given on the command line.
  std::string name_;
  // The template for the value's text, in which `{}` stands for the number.
  std::string form_ = "{}";
  // The indices of the agent classes to resize. If the list is empty, the value is applied as an
  // override, like `--set`.
  std::vector<std::uint32_t> classes_;
  bool counts_agents_ = false;
  // The current number of agents in the largest class that the setting matches.
  std::uint32_t present_ = 0;
  bool largest_ = false;
  ValueRange range_;
};

}  // namespace meseta::planning
