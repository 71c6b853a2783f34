// Setting is what `meseta plan size` varies: the number of agents of classes, or a value of the
// scenario.
//
// Its values have indices. The higher the index, the easier the goals are assumed to be.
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
  // As the user has written them. Errors name the flags.
  struct Options {
    std::optional<std::string> of_class;
    std::optional<std::string> path;  // `--setting`
    std::optional<std::string> min;
    std::optional<std::string> max;
    std::optional<std::string> step;
    bool largest = false;
    std::vector<std::string> goals;  // Beside those of the scenario.
  };

  // The question must outlive the setting.
  [[nodiscard]] static Result<Setting> read(const Question& question, const Options& options);

  // Only programs that link `cli` have these two (cli/plan/setting_flags.cpp).
  [[nodiscard]] static std::vector<cli::Flag> flags();
  [[nodiscard]] static Result<Setting> read(const Question& question, const cli::Flags& flags);

  [[nodiscard]] const ValueRange& range() const { return range_; }
  [[nodiscard]] std::int64_t value(std::int64_t index) const {
    return range_.at(largest_ ? range_.last() - index : index);
  }
  [[nodiscard]] std::string text(std::int64_t index) const { return range_.text(value(index)); }
  // The index of what the scenario has. Known only for agents.
  [[nodiscard]] std::optional<std::int64_t> guess() const;
  [[nodiscard]] bool largest() const { return largest_; }
  [[nodiscard]] bool counts_agents() const { return counts_agents_; }
  // `cluster.rack.count`
  [[nodiscard]] const std::string& name() const { return name_; }
  // `cluster.rack.count=14`
  [[nodiscard]] std::string assignment(std::int64_t index) const;

  // Refused if the scenario is invalid with this value.
  [[nodiscard]] Result<RunPlan> plan(std::int64_t index) const;

 private:
  explicit Setting(const Question& question) : question_(&question) {}

  [[nodiscard]] Result<void> read_name(const Options& options);
  [[nodiscard]] Result<void> read_range(const Options& options);

  const Question* question_;
  std::vector<std::string> goals_;  // Of the command line.
  std::string name_;
  std::string form_ = "{}";             // Of the value.
  std::vector<std::uint32_t> classes_;  // Empty: it is set like `--set`.
  bool counts_agents_ = false;
  std::uint32_t present_ = 0;  // The agents of the largest class that it may be about.
  bool largest_ = false;
  ValueRange range_;
};

}  // namespace meseta::planning
