#include "cli/linux/services/scheduler_client.hpp"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <set>
#include <thread>

#include "backends/linux/net/address.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/options/master_flag.hpp"
#include "engine/base/try.hpp"
#include "model/scenario/forms.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::cli {

namespace {

constexpr std::chrono::milliseconds kReportPause{50};
constexpr Duration kAnswerTimeout = minutes(1);  // A scheduler that hangs is replaced by then.
constexpr Duration kTakeoverTimeout = seconds(5);
constexpr const char* kUsualWait = "10m";

std::string variable(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? "" : value;
}

class Follower {
 public:
  Follower(const StateFolder& folder, const services::Change& change)
      : folder_(folder), kind_(change.kind) {
    for (const auto& service : change.stack.services) names_.insert(service.name);
    for (const auto& subject : change.subjects) names_.insert(subject.name);
  }

  Result<std::string> await_answer(const std::string& request) {
    for (const Stopwatch watch;; std::this_thread::sleep_for(kReportPause)) {
      // A crash of the computer can leave a damaged report, until a scheduler writes the next.
      for (const ChangeAnswer& answer : folder_.report().value_or(ServicesReport()).answers) {
        if (answer.request != request) continue;
        return answer.refused ? refuse(answer.text) : Result<std::string>(answer.text);
      }
      if (scheduler_runs() && watch.elapsed() < kAnswerTimeout) continue;
      return refuse("no answer from a scheduler in " + folder_.path() +
                    (folder_.remove_request(request) ? "; nothing was changed"
                                                     : "; see `meseta ps` for what was changed"));
    }
  }

  int await_result(Duration wait) {
    for (const Stopwatch watch;; std::this_thread::sleep_for(kReportPause)) {
      const bool runs = scheduler_runs();
      const auto report = folder_.report();
      if (!report) return bad_input(report.error().message);
      if (const auto status = look_at(*report)) return *status;
      if (!runs) return bad_input("the scheduler has ended; continue with `meseta up`");
      if (watch.elapsed() < wait) continue;
      complain("not complete within --wait; the scheduler goes on, see `meseta ps`");
      return Missed;
    }
  }

 private:
  // Also for a short time without one: it may be starting, or be restarted.
  bool scheduler_runs() {
    if (folder_.has_scheduler()) seen_ = Stopwatch();
    return seen_.elapsed() < kTakeoverTimeout;
  }

  // The exit status, once it is known.
  std::optional<int> look_at(const ServicesReport& report) {
    for (const std::string& problem : report.problems) {
      if (problems_.insert(problem).second) std::fputs(report_line(problem).c_str(), stderr);
    }
    // After the last service, the next `meseta up` must not meet a scheduler that is ending.
    bool complete = !report.services.empty() ||
                    (report.framework.id.empty() && !(report.ends && folder_.has_scheduler()));
    const services::ServiceStatus* failed = nullptr;
    for (const services::ServiceStatus& service : report.services) {
      if (!names_.empty() && !names_.contains(service.name)) continue;
      const std::string line = report_line(to_string(service));
      if (std::exchange(lines_[service.name], line) != line && print_out(line, Met) != Met) {
        return BadInput;
      }
      // A run that the schedule has begun is no part of the change.
      if (kind_ == services::Change::Kind::Up && service.next_run != kTimeMax) continue;
      complete = complete && service.settled && service.state != "running";
      // The cause comes before those that wait for it.
      if (has_failed(service) && (failed == nullptr || service.failed)) failed = &service;
    }
    complete = complete && (report.listed || kind_ == services::Change::Kind::Down);
    if (failed == nullptr) return complete ? std::optional<int>(Met) : std::nullopt;
    const std::string& name = failed->name;
    if (failed->state == "waiting") {
      complain(name + " waits for a service or job that has failed; see `meseta ps`");
    } else {
      complain(name + " has failed; see `meseta logs " + name + " --stderr`" +
               (failed->state == "paused" ? ", and `meseta rollback " + name + "`" : ""));
    }
    return Missed;
  }

  [[nodiscard]] bool has_failed(const services::ServiceStatus& service) const {
    using Kind = services::Change::Kind;
    if (kind_ == Kind::Down) return false;
    // An update that has failed earlier does not keep a service from scaling.
    if (kind_ == Kind::Scale) return service.state == "failing";
    if (service.state == "waiting") return service.settled;
    return service.failed && service.state != "reverting";
  }

  const StateFolder& folder_;
  services::Change::Kind kind_;
  std::set<std::string> names_;  // Empty: all.
  std::map<std::string, std::string> lines_;
  std::set<std::string> problems_;
  Stopwatch seen_;
};

}  // namespace

CommandLine with_state_folder(CommandLine line) {
  line.flags.push_back(
      {.name = "framework",
       .value = "NAME",
       .help = "Name of the scheduler's framework. Each name has its own services.",
       .standard = services::kFrameworkName});
  line.flags.push_back({.name = "state-dir",
                        .value = "DIR",
                        .help = "Folder with the state of the scheduler. MESETA_STATE_DIR sets it, "
                                "too.",
                        .standard = "~/.local/state/meseta/NAME"});
  return line;
}

CommandLine with_wait(CommandLine line) {
  line.flags.push_back({.name = "wait",
                        .value = std::string(kDuration),
                        .help = "Time to wait until the change is complete. 0s: only until the "
                                "scheduler has stored it.",
                        .range = "0s to 7d",
                        .standard = kUsualWait});
  return with_state_folder(std::move(line));
}

Result<std::string> framework_name_in(const Flags& flags) {
  const std::string name = flags.get("framework").value_or(services::kFrameworkName);
  if (is_name(name)) return name;
  return invalid_value("--framework", name, "up to 63 letters, digits, '_', '.' and '-'");
}

Result<StateFolder> state_folder_in(const Flags& flags, bool create) {
  const auto name = framework_name_in(flags);
  TRY(name);
  std::string path = flags.get("state-dir").value_or(variable("MESETA_STATE_DIR"));
  if (path.empty()) {
    path = variable("XDG_STATE_HOME");
    if (path.empty() && !variable("HOME").empty()) path = variable("HOME") + "/.local/state";
    if (path.empty()) return refuse("HOME is not set; name a folder with --state-dir");
    path += "/meseta/" + *name;
  }
  std::error_code ignored;
  path = std::filesystem::absolute(path, ignored).lexically_normal();
  auto folder = create ? StateFolder::create(path) : StateFolder::open(path);
  if (!folder || !flags.has("framework")) return folder;
  const Enrollment known = folder->report().value_or(ServicesReport()).framework;
  const bool in_use = !known.id.empty() || folder->has_scheduler();
  if (!in_use || known.name.empty() || known.name == *name) return folder;
  return refuse(path + " has the services of the framework '" + known.name + "', not of '" + *name +
                "'; choose another --state-dir");
}

bool share_a_master(const std::string& some, const std::string& others) {
  if (const auto one = parse_store_url(some), other = parse_store_url(others); one && other) {
    return one->path == other->path && share_a_master(one->server_list(), other->server_list());
  }
  const auto addresses = parse_addresses(some).value_or(std::vector<std::string>());
  const auto more = parse_addresses(others).value_or(std::vector<std::string>());
  return std::find_first_of(addresses.begin(), addresses.end(), more.begin(), more.end()) !=
         addresses.end();
}

void warn_of_other_master(const Flags& flags, const StateFolder& folder) {
  const bool named =
      flags.has("state-dir") || flags.has("framework") || !variable("MESETA_STATE_DIR").empty();
  if (named) return;
  const std::string meant =
      parse_master_flag(variable("MESETA_MASTER")).value_or(MasterFlag()).shown;
  if (meant.empty()) return;
  const std::string used = folder.report().value_or(ServicesReport()).framework.masters;
  if (used.empty() || share_a_master(used, meant)) return;
  complain(without_controls("warning: the services of " + folder.path() + " use the master " +
                            used + ", but MESETA_MASTER is " + meant +
                            "; only --state-dir and --framework choose other services"));
}

Result<Duration> wait_in(const Flags& flags) {
  return duration_in(flags, "wait", kUsualWait, {"0s", "7d"});
}

int follow_request(const StateFolder& folder, const std::string& request,
                   const services::Change& change, Duration wait) {
  Follower follower(folder, change);
  const auto answer = follower.await_answer(request);
  if (!answer) return bad_input(answer.error().message);
  const int printed = print_out(*answer, Met);
  return printed != Met || wait == Duration{} ? printed : follower.await_result(wait);
}

}  // namespace meseta::cli
