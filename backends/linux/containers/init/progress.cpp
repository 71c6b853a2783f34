#include "backends/linux/containers/init/progress.hpp"

#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <new>

#include "backends/linux/containers/common/init_protocol.hpp"

namespace meseta::init {

namespace {

using Instant = std::chrono::steady_clock::time_point;

using init_protocol::kSteps;
// The most bytes of a failure text in the report. The report must be short, because the agent reads
// it in one call.
constexpr std::size_t kFailureMax = 400;

}  // namespace

struct Progress::Marks {
  std::size_t step = 0;
  bool denied = false;
  std::array<Instant, std::size(kSteps) + 1> begun{std::chrono::steady_clock::now()};
};

Progress::Progress() {
  void* const place =
      mmap(nullptr, sizeof(Marks), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  marks_ = place == MAP_FAILED ? new Marks : new (place) Marks;
}

void Progress::enter(Step step) const {
  const auto next = static_cast<std::size_t>(step);
  marks_->begun[next] = std::chrono::steady_clock::now();
  marks_->step = next;
}

void Progress::note_denied() const { marks_->denied = true; }

std::string Progress::text(const std::string& failure) const {
  std::string text;
  for (std::size_t i = 0; i < std::size(kSteps) && i <= marks_->step; ++i) {
    if (marks_->begun[i] == Instant()) continue;  // This step was skipped.
    std::size_t next = i + 1;
    while (next < marks_->step && marks_->begun[next] == Instant()) ++next;
    const Instant end = i < marks_->step ? marks_->begun[next] : std::chrono::steady_clock::now();
    const auto took = std::chrono::duration_cast<std::chrono::microseconds>(end - marks_->begun[i]);
    text += std::string(kSteps[i]) + " " + std::to_string(took.count());
    if (i == marks_->step && !failure.empty()) {
      text += " " + failure.substr(0, std::min(failure.find('\n'), kFailureMax));
    }
    text += "\n";
  }
  if (marks_->denied) text += std::string(init_protocol::kDenied) + " 0\n";
  return text;
}

}  // namespace meseta::init
