// in_parallel(): does independent pieces of work on several cores.
//
// Each piece has a process of its own, a copy of this one. So pieces share what was read before,
// can use the engine, which knows no threads, and a crash ends only one of them.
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

// Runs in the new process. What it changes is lost; only its result comes back.
using PieceOfWork = std::function<Result<std::string>(std::size_t piece)>;

// The results of the pieces 0 to `count` - 1, or the error of the first piece that has one.
[[nodiscard]] Result<std::vector<std::string>> in_parallel(std::size_t count, unsigned jobs,
                                                           const PieceOfWork& work,
                                                           RunCount* shown = nullptr);

// The processes of pieces that are not known in advance.
class Pieces {
 public:
  struct Done {
    std::size_t piece;
    Result<std::string> result;
  };

  Pieces() = default;
  Pieces(const Pieces&) = delete;
  Pieces& operator=(const Pieces&) = delete;
  ~Pieces();  // Ends those that still run. They also end if this process is killed.

  [[nodiscard]] Result<void> start(std::size_t piece, const PieceOfWork& work);
  [[nodiscard]] std::size_t running() const { return running_.size(); }
  // The next piece that ends. None: the time has passed, or a signal came.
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
