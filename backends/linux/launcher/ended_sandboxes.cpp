#include "backends/linux/launcher/ended_sandboxes.hpp"

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <functional>
#include <set>
#include <utility>

#include "backends/linux/container/init_folder.hpp"
#include "backends/linux/container/sandbox.hpp"
#include "backends/linux/container/sandbox_list.hpp"
#include "backends/linux/container/task_folder.hpp"
#include "backends/linux/os/descriptor.hpp"
#include "backends/linux/os/disk_room.hpp"
#include "backends/linux/os/folder_tree.hpp"
#include "backends/linux/os/long_output.hpp"

namespace meseta {

namespace {

constexpr std::array<const char*, 2> kOutputFiles{"/stdout", "/stderr"};
constexpr std::int64_t kKeptOutputBytes = 128U << 10U;
constexpr const char* kOverImage = ".root";  // What a container has written over its image.

bool is_real_folder(const std::string& path) {
  struct stat about {};
  return lstat(path.c_str(), &about) == 0 && S_ISDIR(about.st_mode);
}

bool has_output(const std::string& sandbox) {
  return std::any_of(kOutputFiles.begin(), kOutputFiles.end(), [&](const char* name) {
    struct stat about {};
    return lstat((sandbox + name).c_str(), &about) == 0 || errno == EACCES;
  });
}

// A launch makes the sandbox, then the task's folder, then the output files. So a sandbox with
// output has ended, unless a folder that is read afterwards says that it runs.
std::set<std::string> ended_sandboxes(const std::string& work) {
  std::set<std::string> ended;
  const auto add = [&](const std::string& run) {
    if (is_real_folder(run) && has_output(run)) ended.insert(run);
  };
  const auto add_executor = [&](const std::string& executor) {
    for_each_entry(executor + "/runs", [&](const std::string& run) {
      const std::string members = run + "/" + kMemberSandboxes;
      if (!is_real_folder(run) || has_output(run)) return add(run);
      if (is_real_folder(members)) for_each_entry(members, add);
    });
  };
  for_each_entry(work + "/" + kStandaloneSandboxes, add_executor);
  for_each_executor_folder(work, add_executor);
  std::set<std::string> running;  // By name, since the work folder can have several paths.
  for (const TaskFolder& task : TaskFolder::leftovers(work, true)) {
    if (!InitFolder(task.path()).status()) running.insert(task.container());
  }
  // A running task could turn a folder in its own sandbox into a link.
  std::erase_if(ended, [&](const std::string& sandbox) {
    const std::string above = container_name(executor_sandbox(sandbox));
    return running.contains(container_name(sandbox)) || (!above.empty() && running.contains(above));
  });
  return ended;
}

std::int64_t size_of_sandbox(const std::string& sandbox, bool in_inodes) {
  std::int64_t size = 0;
  const TreeVisitor count{.found = [&](int, const char*, const struct stat& about) {
    size += in_inodes ? 1 : about.st_blocks;
  }};
  visit_tree(sandbox, count);
  visit_tree(sandbox + kOverImage, count);
  return size;
}

void empty_sandbox(const std::string& sandbox) {
  std::set<ino_t> kept;
  for (const char* const name : kOutputFiles) {
    const std::string path = sandbox + name;
    struct stat about {};
    // With a second name it can be the file of somebody else.
    if (lstat(path.c_str(), &about) != 0 || !S_ISREG(about.st_mode) || about.st_nlink > 1) continue;
    const Descriptor file(open(path.c_str(), O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
    if (fstat(file.get(), &about) != 0 || about.st_nlink > 1) continue;
    shorten(file.get(), kKeptOutputBytes);
    kept.insert(about.st_ino);
  }
  remove_tree(sandbox, [&](const struct stat& about) { return kept.contains(about.st_ino); });
  remove_tree(sandbox + kOverImage);
}

}  // namespace

std::vector<std::string> empty_ended_sandboxes(const std::vector<std::string>& works,
                                               const std::atomic<bool>& stopped) {
  if (works.empty() || !DiskRoom::of(works.front()).full()) return {};
  const bool in_inodes = DiskRoom::of(works.front()).lack() == "inodes";
  std::vector<std::pair<std::int64_t, std::string>> all;
  for (const std::string& work : works) {
    for (const std::string& sandbox : ended_sandboxes(work)) {
      if (!stopped) all.emplace_back(size_of_sandbox(sandbox, in_inodes), sandbox);
    }
  }
  std::sort(all.begin(), all.end(), std::greater());
  std::vector<std::string> emptied;
  for (const auto& [size, sandbox] : all) {
    if (stopped || !DiskRoom::of(works.front()).full()) break;
    empty_sandbox(sandbox);
    if (size_of_sandbox(sandbox, in_inodes) < size) emptied.push_back(sandbox);
  }
  return emptied;
}

}  // namespace meseta
