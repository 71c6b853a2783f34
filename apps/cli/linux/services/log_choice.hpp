// LogChoice selects the tasks of a service or a job whose output `meseta logs` shows.
//
//     a service    The running instances. Also the last instance that ended, if it failed or if
//                  no instance runs. After a failed update, also the last failed instance.
//     a job        The instances of one run. If the run failed, only its failed indexes.
//
// Instances that the master has forgotten are found through the service's journal.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cli/linux/services/sandbox_search.hpp"
#include "cli/linux/services/service_tasks.hpp"
#include "cli/linux/services/task_lines.hpp"
#include "services/status.hpp"

namespace meseta::cli {

struct LogSubject {
  std::string framework;  // The id of the framework that runs the service.
  // The name that the user gave: `web` for a service, or `web.logs` for one of its sidecars or
  // steps.
  std::string name;
  std::optional<services::ServiceStatus> status;
  // True if the service may have had instances. All agents are then searched if neither the master
  // nor the journal knows an instance.
  bool may_have_run = false;
  // Fetches the service's current status. It returns nullopt if the service has been removed.
  std::function<Result<std::optional<services::ServiceStatus>>()> fetch_status;
  std::optional<std::uint32_t> run;
  std::optional<std::uint32_t> index;
};

class LogChoice {
 public:
  // The maximum number of instances to show that had already ended when the command started.
  static constexpr std::size_t kEndedMax = 100;

  LogChoice(MasterQuery& master, SandboxSearch& search, LogSubject subject,
            const LogOptions& options)
      : master_(master),
        search_(search),
        subject_(std::move(subject)),
        follow_(options.follow),
        has_window_(options.has_window()) {}

  // Fails if --run or --index names a run or an index that the service or job does not have.
  [[nodiscard]] Result<void> check() const;
  // Returns the selected tasks, oldest first. Later calls also include tasks that have started
  // since the first call.
  [[nodiscard]] Result<std::vector<ServiceTask>> tasks();
  // Returns true if the job's run had ended at the latest call of tasks(), so that no more tasks
  // will appear.
  [[nodiscard]] bool is_complete() const;
  // Returns a message if the selected run of a job has failed, and otherwise an empty string.
  [[nodiscard]] std::string failure_of_run() const;
  // Returns and clears the messages that explain why the output of some instances cannot be found.
  [[nodiscard]] std::vector<std::string> take_problems() { return std::exchange(problems_, {}); }

 private:
  struct Launch {
    std::string task;
    std::uint32_t index = 0;
  };

  [[nodiscard]] bool is_job() const { return subject_.status && subject_.status->job; }
  [[nodiscard]] const services::JobRun* run() const;
  void choose_run();
  [[nodiscard]] std::vector<Launch> launches() const;
  [[nodiscard]] std::vector<ServiceTask> tasks_of_run(const std::vector<ServiceTask>& listed);
  void hide_of_run(const std::vector<Launch>& all, const std::vector<ServiceTask>& listed);
  [[nodiscard]] std::vector<ServiceTask> tasks_of_service(std::vector<ServiceTask> listed);
  void hide_of_service(const std::vector<ServiceTask>& listed);
  [[nodiscard]] bool has_index(const std::string& instance) const;
  [[nodiscard]] const services::InstanceEnd* end_of(const std::string& instance) const;
  [[nodiscard]] std::set<std::string> current_instances() const;
  // Searches the agents for an instance that the master has forgotten, and adds its tasks to
  // `known_`.
  [[nodiscard]] Result<void> search_agents(const std::string& instance, std::string hostname = "");

  MasterQuery& master_;
  SandboxSearch& search_;
  LogSubject subject_;
  bool follow_;
  // True if --since or --until is given. Instances that have ended are then shown too, because they
  // may have lines in that period.
  bool has_window_;
  bool is_first_ = true;
  bool is_gone_ = false;
  // The number of the selected run of a job, or 0 if that run has not started yet.
  std::uint32_t run_ = 0;
  std::set<std::string> hidden_;  // The ids of the instances whose output is not shown.
  // The tasks found so far, keyed first by instance id and then by task id.
  std::map<std::string, std::map<std::string, ServiceTask>> known_;
  std::vector<std::string> problems_;
};

}  // namespace meseta::cli
