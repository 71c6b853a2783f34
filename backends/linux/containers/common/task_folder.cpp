#include "backends/linux/containers/common/task_folder.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/io/os/fault_point.hpp"
#include "backends/linux/io/os/file_name.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/os/secret.hpp"

namespace meseta {

namespace fs = std::filesystem;

namespace {

constexpr const char* kEndsWithAgentMark = "/ends";
constexpr const char* kSandboxLink = "/sandbox";
constexpr const char* kContainerizerFile = "/containerizer";
constexpr const char* kAside = "aside";

}  // namespace

TaskFolder::TaskFolder(const std::string& work, FrameworkId framework, const Text& task)
    : work_(work),
      path_(work + "/meta/" + to_string(framework) + "/" + encoded_file_name(task.view())) {}

std::vector<TaskFolder> TaskFolder::leftovers(const std::string& work, bool all) {
  std::vector<TaskFolder> found;
  std::error_code error;
  for (const auto& framework : fs::directory_iterator(work + "/meta", error)) {
    for (const auto& task : fs::directory_iterator(framework, error)) {
      const bool aside = framework.path().filename() == kAside;
      if (all || aside || fs::is_regular_file(task.path().string() + kEndsWithAgentMark, error)) {
        found.push_back(TaskFolder(work, task.path().string()));
      }
    }
  }
  return found;
}

void TaskFolder::drop_copies(const std::string& work) {
  std::error_code error;
  const fs::path here = fs::canonical(work, error);
  for (const TaskFolder& folder : leftovers(work, true)) {
    const fs::path sandbox = fs::canonical(folder.sandbox(), error);
    if (error) continue;  // The sandbox was removed, or it was moved together with the work folder.
    const bool below =
        std::mismatch(here.begin(), here.end(), sandbox.begin(), sandbox.end()).first == here.end();
    if (!below) fs::remove_all(folder.path(), error);
  }
}

bool TaskFolder::NeededSandboxes::has(const std::string& sandbox) const {
  const std::string name = container_name(sandbox);
  return own.contains(name) || shared.contains(name);
}

Result<TaskFolder::NeededSandboxes> TaskFolder::needed_sandboxes(const std::string& work,
                                                                 Tasks tasks) {
  std::string failure;
  const auto entries = [&](const fs::path& folder) {
    std::error_code error;
    fs::directory_iterator all(folder, error);
    if (error && error != std::errc::no_such_file_or_directory &&
        error != std::errc::not_a_directory) {
      failure = folder.string() + ": " + error.message();
    }
    return all;
  };
  NeededSandboxes found;
  for (const auto& framework : entries(work + "/meta")) {
    for (const auto& task : entries(framework)) {
      if (tasks == Tasks::Running && InitFolder(task.path().string()).status()) continue;
      const std::vector<std::string> sandboxes =
          TaskFolder(work, task.path().string()).sandbox_paths();
      for (const std::string& sandbox : sandboxes) {
        (sandbox == sandboxes.front() ? found.own : found.shared).insert(container_name(sandbox));
      }
      found.groups.insert(executor_sandbox(sandboxes.front()));
    }
  }
  found.groups.erase("");
  if (!failure.empty()) return refuse(failure);
  return found;
}

bool TaskFolder::exists() const {
  std::error_code error;
  return fs::exists(path_, error);
}

bool TaskFolder::belongs_to(const std::string& path, const std::string& container) {
  std::error_code error;
  const std::string sandbox = fs::read_symlink(path + kSandboxLink, error).string();
  if (error) return error != std::errc::no_such_file_or_directory;
  return container_name(sandbox) == container;
}

std::string TaskFolder::sandbox() const {
  std::error_code error;
  return fs::read_symlink(path_ + kSandboxLink, error).string();
}

std::string TaskFolder::container() const { return container_name(sandbox()); }

std::string TaskFolder::containerizer() const {
  return read_file(path_ + kContainerizerFile).value_or("");
}

// The plan is also consulted, for tasks of groups that an earlier version has launched. Their
// sandbox is next to the executor's sandbox instead of inside it, so only the plan identifies the
// executor's sandbox.
std::vector<std::string> TaskFolder::sandbox_paths() const {
  const std::string own = sandbox();
  return {own, executor_sandbox(own), InitFolder(path_).plan().parent};
}

// The folder is filled under a temporary name and then renamed. So the next agent never finds a
// partial folder, and always knows whether the container should have ended.
Result<void> TaskFolder::make(const Contents& contents) const {
  std::error_code error;
  const TaskFolder draft = new_aside_folder();
  Result<void> created = draft.fill(contents);
  fault_point("launch: folder drafted");
  if (created) fs::create_directories(fs::path(path_).parent_path(), error);
  if (created && !error) fs::rename(draft.path_, path_, error);
  if (error) created = refuse(path_ + ": " + error.message());
  if (!created) fs::remove_all(draft.path_, error);
  return created;
}

Result<void> TaskFolder::fill(const Contents& contents) const {
  std::error_code error;
  fs::create_directories(path_, error);
  // Only the agent's user may read the folder, because the plan contains the URIs of the task's
  // files, which may be secret.
  if (!error) fs::permissions(path_, fs::perms::owner_all, error);
  if (!error) fs::create_directory_symlink(contents.sandbox, path_ + kSandboxLink, error);
  if (error) return refuse(path_ + ": " + error.message());
  if (!contents.outlives_agent) end_with_agent();
  std::ofstream name(path_ + kContainerizerFile);
  name << contents.containerizer << std::flush;
  return name ? Result<void>() : refuse(path_ + kContainerizerFile + ": cannot be written");
}

void TaskFolder::end_with_agent() const { std::ofstream(path_ + kEndsWithAgentMark).flush(); }

TaskFolder TaskFolder::new_aside_folder() const {
  return {work_, work_ + "/meta/" + kAside + "/" + new_secret()};
}

TaskFolder TaskFolder::move_aside() const {
  TaskFolder away = new_aside_folder();
  std::error_code error;
  // Reset the age of the sandboxes before the folder is renamed, because a scan by SandboxGc during
  // the rename can miss the folder in both places.
  for (const std::string& sandbox : sandbox_paths()) {
    fs::last_write_time(sandbox, fs::file_time_type::clock::now(), error);
  }
  fs::create_directories(fs::path(away.path_).parent_path(), error);
  fs::rename(path_, away.path_, error);
  fault_point("end: folder put away");
  // Return the old path only if the rename failed and the folder still exists. If there was no
  // folder, a later task of this name may create one, and the caller must not remove that folder.
  return error && exists() ? *this : away;
}

void TaskFolder::remove() const {
  std::error_code error;
  fs::remove_all(move_aside().path_, error);
  fault_point("end: folder removed");
}

}  // namespace meseta
