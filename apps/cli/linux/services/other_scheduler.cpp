#include "cli/linux/services/other_scheduler.hpp"

#include "backends/linux/io/os/percent.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/services/namespace_client.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

std::string framework_advice(Json framework) {
  const std::string id = text_in(framework, "id");
  const std::string host = text_in(framework, "hostname");
  const std::string who =
      "user " + text_in(framework, "user") + (host.empty() ? "" : " on " + host);
  return "another scheduler runs '" + text_in(framework, "name") + "', as " + who +
         ". Work in its state folder as that user; there, `meseta handover` moves the services to "
         "a namespace that you can reach from any computer" +
         (is_set(framework, "connected")
              ? ""
              : ". If that folder is lost, `meseta teardown " + id + "` ends its tasks");
}

}  // namespace

std::string other_scheduler(const MasterQuery& masters, const std::string& name) {
  NamespaceClient client(masters.copy(), name);
  if (client.get("", "instances=false")) {
    return "the cluster runs '" + name + "' as a namespace; reach it with --namespace " + name;
  }
  if (client.unanswered()) return "";
  const auto summary = client.master().summary("frameworks", "/state-summary");
  if (!summary) {
    complain("warning: cannot tell whether another scheduler runs '" + name +
             "': " + summary.error().message);
    return "";
  }
  MasterQuery master = masters.copy();
  for (const Json brief : list_in(*summary, "frameworks")) {
    if (text_in(brief, "name") != name || is_set(brief, "other_team")) continue;
    const auto page = master.get(
        "/frameworks", "task_limit=1&framework_id=" + percent_encoded(text_in(brief, "id")));
    for (const Json framework : page ? list_in(*page, "frameworks") : std::vector<Json>()) {
      if (!is_set(framework, "connected") && list_in(framework, "tasks").empty()) continue;
      return without_controls(framework_advice(framework));
    }
  }
  return "";
}

}  // namespace meseta::cli
