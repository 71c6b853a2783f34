// Parameters is the settings of a custom policy, from `parameters` of its framework in a scenario.
//
// The function that makes the policy reads all of them. It is called once when the scenario is
// read, so a bad value and a name that it never asks for are errors before the run.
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
  // The value of a parameter that is not given, and inclusive bounds.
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

  // With a bad value each returns its preset.
  [[nodiscard]] std::int64_t integer(const std::string& name, Numbers rule);
  // A number with up to three decimals. The result and the rule are in thousandths.
  [[nodiscard]] std::int64_t thousandths(const std::string& name, Numbers rule);
  [[nodiscard]] Duration duration(const std::string& name, Durations rule);
  [[nodiscard]] bool boolean(const std::string& name, bool preset);
  // One of these words. The first is the preset.
  [[nodiscard]] std::string choice(const std::string& name, const std::vector<std::string>& words);
  [[nodiscard]] Resources resources(const std::string& name, const std::string& preset);
  [[nodiscard]] std::string text(const std::string& name, const std::string& preset);
  // For checks of your own. `expected` completes "expected ...".
  void refuse(const std::string& name, const std::string& expected);

  // The first bad value.
  [[nodiscard]] const std::optional<Problem>& problem() const { return problem_; }
  // The names that were asked for, in this order.
  [[nodiscard]] const std::vector<std::string>& known() const { return known_; }

 private:
  [[nodiscard]] const std::string* find(const std::string& name);

  std::map<std::string, std::string> given_;
  std::vector<std::string> known_;
  std::optional<Problem> problem_;
};

}  // namespace meseta
