// AgentStatePage is the page /state of an agent, as JSON: the agent, and the executors and tasks of
// each framework.
//
//     "frameworks": [{"id": ..., "name": "web", "executors": [{"id": ..., "directory": ...,
//                     "tasks": [...], "completed_tasks": [...]}], "completed_executors": [...]}]
//     "completed_frameworks": [...]    those without running executors; `frameworks` has them, too
//
// An executor is listed while its sandbox is a recent one, which a background thread finds out, and
// so is the description of its framework. Its tasks, and the latest ones that have ended, are known
// until the agent's process ends. The rest is written in parts by the engine's thread, as the pages
// of a master are.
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
  // What the reader may see.
  struct Reader {
    Approver frameworks;
    Approver executors;
    Approver tasks;
  };

  // When a task reached its states, as far as that is known.
  using Changes = std::function<std::span<const api::StateChange>(const TaskId&)>;

  // `clock` must outlive it.
  AgentStatePage(const Agent& agent, Reader reader, Changes changes, const Clock& clock);
  AgentStatePage(const AgentStatePage&) = delete;
  AgentStatePage& operator=(const AgentStatePage&) = delete;

  // For the members of the agent itself, before the first part.
  [[nodiscard]] JsonWriter& json() { return json_; }
  // Must be set before the first part. Any thread may do so.
  void set_sandboxes(std::vector<SandboxFiles::Sandbox> all) { sandboxes_ = std::move(all); }
  // In its place, for an agent without a disk: each known executor has one below `work`.
  void assume_sandboxes(const std::string& work);
  void set_completed_max(std::size_t of_framework) { completed_max_ = of_framework; }

  // Appends the next part.
  HttpPart write(std::string& text);

 private:
  // Names of the folders of a framework and its executor. They are made of the ids, see
  // file_name.hpp.
  using Key = std::pair<std::string, std::string>;
  struct Owner {
    std::string id;  // As clients know it.
    Ref<FrameworkInfo> info;
  };
  struct Executor {
    std::string id;
    const RunTask* run = nullptr;  // One of its containers; null: it has ended.
    Resources resources;           // Of all its containers.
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
  void add_framework(const Executors& its);
  void add_executors(const char* key, std::span<const SandboxFiles::Sandbox* const> all);
  [[nodiscard]] bool sees(const SandboxFiles::Sandbox& sandbox) const;
  [[nodiscard]] static Key key_of(const SandboxFiles::Sandbox& sandbox);
  // `folder`: that of the task's framework.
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
  std::map<FrameworkId, std::string> ids_;  // As clients know them.
  std::map<std::string, Owner> owners_;     // By folder, as far as they are known.
  std::map<Key, Executor> executors_;
  std::vector<SandboxFiles::Sandbox> sandboxes_;
  std::map<std::string, Executors> frameworks_;  // By folder.
  std::string text_;
  JsonWriter json_{text_};
  Steps steps_;
  std::size_t completed_max_ = SIZE_MAX;
  bool begun_ = false;
};

}  // namespace meseta
