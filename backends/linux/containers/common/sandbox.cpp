#include "backends/linux/containers/common/sandbox.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <mutex>
#include <system_error>
#include <vector>

#include "backends/linux/io/os/access_list.hpp"
#include "backends/linux/io/os/file_name.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace fs = std::filesystem;

namespace {

constexpr int kAttempts = 10;

// Returns the mutex that protects the folders and links that the agent creates in the sandboxes of
// task group executors.
std::mutex& members_mutex() {
  static std::mutex mutex;
  return mutex;
}

fs::path runs_folder(const SandboxLocation& place) {
  if (place.framework.empty()) {
    return fs::path(place.work) / kStandaloneSandboxes / encoded_file_name(place.executor) / "runs";
  }
  return fs::path(place.work) / "slaves" / place.agent / "frameworks" /
         encoded_file_name(place.framework) / "executors" / encoded_file_name(place.executor) /
         "runs";
}

std::string container_id_or_new(const std::string& container) {
  return container.empty() ? new_secret() : container;
}

Result<void> chown_sandbox(const fs::path& sandbox, const std::optional<Owner>& owner) {
  if (!owner || chown(sandbox.c_str(), owner->uid, owner->gid) == 0) return {};
  return refuse("cannot change the owner of the sandbox: " + std::string(strerror(errno)));
}

// Allows all users to traverse a folder of the agent. A folder that an earlier version of the agent
// has created may not allow that, because its mode came from that agent's umask.
void make_traversable(const fs::path& folder) {
  constexpr mode_t kPass = S_IXGRP | S_IXOTH;
  struct stat about {};
  if (stat(folder.c_str(), &about) != 0 || (about.st_mode & kPass) == kPass) return;
  // A `runs` folder with the sticky bit was closed on purpose, to hide the sandboxes in it.
  if ((about.st_mode & S_ISVTX) != 0 && folder.filename() == "runs") return;
  chmod(folder.c_str(), (about.st_mode & 07777U) | kPass);
}

// Allows all users to traverse the folders above the sandbox `run`, up to and including the folder
// `agents`. The mode of --work-dir itself is left to the operator.
void make_parents_traversable(const fs::path& run) {
  // The number of folders in WORK/slaves/AGENT/frameworks/FRAMEWORK/executors/EXECUTOR/runs.
  constexpr int kDepth = 8;
  std::vector<fs::path> way{run.parent_path()};
  for (int i = 0; i < kDepth; ++i) way.push_back(way.back().parent_path());
  if (way.back().filename() != "agents" || way[kDepth - 2].filename() != "slaves") return;
  for (const fs::path& folder : way) make_traversable(folder);
}

Result<void> make_run_folder(const fs::path& run, const std::optional<Owner>& owner) {
  const fs::path runs = run.parent_path();
  std::error_code error;
  int reason = ENOENT;
  // Try several times, because SandboxGc can remove the empty parent folders at the same time.
  for (int i = 0; i < kAttempts && reason == ENOENT; ++i) {
    fs::create_directories(runs, error);
    reason = mkdir(run.c_str(), 0700) == 0 ? 0 : errno;
    // create_directories() can also fail with EEXIST if a folder is removed between two of its
    // steps, so that error is retried too.
    if (reason == ENOENT && error && error.value() != EEXIST) reason = error.value();
  }
  if (reason != 0)
    return refuse("cannot create the sandbox " + run.string() + ": " + strerror(reason));
  TRY(chown_sandbox(run, owner));
  const fs::path latest = runs / "latest";
  fs::remove(latest, error);
  fs::create_directory_symlink(run.filename(), latest, error);
  return {};
}

}  // namespace

SandboxLocation sandbox_location(const std::string& work, const RunTask& run) {
  const TaskInfo& task = *run.task;
  const Text& executor = task.executor ? task.executor->name : task.name;
  return {.work = work,
          .agent = to_string(task.agent),
          .framework = run.framework.valid() ? known_as(run.framework, run.owner) : "",
          .executor = executor.str()};
}

Result<std::string> make_sandbox(const SandboxLocation& place, const std::optional<Owner>& owner,
                                 const std::string& container) {
  std::string path = (runs_folder(place) / container_id_or_new(container)).string();
  TRY(make_run_folder(path, owner));
  if (owner) make_parents_traversable(path);
  return path;
}

std::string new_sandbox_path(const SandboxLocation& place) {
  return (runs_folder(place) / new_secret()).string();
}

// Only the agent writes to the executor's sandbox, so these paths are safe to follow: no task can
// have put a symbolic link there.
Result<std::string> make_member_sandbox(const std::string& executor, const std::string& task,
                                        const std::optional<Owner>& owner,
                                        const std::string& container) {
  const std::scoped_lock lock(members_mutex());
  std::error_code error;
  if (fs::exists(executor, error)) {  // The executor's sandbox is in use again, so reset its age.
    fs::last_write_time(executor, fs::file_time_type::clock::now(), error);
  } else
    TRY(make_run_folder(executor, std::nullopt));
  const fs::path all = fs::path(executor) / kMemberSandboxes;
  const fs::path links = fs::path(executor) / kMemberLinks;
  const fs::path sandbox = all / container_id_or_new(container);
  const fs::path link = links / encoded_file_name(task);
  fs::create_directory(all, error);
  if (!error) fs::create_directory(links, error);
  if (!error && mkdir(sandbox.c_str(), 0700) != 0) error.assign(errno, std::system_category());
  // Remove the link of an earlier task that had the same name.
  if (!error) fs::remove(link, error);
  if (!error) {
    fs::create_directory_symlink(fs::path("..") / kMemberSandboxes / sandbox.filename(), link,
                                 error);
  }
  if (error)
    return refuse("cannot create the sandbox " + sandbox.string() + ": " + error.message());
  TRY(chown_sandbox(sandbox, owner));
  if (owner) make_parents_traversable(executor);
  allow_traversal(executor, owner ? owner->uid : geteuid());
  return sandbox.string();
}

Result<void> make_shared_sandbox(const std::string& path, const std::optional<Owner>& owner) {
  const std::scoped_lock lock(members_mutex());
  if (mkdir(path.c_str(), 0700) == 0 && chmod(path.c_str(), 0777) == 0)
    return chown_sandbox(path, owner);
  if (errno == EEXIST) return {};
  return refuse("cannot create the sandbox " + path + ": " + strerror(errno));
}

void remove_dead_links(const std::string& executor) {
  const std::scoped_lock lock(members_mutex());
  std::error_code error;
  std::vector<fs::path> dead;
  for (const auto& link : fs::directory_iterator(fs::path(executor) / kMemberLinks, error)) {
    if (fs::status(link.path(), error).type() == fs::file_type::not_found) {
      dead.push_back(link.path());
    }
  }
  for (const fs::path& link : dead) fs::remove(link, error);
}

std::string container_name(const std::string& sandbox) {
  return sandbox.substr(sandbox.rfind('/') + 1);
}

std::string executor_sandbox(const std::string& sandbox) {
  const fs::path all = fs::path(sandbox).parent_path();
  return all.filename() == kMemberSandboxes ? all.parent_path().string() : "";
}

std::string fetch_cache_of(const std::optional<Owner>& owner, const std::string& cache) {
  // The mutex prevents other threads from using the folder before its owner is set.
  static std::mutex making;
  const std::scoped_lock lock(making);
  std::error_code error;
  const fs::path all = fs::absolute(cache, error);
  fs::create_directories(all, error);
  if (owner) make_traversable(all);
  std::string folder = (all / std::to_string(owner ? owner->uid : geteuid())).string();
  if (mkdir(folder.c_str(), 0700) == 0 && owner &&
      lchown(folder.c_str(), owner->uid, owner->gid) != 0) {
    rmdir(folder.c_str());
  }
  return folder;
}

}  // namespace meseta
