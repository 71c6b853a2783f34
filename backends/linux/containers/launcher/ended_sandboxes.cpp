#include "backends/linux/containers/launcher/ended_sandboxes.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <functional>
#include <mutex>
#include <set>
#include <utility>

#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/common/sandbox_list.hpp"
#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/disk_capacity.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/long_output.hpp"
#include "backends/linux/io/os/output_times.hpp"

namespace meseta {

namespace {

constexpr std::array<const char*, 2> kOutputFiles{"/stdout", "/stderr"};
constexpr std::int64_t kKeptOutputBytes = 128U << 10U;
// The suffix of the folder next to a sandbox that holds what the container has written to its
// image's file system.
constexpr const char* kWritableLayerSuffix = ".root";
// Only sandboxes of at least this size are emptied. Emptying a smaller sandbox would destroy
// results and free almost no space.
constexpr std::int64_t kEmptiedBytesMin = 1U << 20U;
constexpr std::int64_t kEmptiedInodesMin = 100;

struct EndedSandbox {
  std::string work;
  std::string path;
  // True for the sandbox of a task group's executor. Only the volumes that the group's tasks share
  // are then measured and removed.
  bool is_group = false;
  std::int64_t size = 0;
};

std::shared_mutex& launches_mutex() {
  static std::shared_mutex mutex;
  return mutex;
}

bool has_file_type(const std::string& path, mode_t type) {
  struct stat about {};
  return lstat(path.c_str(), &about) == 0 && (about.st_mode & S_IFMT) == type;
}

// Returns true if `run` is the sandbox of a task group's executor. A task can create the same
// subfolders in its own sandbox, so the owner and mode are checked too. If another user could write
// to `run`, that user could replace a subfolder by a link while the agent follows the path.
bool is_group_sandbox(const std::string& run) {
  struct stat about {};
  return lstat(run.c_str(), &about) == 0 && about.st_uid == geteuid() &&
         (about.st_mode & (S_IWGRP | S_IWOTH)) == 0 &&
         has_file_type(run + "/" + kMemberSandboxes, S_IFDIR) &&
         !has_file_type(run + kOutputFiles.front(), S_IFREG);
}

// Returns the sandboxes below `work` whose tasks have ended. The sandboxes are listed first. Then
// the task folders are read, and the sandboxes of running tasks are dropped from the list.
std::vector<EndedSandbox> ended_sandboxes(const std::string& work) {
  std::vector<EndedSandbox> ended;
  const auto add = [&](const std::string& path) {
    const bool is_sandbox = !path.ends_with(kWritableLayerSuffix) && has_file_type(path, S_IFDIR);
    if (is_sandbox) ended.push_back({work, path});
    return is_sandbox;
  };
  const auto add_executor = [&](const std::string& executor) {
    for_each_entry(executor + "/runs", [&](const std::string& run) {
      if (!add(run) || !is_group_sandbox(run)) return;
      ended.back().is_group = true;
      for_each_entry(run + "/" + kMemberSandboxes, add);
    });
  };
  for_each_entry(work + "/" + kStandaloneSandboxes, add_executor);
  for_each_executor_folder(work, add_executor);
  const std::scoped_lock no_launch(launches_mutex());
  const auto running = TaskFolder::needed_sandboxes(work, TaskFolder::Tasks::Running);
  if (!running) return {};
  std::erase_if(ended, [&](const EndedSandbox& sandbox) {
    if (running->has(sandbox.path)) return true;
    // Check the parent again. What looked like a group's sandbox can be the sandbox of a task that
    // runs as root, which can change it at any time until the task ends.
    const std::string above = executor_sandbox(sandbox.path);
    return !above.empty() &&
           (running->own.contains(container_name(above)) || !is_group_sandbox(above));
  });
  return ended;
}

void for_each_shared_volume(const std::string& group,
                            const std::function<void(const std::string&)>& visit) {
  for_each_entry(group, [&](const std::string& path) {
    const std::string name = path.substr(group.size() + 1);
    if (name != kMemberSandboxes && name != kMemberLinks) visit(path);
  });
}

std::int64_t size_of_sandbox(const EndedSandbox& sandbox, bool in_inodes) {
  std::int64_t size = 0;
  const auto count = [&](const std::string& tree) {
    visit_tree(tree, {.found = [&](int, const char*, const struct stat& about) {
                 size += in_inodes ? 1 : about.st_blocks * S_BLKSIZE;
               }});
  };
  if (sandbox.is_group) {
    for_each_shared_volume(sandbox.path, count);
  } else {
    count(sandbox.path);
    count(sandbox.path + kWritableLayerSuffix);
  }
  return size;
}

// Removes the shared volumes in the sandbox of a task group. Unlike other sandboxes, it can get new
// tasks, so this function checks again that no task of the group is running.
void empty_group(const EndedSandbox& group) {
  const std::scoped_lock no_launch(launches_mutex());
  const auto running = TaskFolder::needed_sandboxes(group.work, TaskFolder::Tasks::Running);
  if (!running || running->has(group.path)) return;
  for_each_shared_volume(group.path, [](const std::string& volume) { remove_tree(volume); });
}

void empty_sandbox(const std::string& sandbox) {
  std::set<ino_t> kept;
  for (const char* const name : kOutputFiles) {
    const std::string path = sandbox + name;
    struct stat about {};
    // A file with a second hard link can be another user's file, so it is not truncated.
    if (lstat(path.c_str(), &about) != 0 || !S_ISREG(about.st_mode) || about.st_nlink > 1) continue;
    const Descriptor file(open(path.c_str(), O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
    if (fstat(file.get(), &about) != 0 || about.st_nlink > 1) continue;
    trim_output(file.get(), kKeptOutputBytes);
    kept.insert(about.st_ino);
    const Descriptor times(open(times_path(sandbox, name + 1).c_str(),
                                O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
    if (fstat(times.get(), &about) == 0 && about.st_nlink == 1)
      trim_output(times.get(), kKeptOutputBytes);
  }
  remove_tree(sandbox, [&](const struct stat& about) { return kept.contains(about.st_ino); });
  remove_tree(sandbox + kWritableLayerSuffix);
}

}  // namespace

std::shared_lock<std::shared_mutex> protect_new_sandboxes() {
  return std::shared_lock(launches_mutex());
}

std::vector<std::string> empty_ended_sandboxes(const std::vector<std::string>& works,
                                               const std::atomic<bool>& stopped) {
  const auto lacks_room = [&] { return !stopped && DiskCapacity::of(works.front()).full(); };
  if (works.empty() || !lacks_room()) return {};
  const bool in_inodes = DiskCapacity::of(works.front()).scarce_resource() == "inodes";
  std::vector<EndedSandbox> large;
  for (const std::string& work : works) {
    for (EndedSandbox& sandbox : ended_sandboxes(work)) {
      if (!stopped) sandbox.size = size_of_sandbox(sandbox, in_inodes);
      if (sandbox.size >= (in_inodes ? kEmptiedInodesMin : kEmptiedBytesMin))
        large.push_back(std::move(sandbox));
    }
  }
  std::sort(large.begin(), large.end(),
            [](const auto& a, const auto& b) { return a.size > b.size; });
  const Descriptor disk(open(works.front().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  std::vector<std::string> emptied;
  for (const EndedSandbox& sandbox : large) {
    // Some file systems count freed blocks as free only after a sync.
    if (!emptied.empty() && lacks_room()) syncfs(disk.get());
    if (!lacks_room()) break;
    if (sandbox.is_group) {
      empty_group(sandbox);
    } else {
      empty_sandbox(sandbox.path);
    }
    if (size_of_sandbox(sandbox, in_inodes) < sandbox.size) emptied.push_back(sandbox.path);
  }
  return emptied;
}

}  // namespace meseta
