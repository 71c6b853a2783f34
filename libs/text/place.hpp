// TextPlace is a place in the input: a line and column of the scenario file, or an override.
// Findings keeps the first error, and all warnings.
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

// The files and overrides that places refer to.
struct Sources {
  std::string file;
  std::vector<std::string> overrides;  // `path=value`

  // `FILE:LINE:COLUMN` or `--set path=value`
  [[nodiscard]] std::string describe(TextPlace place) const;
};

// Keeps the first error. After an error the code continues with a harmless value, so that it needs
// no branches. The result must not be used if there is an error.
class Findings {
 public:
  explicit Findings(const Sources& sources) : sources_(sources) {}

  // `message` says what is wrong and what is expected: "x is 'y'; expected z".
  void refuse(TextPlace place, const std::string& message) {
    if (!error_) error_ = Refusal{sources_.describe(place) + ": " + message};
  }
  // An error with a place of its own, in another file.
  void refuse(Refusal refusal) {
    if (!error_) error_ = std::move(refusal);
  }

  // Something that is valid but probably not what the user wants. Reported beside the result.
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
