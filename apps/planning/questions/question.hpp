// Question holds the input that all `meseta plan` commands share: the scenario, the seeds, and the
// output options.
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
  std::string command;  // The command line, reduced to the parts on which the answer depends.
  std::vector<std::string> overrides;
  RunPlan plan;
  Seeds seeds;
  unsigned jobs = 1;
  bool json = false;
  std::optional<std::string> out;
  std::shared_ptr<RunCount> shown = {};  // The progress display, or null if no progress is shown.
  // True if the user has chosen `seeds`, and false if they are the default.
  bool seeds_given = false;
  // True if the limits of the wait goals have been reduced by the error of a trace replay.
  bool goals_lowered = false;
};

// Parses the goals given with `--goal`, and appends them to `plan.goals`.
[[nodiscard]] Result<void> add_goals(RunPlan& plan, const std::vector<std::string>& goals);

// Serializes a result, so that a child process can return it as bytes. unpacked_as() is the
// inverse.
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

// Calls `work` for each seed of the question in parallel child processes, and returns the results
// in the order of the seeds.
template <class T>
[[nodiscard]] Result<std::vector<T>> for_each_seed(
    const Question& question, const std::function<Result<T>(std::uint64_t seed)>& work) {
  const PieceOfWork piece_of_work = [&](std::size_t piece) {
    return work(question.seeds.first + piece).transform(packed<T>);
  };
  const auto all =
      in_parallel(question.seeds.count(), question.jobs, piece_of_work, question.shown.get());
  if (!all) return std::unexpected(all.error());
  std::vector<T> results;
  results.reserve(all->size());
  for (const std::string& bytes : *all) results.push_back(unpacked_as<T>(bytes));
  return results;
}

}  // namespace meseta::planning
