#include "serving/tasks/played_tasks.hpp"

namespace meseta::serving {

Result<std::unique_ptr<PlayedTasks>> PlayedTasks::create(const Ground&, std::uint64_t, Witness*) {
  return std::make_unique<PlayedTasks>();
}

}  // namespace meseta::serving
