#include "backends/linux/containers/containerizers/docker/keeper/process_family.hpp"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <map>
#include <set>

#include "backends/linux/containers/containerizers/docker/container_processes.hpp"
#include "backends/linux/containers/containerizers/docker/json_object.hpp"
#include "backends/linux/io/os/processes.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta::docker {

std::string status_field(int pid, const std::string& name) {
  const std::string status = read_file("/proc/" + std::to_string(pid) + "/status").value_or("");
  const std::size_t line = status.find("\n" + name + ":\t");
  if (line == std::string::npos) return {};
  const std::size_t end = status.find('\n', line + 1);
  const std::size_t begin = status.rfind('\t', end) + 1;
  return status.substr(begin, end - begin);
}

Descriptor ProcessFamily::open(int pid) const { return open_process(pid, container_); }

std::vector<int> ProcessFamily::others() const {
  if (first_ <= 0) return {};
  const std::map<int, ProcessStat> all = read_processes();
  std::vector<int> found;
  // The processes of other sessions, by the pid of their parent.
  std::map<int, std::vector<int>> children;
  for (const auto& [pid, process] : all) {
    (pid == first_ || process.session == first_ ? found : children[process.parent]).push_back(pid);
  }
  for (std::size_t i = 0; i < found.size(); ++i) {
    const std::vector<int>& child_pids = children[found[i]];
    found.insert(found.end(), child_pids.begin(), child_pids.end());
  }
  std::erase_if(found, [&](int pid) {
    const ProcessStat& process = all.at(pid);
    return pid == first_ || (process.state == 'Z' && process.threads <= 1) || open(pid).get() < 0;
  });
  return found;
}

bool ProcessFamily::send(int signal, const std::vector<int>& processes) {
  // The processes that this process may not signal, listed by their pids inside the container.
  std::string denied;
  for (const int pid : processes) {
    const Descriptor process = open(pid);
    if (!signal_process(process, signal) && errno == EPERM)
      denied += " " + status_field(pid, "NSpid");
  }
  return denied.empty() || run_inside("kill -" + std::to_string(signal) + denied + " || :");
}

void ProcessFamily::kill_others() {
  constexpr int kRoundsMax = 10;
  std::set<int> killed;
  for (int round = 0; round < kRoundsMax; ++round) {
    std::vector<int> left = others();
    std::erase_if(left, [&](int pid) { return !killed.insert(pid).second; });
    if (left.empty() || !send(SIGKILL, left)) return;
  }
}

bool ProcessFamily::run_inside(const std::string& line) {
  JsonObject body;
  body.set_texts("Cmd", {"/bin/sh", "-c", line});
  // With the output attached, the engine's answer ends only when the command has ended.
  body.set("AttachStdout", "true");
  const auto created = engine_.request("POST", "/containers/" + container_ + "/exec", body.text());
  if (!created || !created->good()) return false;
  const std::string path = "/exec/" + created->value("Id");
  if (!engine_.request("POST", path + "/start", R"({"Detach":false})")) return false;
  const auto state = engine_.request("GET", path + "/json");
  return state && state->value("ExitCode") == "0";
}

}  // namespace meseta::docker
