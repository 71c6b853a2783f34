// in_parallel() runs independent pieces of work on several cores.
//
// Each piece runs in its own forked process. So all pieces share the data that was loaded before
// the fork, each can use the engine although the engine is not thread-safe, and a crash ends only
// one piece.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta::planning {

class RunCount;

// A function that computes one piece of work in a child process. Only its result is returned to the
// parent, and all other changes to memory are lost.
using PieceOfWork = std::function<Result<std::string>(std::size_t piece)>;

// Runs the pieces 0 to `count` - 1 in up to `jobs` processes, and returns their results in order.
// If pieces fail, returns the error of the failed piece with the lowest number.
[[nodiscard]] Result<std::vector<std::string>> in_parallel(std::size_t count, unsigned jobs,
                                                           const PieceOfWork& work,
                                                           RunCount* shown = nullptr);

// Pieces runs pieces of work in child processes, for callers that decide which piece to start next
// while others are running.
class Pieces {
 public:
  struct Done {
    std::size_t piece;
    Result<std::string> result;
  };

  Pieces() = default;
  Pieces(const Pieces&) = delete;
  Pieces& operator=(const Pieces&) = delete;
  // Kills the child processes that are still running. They are also killed if this process dies.
  ~Pieces();

  [[nodiscard]] Result<void> start(std::size_t piece, const PieceOfWork& work);
  [[nodiscard]] std::size_t running() const { return running_.size(); }
  // Waits for the next piece to end, and returns its result. Returns nullopt if `time_max` has
  // passed or a signal interrupted the wait.
  [[nodiscard]] std::optional<Done> wait(Duration time_max);

 private:
  struct Running {
    std::size_t piece;
    int process;
    int pipe;
    std::string bytes;
  };

  Done reap(std::size_t index);

  std::vector<Running> running_;
};

}  // namespace meseta::planning
