// Result<T> holds either a value or an error message, which is called a refusal.
//
// Result is for expected errors that are returned to the caller, such as invalid input, an exceeded
// quota or an unknown id. In contrast, a failure of the system is reported as an event, and a bug
// fails a CHECK.
#pragma once

#include <expected>
#include <string>
#include <utility>

namespace meseta {

// An error message for the caller. It names the field, says what is wrong, and says what is
// expected.
struct Refusal {
  std::string message;

  friend bool operator==(const Refusal&, const Refusal&) = default;
};

template <class T>
using Result = std::expected<T, Refusal>;

inline std::unexpected<Refusal> refuse(std::string message) {
  return std::unexpected<Refusal>(Refusal{std::move(message)});
}

}  // namespace meseta
