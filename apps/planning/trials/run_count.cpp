#include "planning/trials/run_count.hpp"

#include <cstdint>

#include "model/results/measure.hpp"

namespace meseta::planning {

std::string run_count_text(const CountedRuns& counted, Duration elapsed) {
  std::string text = counted.step > 1 ? "step " + with_separators(counted.step) + ": " : "";
  text += with_separators(counted.done) + " of " + with_separators(counted.runs) +
          (counted.runs == 1 ? " run" : " runs");
  if (const auto lately = static_cast<std::int64_t>(counted.done - counted.already_done);
      lately > 0) {
    const auto left = static_cast<std::int64_t>(counted.runs - counted.done);
    text += ", " + to_text(seconds(elapsed.ns / 1'000'000 * left / lately / 1000 + 1)) + " left";
  }
  return text;
}

RunCount::Step::Step(RunCount* count, std::size_t runs, std::size_t found)
    : count_(count),
      counted_{
          .step = count == nullptr ? 1 : ++count->steps_, .runs = runs, .already_done = found} {}

RunCount::Step::~Step() {
  if (count_ != nullptr) count_->progress_.clear();
}

void RunCount::Step::show(std::size_t done) {
  if (count_ == nullptr || !count_->progress_.due()) return;
  counted_.done = done;
  const std::string& name = count_->step_name_;
  if (!name.empty()) counted_.step = 1;
  count_->progress_.show_text((name.empty() ? "" : name + ": ") +
                              run_count_text(counted_, watch_.elapsed()));
}

}  // namespace meseta::planning
