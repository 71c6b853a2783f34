// TextPlace is a position in the input: either a line and column of the scenario file, or a `--set`
// override. Findings collects the first error and all warnings about the input.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

// Lines and columns count from 1.
struct TextPlace {
  std::uint32_t line = 1;
  std::uint32_t column = 1;
  std::int32_t override_index = -1;

  [[nodiscard]] bool overridden() const { return override_index >= 0; }
  friend bool operator==(const TextPlace&, const TextPlace&) = default;
};

// The names of the file and the overrides that a TextPlace can refer to.
struct Sources {
  std::string file;
  std::vector<std::string> overrides;  // Each override has the form `path=value`.

  // Formats a position as `FILE:LINE:COLUMN`, or as `--set path=value` for an override.
  [[nodiscard]] std::string describe(TextPlace place) const;
};

// Collects the first error and all warnings while input is read. After an error, the reading code
// continues with a harmless value, so that it needs no error branches. Its result must not be used
// if there is an error.
class Findings {
 public:
  explicit Findings(const Sources& sources) : sources_(sources) {}

  // Records an error at `place`, unless there already is an error. `message` says what is wrong and
  // what is expected: "x is 'y'; expected z".
  void refuse(TextPlace place, const std::string& message) {
    if (!error_) error_ = Refusal{sources_.describe(place) + ": " + message};
  }
  // Records an error whose message already names its position, such as an error in another file.
  void refuse(Refusal refusal) {
    if (!error_) error_ = std::move(refusal);
  }

  // Records a warning about input that is valid but probably not what the user wants. Warnings are
  // reported together with the result.
  void warn(TextPlace place, const std::string& message) {
    warn(sources_.describe(place) + ": " + message);
  }
  void warn(std::string message) { warnings_.push_back(std::move(message)); }

  [[nodiscard]] bool any() const { return error_.has_value(); }
  [[nodiscard]] const std::optional<Refusal>& error() const { return error_; }
  [[nodiscard]] const std::vector<std::string>& warnings() const { return warnings_; }
  [[nodiscard]] const Sources& sources() const { return sources_; }

 private:
  const Sources& sources_;
  std::optional<Refusal> error_;
  std::vector<std::string> warnings_;
};

}  // namespace meseta
