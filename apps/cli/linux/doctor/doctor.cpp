#include "cli/linux/doctor/doctor.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <thread>

#include "backends/linux/io/coordination/master_finder.hpp"
#include "backends/linux/services/common/status_json.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/doctor/diagnosis.hpp"
#include "cli/linux/doctor/volume_findings.hpp"
#include "engine/base/try.hpp"
#include "services/report/condition.hpp"
#include "text/json_writer.hpp"
#include "text/readable.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kDoctorThreads = 32;
constexpr Duration kDoctorTimeout = seconds(5);

double seconds_now() {
  return std::chrono::duration<double>(std::chrono::system_clock::now().time_since_epoch()).count();
}

Result<Json> page_at(const HttpClient& daemon, const std::string& path,
                     simdjson::dom::parser& parser) {
  const auto answer = daemon.ask({.method = "GET", .path = path});
  TRY(answer);
  if (answer->status != 200) return refuse(answer->body.substr(0, answer->body.find('\n')));
  Json page;
  if (parser.parse(answer->body).get(page) != simdjson::SUCCESS)
    return refuse(path + " did not return JSON");
  return page;
}

std::optional<std::vector<SeenCondition>> conditions_at(const HttpClient& master,
                                                        const std::string& name) {
  simdjson::dom::parser parser;
  const auto page = page_at(master, "/conditions", parser);
  if (!page) return std::nullopt;
  std::vector<SeenCondition> all;
  for (const Json one : list_in(*page, "conditions")) {
    const auto count = static_cast<std::size_t>(integer_in(one, "count").value_or(1));
    const std::string agents =
        (count == 1 ? "agent " : "agents ") + first_names(texts_in(one, "names"), count);
    all.push_back({text_in(one, "daemon") == "master" ? name : agents, condition_from(one),
                   "See its log for details."});
  }
  return all;
}

class ClusterSurvey {
 public:
  explicit ClusterSurvey(MasterQuery& master) : master_(master) {}

  Result<ClusterReadings> collect() && {
    TRY(list_masters());
    if (cluster_.why_no_leader.empty()) {
      list_machines();
      TRY(list_agents());
      TRY(read_services());
    }
    std::atomic<std::size_t> next = 0;
    std::vector<std::jthread> threads(std::min(kDoctorThreads, addresses_.size()));
    for (std::jthread& thread : threads) {
      thread = std::jthread([&] {
        for (std::size_t i = next++; i < addresses_.size(); i = next++) {
          DaemonReadings& daemon = cluster_.daemons[i];
          if (!daemon.no_answer_reason.empty()) continue;
          if (const auto read = query_daemon(addresses_[i], daemon); !read)
            daemon.no_answer_reason = read.error().message;
        }
      });
    }
    threads.clear();
    return std::move(cluster_);
  }

 private:
  void add(const std::string& address, DaemonReadings daemon) {
    addresses_.push_back(address);
    cluster_.daemons.push_back(std::move(daemon));
  }

  Result<void> list_masters() {
    const auto page = master_.get("/masters");
    TRY(page);
    cluster_.why_no_leader = text_in(*page, "why_no_leader");
    for (const Json one : list_in(*page, "masters")) {
      const std::string address = text_in(one, "address");
      std::string state = text_in(one, "obstacle");
      if (state.empty() && !is_set(one, "can_write")) state = "it cannot write to the registry";
      add(address, {.name = "master " + address,
                    .is_master = true,
                    .is_leader = text_in(one, "role") == "leader",
                    .state = state});
    }
    return {};
  }

  // Adds the masters that have joined the cluster but are not running, and records those whose etcd
  // has no vote. Only a cluster with accounts has this information.
  void list_machines() {
    const auto page = master_.get("/machines");
    if (!page) return;
    for (const Json one : list_in(*page, "machines")) {
      if (text_in(one, "role") != "master") continue;
      const std::string member = text_in(one, "etcd");
      if (member == "learner" || member == "none")
        cluster_.down_members.push_back(text_in(one, "name"));
      const std::string address =
          text_in(one, "ip") + ":" + std::to_string(integer_in(one, "port").value_or(0));
      if (std::ranges::count(addresses_, address) > 0) continue;
      add(address, {.name = "master " + address,
                    .is_master = true,
                    .state = "the master on " + text_in(one, "name") +
                             " is not taking part in the election"});
    }
  }

  Result<void> list_agents() {
    const auto page = master_.summary("slaves", "/slaves");
    TRY(page);
    for (const Json one : list_in(*page, "slaves")) {
      const std::string pid = text_in(one, "pid");  // The pid has the form `slave(1)@IP:PORT`.
      std::string address = pid.substr(pid.find('@') + 1);
      if (address.starts_with("0.0.0.0:")) address.replace(0, 7, text_in(one, "hostname"));
      DaemonReadings agent{.name = "agent " + text_in(one, "hostname")};
      if (json_at(one, "degraded")) agent.state = "it is degraded: " + text_in(one, "degraded");
      agent.is_degraded = json_at(one, "degraded") && is_set(one, "connected");
      if (!is_set(one, "connected")) agent.no_answer_reason = agent.state = "it is disconnected";
      add(address, std::move(agent));
    }
    for (const auto& [list, state] : {std::pair{"unreachable_slaves", "it is unreachable"},
                                      {"recovered_slaves", "it has not found the new leader"}}) {
      for (const Json one : list_in(*page, list)) {
        const std::string name = text_in(one, json_at(one, "hostname") ? "hostname" : "id");
        add("", {.name = "agent " + name,
                 .state = state,
                 .no_answer_reason = state,
                 .awaits_reregistration = list == std::string_view("recovered_slaves")});
      }
    }
    return {};
  }

  Result<void> read_services() {
    const auto page = master_.get("/services", "instances=false");
    // A master of an earlier release has no namespaces, so there is nothing to check.
    if (!page && master_.status() == 404) return {};
    TRY(page);
    std::set<std::string> spaces;  // The framework ids of the namespaces.
    for (const Json space : list_in(*page, "namespaces")) {
      const std::string name = text_in(space, "namespace");
      spaces.insert(text_in(space, "framework_id"));
      const std::string problems = join_texts(texts_in(space, "problems"), "; ");
      if (!problems.empty()) cluster_.problems[name] = problems;
      for (const Json service : list_in(space, "services")) {
        if (!has_list(service, "conditions"))
          cluster_.unread_services.insert(
              "most service conditions, because the leader runs an older release");
        const services::ServiceStatus status = status_from(service);
        const auto* const suspect = find_condition(status, services::ConditionKind::Suspect);
        for (const services::ConditionStatus& one : status.conditions) {
          cluster_.service_conditions.push_back(
              {"service " + name + "/" + status.name, one,
               &one == suspect ? "Repair that agent. The service retries it automatically."
                               : "See `meseta ps " + status.name + " -n " + name + "`."});
        }
      }
    }
    note_state_folders(spaces);
    return {};
  }

  // Records that services in state folders were not checked, if a scheduler for a state folder is
  // subscribed. Such a scheduler is recognized mainly by its specific failover timeout.
  void note_state_folders(const std::set<std::string>& spaces) {
    const auto page = master_.get("/frameworks", "task_limit=1");
    for (const Json one : page ? list_in(*page, "frameworks") : std::vector<Json>()) {
      if (spaces.contains(text_in(one, "id")) || !is_set(one, "checkpoint") ||
          static_cast<std::int64_t>(number_in(one, "failover_timeout")) !=
              services::kFailoverTimeout / seconds(1) ||
          !text_in(one, "webui_url").empty())
        continue;
      cluster_.unread_services.insert(
          "services in state folders, such as those of the framework '" + text_in(one, "name") +
          "'; run `meseta ps` in their folder");
      return;
    }
  }

  [[nodiscard]] Result<void> query_daemon(const std::string& address,
                                          DaemonReadings& daemon) const {
    Caller caller = master_.finder()->options().caller;
    if (!daemon.is_master)
      TRY(master_.agent_at(address).transform(
          [&](const HttpClient& agent) { caller = agent.caller(); }));
    const auto client = HttpClient::create(address, caller, {.answer = kDoctorTimeout});
    TRY(client);
    simdjson::dom::parser parser;
    const auto version = page_at(*client, "/version", parser);
    TRY(version);
    daemon.version = text_in(*version, "meseta_version");
    daemon.asked_at = seconds_now();
    const auto metrics = page_at(*client, "/metrics/snapshot", parser);
    daemon.answered_at = seconds_now();
    TRY(metrics);
    for (const auto& [key, value] : members_in(*metrics, "")) {
      if (daemon.is_master || key.starts_with("security/") || key.starts_with("system/") ||
          key == "slave/slow_tunnel")
        daemon.metrics[key] = number_in(value, "");
    }
    if (daemon.is_master) daemon.conditions = conditions_at(*client, daemon.name);
    return {};
  }

  MasterQuery& master_;
  ClusterReadings cluster_;
  // The address of each daemon, in the order of `cluster_.daemons`.
  std::vector<std::string> addresses_;
};

void write_findings(const std::vector<Finding>& findings, JsonWriter& json) {
  json.open_array();
  for (const Finding& finding : findings) {
    json.open_object();
    json.key("kind").text(finding.kind);
    json.key("subject").text(finding.subject);
    json.key("what").text(finding.what);
    json.key("repair").text(finding.repair);
    json.key("severity").text(finding.severity);
    if (finding.since != Time{}) json.key("since").text(utc_text(finding.since.ns));
    json.close();
  }
  json.close();
}

// Formats the notes, one per line. Subjects that have the same note are listed on one line.
std::string notes_text(const std::vector<Finding>& notes) {
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> subjects;
  for (const Finding& one : notes) {
    subjects[{one.severity == services::kWaitSeverity ? "Waiting: " : "Warning: ",
              one.what + (one.repair.empty() ? "" : "; " + one.repair)}]
        .push_back(one.subject);
  }
  std::string text;
  for (const auto& [note, names] : subjects)
    text += report_line(note.first + first_names(names, names.size()) + ": " + note.second);
  return text;
}

std::string diagnosis_json(const Diagnosis& diagnosis) {
  std::string text;
  JsonWriter json(text);
  json.open_object();
  write_findings(diagnosis.findings, json.key("findings"));
  write_findings(diagnosis.notes, json.key("notes"));
  json.key("not_checked").open_array();
  for (const std::string& what : diagnosis.unchecked) json.text(what);
  json.close();
  json.close();
  return shown_json(text + "\n");
}

std::string diagnosis_text(const Diagnosis& diagnosis, const ClusterReadings& cluster) {
  std::string text;
  for (const Finding& finding : diagnosis.findings)
    text += report_line(finding.subject + ": " + finding.what) + report_line("  " + finding.repair);
  const auto masters = static_cast<std::uint64_t>(
      std::ranges::count(cluster.daemons, true, &DaemonReadings::is_master));
  const std::size_t count = diagnosis.findings.size();
  text += report_line((count == 0 ? "No findings" : counted(count, "finding")) + " in " +
                      counted(masters, "master") + " and " +
                      counted(cluster.daemons.size() - masters, "agent") + ".");
  text += notes_text(diagnosis.notes);
  for (const std::string& what : diagnosis.unchecked) text += report_line("Not checked: " + what);
  return text;
}

Result<int> doctor(MasterQuery& master, const Flags& flags) {
  const auto cluster = ClusterSurvey(master).collect();
  TRY(cluster);
  Diagnosis diagnosis = diagnose(*cluster);
  add_volume_findings(master, *cluster, diagnosis);
  return print_out(
      flags.has("json") ? diagnosis_json(diagnosis) : diagnosis_text(diagnosis, *cluster),
      diagnosis.findings.empty() ? Met : Missed);
}

}  // namespace

Command doctor_command() {
  return command_with_status<doctor>(
      {.command = "doctor",
       .summary = "Report current and upcoming cluster problems, and how to fix them.",
       .about = "The command queries the masters and the connected agents, and checks the store, "
                "keys, certificates, clocks, versions and backups. It also lists the conditions of "
                "daemons and services. The exit status is 1 if there are any findings; warnings "
                "and waiting conditions do not count.",
       .flags = {json_flag()}});
}

}  // namespace meseta::cli
