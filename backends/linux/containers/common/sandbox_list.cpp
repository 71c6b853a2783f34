#include "backends/linux/containers/common/sandbox_list.hpp"

#include <filesystem>
#include <system_error>
#include <utility>

#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/io/os/folder_tree.hpp"

namespace meseta {

void for_each_executor_folder(const std::string& work,
                              const std::function<void(const std::string&)>& visit) {
  for_each_entry(work + "/slaves", [&](const std::string& agent) {
    for_each_entry(agent + "/frameworks", [&](const std::string& framework) {
      for_each_entry(framework + "/executors", visit);
    });
  });
}

std::set<std::string> recent_sandboxes(const std::string& work, std::size_t ended_max) {
  namespace fs = std::filesystem;
  const auto needed = TaskFolder::needed_sandboxes(work);
  std::set<std::string> recent;
  std::set<std::pair<fs::file_time_type, std::string>> ended;
  for_each_executor_folder(work, [&](const std::string& executor) {
    std::error_code error;
    const std::string runs = executor + "/runs/";
    const std::string sandbox = runs + fs::read_symlink(runs + "latest", error).string();
    if (error) return;  // The link `latest` is missing while the sandbox is being created.
    if (needed && needed->has(sandbox)) {
      recent.insert(sandbox);
    } else {
      ended.emplace(fs::last_write_time(sandbox, error), sandbox);
    }
    if (ended.size() > ended_max) ended.erase(ended.begin());
  });
  for (const auto& [time, sandbox] : ended) recent.insert(sandbox);
  return recent;
}

}  // namespace meseta
