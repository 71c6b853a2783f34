// A LogChoice says which tasks of a service or a job `meseta logs` shows.
//
//     a service    The running instances. The last ended instance, if it failed or if none runs.
//                  If an update has failed, also the last failed instance.
//     a job        The instances of one run. If the run has failed, only its failed indexes.
//
// The master's list of tasks is completed by the journal, for instances that it has forgotten.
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
  std::string framework;  // Its id.
  std::string name;       // `web`, or `web.logs` for a sidecar or a step.
  std::optional<services::ServiceStatus> status;
  bool may_have_run = false;  // So all agents are asked if nothing else tells of an instance.
  // The status as it is now. Nothing: the service is gone.
  std::function<Result<std::optional<services::ServiceStatus>>()> look;
  std::optional<std::uint32_t> run;
  std::optional<std::uint32_t> index;
};

class LogChoice {
 public:
  static constexpr std::size_t kEndedMax = 100;  // Instances of a run that had ended at the start.

  LogChoice(MasterQuery& master, SandboxSearch& search, LogSubject subject,
            const LogOptions& options)
      : master_(master),
        search_(search),
        subject_(std::move(subject)),
        follow_(options.follow),
        has_window_(options.has_window()) {}

  // Refuses a run or an index that the subject does not have.
  [[nodiscard]] Result<void> check() const;
  // The oldest first. Each call but the first also has the tasks that have begun since.
  [[nodiscard]] Result<std::vector<ServiceTask>> tasks();
  // As of the latest tasks(): the run has ended, so no task will be added.
  [[nodiscard]] bool is_complete() const;
  // Returns a sentence if the chosen run of a job has failed, and otherwise an empty text.
  [[nodiscard]] std::string failure_of_run() const;
  // Why instances are missing.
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
  [[nodiscard]] std::vector<ServiceTask> of_run(const std::vector<ServiceTask>& listed);
  void hide_of_run(const std::vector<Launch>& all, const std::vector<ServiceTask>& listed);
  [[nodiscard]] std::vector<ServiceTask> of_service(std::vector<ServiceTask> listed);
  void hide_of_service(const std::vector<ServiceTask>& listed);
  [[nodiscard]] bool has_index(const std::string& instance) const;
  [[nodiscard]] const services::InstanceEnd* end_of(const std::string& instance) const;
  [[nodiscard]] std::set<std::string> present() const;
  // Adds the tasks of an instance that the master has forgotten to `known_`.
  [[nodiscard]] Result<void> recall(const std::string& instance, std::string hostname = "");

  MasterQuery& master_;
  SandboxSearch& search_;
  LogSubject subject_;
  bool follow_;
  bool has_window_;  // So instances that have ended may have lines in it.
  bool is_first_ = true;
  bool is_gone_ = false;
  std::uint32_t run_ = 0;                                            // 0: it is still to come.
  std::set<std::string> hidden_;                                     // Instances.
  std::map<std::string, std::map<std::string, ServiceTask>> known_;  // By instance and by id.
  std::vector<std::string> problems_;
};

}  // namespace meseta::cli
