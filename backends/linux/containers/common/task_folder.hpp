// TaskFolder is the folder in which an agent records a task's container, so that the next agent
// process can find the container.
//
//     WORK/meta/FRAMEWORK/TASK/sandbox           a link to the sandbox, named after the container
//                             /containerizer     the name of the container's containerizer
//                             /ends              exists if the container ends with its agent
//                             /...               the files of the containerizer
//             /aside/ANY                         a task folder that is being created or removed
//
// The names of the framework and the task are chosen by clients, so they are percent-encoded.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class TaskFolder {
 public:
  TaskFolder(const std::string& work, FrameworkId framework, const Text& task);

  // Returns the task folders below `work` whose containers should have ended with their agent,
  // including folders that were being created or removed. If `all` is true, returns every task
  // folder.
  [[nodiscard]] static std::vector<TaskFolder> leftovers(const std::string& work, bool all = false);
  // Removes the copied task folders if `work` is a copy of another agent's folder. Their containers
  // belong to the other agent, and this agent would otherwise kill them. If `work` was moved
  // instead of copied, the task folders stay.
  static void drop_copies(const std::string& work);
  // NeededSandboxes lists the sandboxes that may still be needed by the tasks that have a task
  // folder. `own` and `shared` hold names instead of paths, because an earlier agent process may
  // have used another path to the work folder. needed_sandboxes() returns an error if it cannot
  // read all task folders.
  struct NeededSandboxes {
    std::set<std::string> own;
    std::set<std::string> shared;  // The names of the sandboxes of task group executors.
    // The paths of the executor sandboxes that contain sandboxes of tasks.
    std::set<std::string> groups;

    [[nodiscard]] bool has(const std::string& sandbox) const;
  };
  enum class Tasks { All, Running };
  [[nodiscard]] static Result<NeededSandboxes> needed_sandboxes(const std::string& work,
                                                                Tasks tasks = Tasks::All);
  // Returns true if the task folder at `path` belongs to `container`, or if an error prevents the
  // check. A task folder is created before its container and removed after it, and a later task can
  // reuse the path.
  [[nodiscard]] static bool belongs_to(const std::string& path, const std::string& container);

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] const std::string& work() const { return work_; }
  [[nodiscard]] bool exists() const;
  // Returns the path of the task's sandbox, or an empty string if the task folder does not exist.
  [[nodiscard]] std::string sandbox() const;
  [[nodiscard]] std::string container() const;
  // Returns the name of the container's containerizer. The name is empty if the folder was created
  // by a version that did not record it.
  [[nodiscard]] std::string containerizer() const;

  struct Contents {
    std::string sandbox;
    std::string containerizer;
    bool outlives_agent =
        false;  // True if the container keeps running when the agent's process ends.
  };
  [[nodiscard]] Result<void> make(const Contents& contents) const;

  // Records that the container ends with the agent's process, even if the folder was created with
  // `outlives_agent`.
  void end_with_agent() const;
  // Moves the folder aside and returns the moved folder, so that a task of the same name can be
  // launched during the removal. Also resets the age of the task's sandbox.
  [[nodiscard]] TaskFolder move_aside() const;
  // Removes the folder. Everything else of the container must already have been removed.
  void remove() const;

 private:
  TaskFolder(std::string work, std::string path) : work_(std::move(work)), path_(std::move(path)) {}
  // Returns a TaskFolder with a new random path in `meta/aside`. The folder is not created.
  [[nodiscard]] TaskFolder new_aside_folder() const;
  // Returns the paths of the sandboxes that the task may still need, its own sandbox first. Some of
  // the paths can be empty.
  [[nodiscard]] std::vector<std::string> sandbox_paths() const;
  [[nodiscard]] Result<void> fill(const Contents& contents) const;

  std::string work_;
  std::string path_;
};

}  // namespace meseta
