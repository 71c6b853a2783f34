// services-digests prints two digests for each seed of a scenario with services, under the faults
// that `meseta check` draws. One is of all events and calls, and one of the states that the
// scheduler of services stores. A change that only restructures the scheduler changes neither.
#include <charconv>
#include <cstdio>
#include <string>
#include <string_view>
#include <utility>

#include "backends/sim/check/trial.hpp"
#include "backends/sim/world.hpp"
#include "engine/event/encoder.hpp"
#include "model/reader/reader.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "model/scenario/other_work.hpp"
#include "services/state.hpp"

namespace meseta {
namespace {

constexpr Duration kTimeAfterFaults = minutes(10);

// It folds each state that differs from the one before it.
class StoredStates final : public Observer {
 public:
  void watch(const World& world) { world_ = &world; }

  void handled(const Handled& /*what*/, std::span<const Want> /*wants*/) override {
    const services::State* const state = world_ == nullptr ? nullptr : world_->cast().services();
    if (state == nullptr) return;
    std::uint64_t revisions = 0;
    for (const services::Service& one : state->services) revisions += one.revision;
    if (std::exchange(revisions_, revisions) == revisions) return;
    present_.clear();
    Encoder(present_, services::kStateEncoding).encode(*state);
    if (present_ == previous_) return;
    digest_.fold_bytes(present_.data(), present_.size());
    previous_.swap(present_);
  }

  [[nodiscard]] const Digest& digest() const { return digest_; }

 private:
  const World* world_ = nullptr;
  std::uint64_t revisions_ = 0;  // The state is encoded only when this sum changes.
  std::string present_;
  std::string previous_;
  Digest digest_;
};

// Returns false if the scenario has no services.
bool print_digests(const TrialRequest& request) {
  Scenario scenario = request.scenario;
  scenario.faults = faults_of(request);
  add_other_work(scenario);
  scenario.duration = scenario.duration.value_or(Duration()) + kTimeAfterFaults;
  Census census(framework_count(scenario));
  StoredStates states;
  World world(scenario, census,
              {.seed = scenario.seed, .observer = &states, .look_interval = seconds(10)});
  if (!world.cast().services_index()) return false;
  states.watch(world);
  world.run();
  std::printf("%s calls %s states %s\n", std::to_string(scenario.seed).c_str(),
              world.dispatcher().digest().hex().c_str(), states.digest().hex().c_str());
  return true;
}

bool read_seed(std::string_view text, std::uint32_t& seed) {
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, seed);
  return error == std::errc() && rest == end;
}

int fail(const std::string& why) {
  std::fprintf(stderr, "services-digests: %s\n", why.c_str());
  return 2;
}

int print_all_digests(std::span<char* const> arguments) {
  std::uint32_t first = 0;
  std::uint32_t last = 0;
  if (arguments.size() != 4 || !read_seed(arguments[2], first) || !read_seed(arguments[3], last) ||
      first > last)
    return fail("expected SCENARIO FIRST_SEED LAST_SEED");
  auto scenario = read_scenario(arguments[1], {});
  if (!scenario) return fail(scenario.error().message);
  if (!scenario->duration) return fail("expected a scenario with a duration");
  TrialRequest request{.scenario = *std::move(scenario)};
  for (const FaultKind& one : fault_kinds()) request.kinds.push_back(one.kind);
  for (std::uint64_t seed = first; seed <= last; ++seed) {
    request.scenario.seed = seed;
    if (!print_digests(request)) return fail("expected a scenario with services");
  }
  return 0;
}

}  // namespace
}  // namespace meseta

int main(int argc, char** argv) {
  return meseta::print_all_digests({argv, static_cast<std::size_t>(argc)});
}
