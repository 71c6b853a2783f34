// Progress measures the steps of a launch, for the report to the agent (see init_protocol.hpp).
#pragma once

#include <cstdint>
#include <string>

namespace meseta::init {

class Progress {
 public:
  enum class Step : std::uint8_t { Isolate, Pull, Fetch, Execute, Done };

  // The first step begins. Processes that are forked from now on share the steps.
  Progress();

  // Steps in between are left out.
  void enter(Step step) const;
  // Records that the registry has refused the pull for lack of a login.
  void note_denied() const;
  // Lines of the report. `failure`: why the last step that has begun failed.
  [[nodiscard]] std::string text(const std::string& failure = "") const;

 private:
  struct Marks;
  Marks* marks_;  // In memory that these processes share; it is freed with the last of them.
};

}  // namespace meseta::init
