// AgentStatePage writes the page /state of an agent as JSON. The page describes the agent, and the
// executors and tasks of each framework.
//
//     "frameworks": [{"id": ..., "name": "web", "executors": [{"id": ..., "directory": ...,
//                     "tasks": [...], "completed_tasks": [...]}], "completed_executors": [...]}]
//     "completed_frameworks": [...]    frameworks without running executors; also in `frameworks`
//
// An executor, and with it the description of its framework, is listed as long as the executor's
// sandbox is among the recent sandboxes, which a background thread lists from the disk. The current
// tasks and the most recently ended tasks are kept in memory, so they are known only until the
// agent's process ends. After the sandboxes are listed, the engine's thread writes the page in
// parts, like the pages of a master.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "api/state_changes.hpp"
#include "backends/linux/daemon/pages/sandbox_files.hpp"
#include "backends/linux/daemon/pages/steps.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "engine/agent/agent.hpp"
#include "engine/authorizer/approver.hpp"
#include "engine/ports/clock.hpp"
#include "text/json_writer.hpp"

namespace meseta {

class AgentStatePage {
 public:
  // The approvers that decide which frameworks, executors and tasks the reader may see.
  struct Reader {
    Approver frameworks;
    Approver executors;
    Approver tasks;
  };

  // A function that returns the known state changes of a task, with their times.
  using Changes = std::function<std::span<const api::StateChange>(const TaskId&)>;

  // `clock` must outlive this object.
  AgentStatePage(const Agent& agent, Reader reader, Changes changes, const Clock& clock);
  AgentStatePage(const AgentStatePage&) = delete;
  AgentStatePage& operator=(const AgentStatePage&) = delete;

  // Returns the writer to which the caller adds the fields of the agent itself. Use it only before
  // the first call of write().
  [[nodiscard]] JsonWriter& json() { return json_; }
  // Sets the sandboxes to list. It must be called before the first call of write(), and may be
  // called from any thread.
  void set_sandboxes(std::vector<SandboxFiles::Sandbox> all) { sandboxes_ = std::move(all); }
  // Replaces set_sandboxes() for an agent that has no disk, such as a simulated agent. It assumes
  // that each known executor has a sandbox below the folder `work`.
  void assume_sandboxes(const std::string& work);
  void set_completed_max(std::size_t of_framework) { completed_max_ = of_framework; }

  // Appends the next part of the page to `text`, and returns whether more parts follow.
  HttpPart write(std::string& text);

 private:
  // The folder names of a framework and of one of its executors. The names are derived from their
  // ids; see file_name.hpp.
  using Key = std::pair<std::string, std::string>;
  struct Owner {
    std::string id;  // The framework's id, as clients know it.
    Ref<FrameworkInfo> info;
  };
  struct Executor {
    std::string id;
    // The launch of one of the executor's running containers. Null if the executor has ended.
    const RunTask* run = nullptr;
    Resources resources;  // The sum of the resources of all the executor's containers.
    std::vector<const CompletedTask*> tasks;
    std::vector<const CompletedTask*> completed;
  };
  struct Executors {
    std::vector<const SandboxFiles::Sandbox*> running;
    std::vector<const SandboxFiles::Sandbox*> completed;
  };

  [[nodiscard]] Executor& executor_of(FrameworkId framework, const TaskInfo& task);
  template <class All, class Visit>
  void for_each(const All& all, Visit visit);
  void add_steps();
  void add_framework(const Executors& executors);
  void add_executors(const char* key, std::span<const SandboxFiles::Sandbox* const> all);
  [[nodiscard]] bool can_see(const SandboxFiles::Sandbox& sandbox) const;
  [[nodiscard]] static Key key_of(const SandboxFiles::Sandbox& sandbox);
  // Returns the task's role, or its framework's default role if the task names none. `folder` is
  // the folder name of the task's framework.
  [[nodiscard]] std::string_view role_of(const std::string& folder, const TaskInfo& task) const;
  void write_owner(const SandboxFiles::Sandbox& sandbox);
  void write_executor(const SandboxFiles::Sandbox& sandbox);
  void write_tasks(const char* key, const Executor& executor, bool ended);
  void write_task(const CompletedTask& task);

  Reader reader_;
  Changes changes_;
  const Clock& clock_;
  std::vector<RunTask> runs_;
  std::vector<CompletedTask> tasks_;
  std::vector<CompletedTask> completed_;
  std::map<FrameworkId, std::string> ids_;  // The id of each framework, as clients know it.
  // The frameworks that the agent still knows, keyed by their folder name.
  std::map<std::string, Owner> owners_;
  std::map<Key, Executor> executors_;
  std::vector<SandboxFiles::Sandbox> sandboxes_;
  // The sandboxes of each framework's executors, keyed by the framework's folder name.
  std::map<std::string, Executors> frameworks_;
  std::string text_;
  JsonWriter json_{text_};
  Steps steps_;
  std::size_t completed_max_ = SIZE_MAX;
  bool begun_ = false;
};

}  // namespace meseta
