// TaskFolder is what an agent writes down of a task's container, so that the next agent finds it.
//
//     WORK/meta/FRAMEWORK/TASK/sandbox           link to the sandbox, whose name is the container's
//                             /containerizer     name of the containerizer that runs it
//                             /ends              there if the container ends with its agent
//                             /...               files of the containerizer
//             /aside/ANY                         a folder that is being made or removed
//
// The names of framework and task come from outside and are percent-encoded.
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

  // Folders below `work` of containers that should have ended with their agent, or `all`.
  [[nodiscard]] static std::vector<TaskFolder> leftovers(const std::string& work, bool all = false);
  // If `work` is a copy of another agent's folder, removes the copied task folders: their
  // containers belong to that agent, and this one would kill them. If `work` was moved, they stay.
  static void drop_copies(const std::string& work);
  // The sandboxes that tasks with a folder may still need. They go by their names, since an earlier
  // process can have had another path to `work`. Refused: not all folders can be read.
  struct Needs {
    std::set<std::string> own;
    std::set<std::string> shared;  // Those of the executors of groups.
    std::set<std::string> groups;  // Paths of shared sandboxes that contain sandboxes of tasks.

    [[nodiscard]] bool has(const std::string& sandbox) const;
  };
  enum class Tasks { All, Running };
  [[nodiscard]] static Result<Needs> needs(const std::string& work, Tasks tasks = Tasks::All);
  // Whether the folder at `path` is that of the container; in doubt, true. A folder is made before
  // its container and removed after it, and a later task can have the same path.
  [[nodiscard]] static bool records(const std::string& path, const std::string& container);

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] const std::string& work() const { return work_; }
  [[nodiscard]] bool exists() const;
  // Empty: there is no folder.
  [[nodiscard]] std::string sandbox() const;
  [[nodiscard]] std::string container() const;
  // Empty: the folder was made by a version that did not write the name.
  [[nodiscard]] std::string containerizer() const;

  struct Contents {
    std::string sandbox;
    std::string containerizer;
    bool outlives = false;  // The container goes on when the agent's process ends.
  };
  [[nodiscard]] Result<void> make(const Contents& contents) const;

  // The container ends with its agent's process, whatever was said at first.
  void end_with_agent() const;
  // Renames the folder, so that a task of the same name can be launched while it is removed. The
  // age of the sandbox counts from now on.
  [[nodiscard]] TaskFolder put_away() const;
  // Removes the folder. Nothing of the container may be left by then.
  void remove() const;

 private:
  TaskFolder(std::string work, std::string path) : work_(std::move(work)), path_(std::move(path)) {}
  // A new one aside, which is not there yet.
  [[nodiscard]] TaskFolder another() const;
  // Sandboxes that the task may still need, its own first; some paths may be empty.
  [[nodiscard]] std::vector<std::string> needed() const;
  [[nodiscard]] Result<void> fill(const Contents& contents) const;

  std::string work_;
  std::string path_;
};

}  // namespace meseta
