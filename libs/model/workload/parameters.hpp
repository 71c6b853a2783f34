// Parameters holds the settings of a custom policy, which come from the framework's `parameters` in
// the scenario.
//
// The function that creates the policy must read every parameter that the policy supports. That
// function is also called once while the scenario is read. An invalid value, or a parameter that
// the function never reads, is therefore reported before the run.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

class Parameters {
 public:
  // The default value (`preset`) and the inclusive bounds of a numeric parameter.
  struct Numbers {
    std::int64_t preset = 0;
    std::int64_t min = 0;
    std::int64_t max = INT64_MAX;
  };
  struct Durations {
    Duration preset;
    Duration min;
    Duration max = days(3650);
  };
  struct Problem {
    std::string name;
    std::string message;
  };

  explicit Parameters(std::map<std::string, std::string> given = {});

  // Each of the following getters returns the value of the parameter `name`. It returns the default
  // if the parameter is missing or invalid, and records an invalid value in problem().
  [[nodiscard]] std::int64_t integer(const std::string& name, Numbers rule);
  // Reads a number with up to three decimals. The result and the values in `rule` are in
  // thousandths.
  [[nodiscard]] std::int64_t thousandths(const std::string& name, Numbers rule);
  [[nodiscard]] Duration duration(const std::string& name, Durations rule);
  [[nodiscard]] bool boolean(const std::string& name, bool preset);
  // Reads a parameter that must be one of `words`. The first word is the default.
  [[nodiscard]] std::string choice(const std::string& name, const std::vector<std::string>& words);
  [[nodiscard]] Resources resources(const std::string& name, const std::string& preset);
  [[nodiscard]] std::string text(const std::string& name, const std::string& preset);
  // Marks the parameter as invalid, for checks that the policy makes itself. The error message ends
  // with "expected " followed by `expected`.
  void refuse(const std::string& name, const std::string& expected);

  // Returns the first invalid parameter, or nullopt if there is none.
  [[nodiscard]] const std::optional<Problem>& problem() const { return problem_; }
  // Returns the names of the parameters that were read, in the order in which they were first read.
  [[nodiscard]] const std::vector<std::string>& known() const { return known_; }

 private:
  [[nodiscard]] const std::string* find(const std::string& name);

  std::map<std::string, std::string> given_;
  std::vector<std::string> known_;
  std::optional<Problem> problem_;
};

}  // namespace meseta
