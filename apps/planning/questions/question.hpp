// Question is what all commands of `meseta plan` are given: a scenario, seeds, and where the answer
// goes.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/event/decoder.hpp"
#include "engine/event/encoder.hpp"
#include "planning/run/run_plan.hpp"
#include "planning/trials/in_parallel.hpp"
#include "planning/trials/seeds.hpp"

namespace meseta::planning {

struct Question {
  std::string command;  // All of its command line that the answer depends on.
  std::vector<std::string> overrides;
  RunPlan plan;
  Seeds seeds;
  unsigned jobs = 1;
  bool json = false;
  std::optional<std::string> out;
  std::shared_ptr<RunCount> shown = {};  // Null: it shows no progress.
  bool seeds_given = false;              // If not, `seeds` are the default.
  bool goals_lowered = false;            // By the error of a replay.
};

// Adds goals of the command line to those of the scenario.
[[nodiscard]] Result<void> add_goals(RunPlan& plan, const std::vector<std::string>& goals);

// Results come back from their processes as bytes.
template <class T>
[[nodiscard]] std::string packed(const T& value) {
  std::string bytes;
  Encoder(bytes).encode(value);
  return bytes;
}
template <class T>
[[nodiscard]] T unpacked_as(const std::string& bytes) {
  T value;
  Decoder decoder;
  decoder.feed(bytes);
  decoder.decode(value);
  CHECK(decoder.done());
  return value;
}

// The result of each seed, in their order.
template <class T>
[[nodiscard]] Result<std::vector<T>> for_each_seed(
    const Question& question, const std::function<Result<T>(std::uint64_t seed)>& work) {
  const PieceOfWork piece_of_work = [&](std::size_t piece) {
    return work(question.seeds.first + piece).map(packed<T>);
  };
  const auto all =
      in_parallel(question.seeds.count(), question.jobs, piece_of_work, question.shown.get());
  if (!all) return tl::unexpected(all.error());
  std::vector<T> results;
  results.reserve(all->size());
  for (const std::string& bytes : *all) results.push_back(unpacked_as<T>(bytes));
  return results;
}

}  // namespace meseta::planning
