#include "cli/linux/services/sandbox_search.hpp"

#include <algorithm>

#include "api/codec/ids.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "cli/linux/cluster/known_agent.hpp"
#include "engine/base/try.hpp"
#include "services/instance.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

std::vector<Json> lists_in(Json object, const std::string& key) {
  std::vector<Json> all = list_in(object, key);
  for (const Json completed : list_in(object, "completed_" + key)) all.push_back(completed);
  return all;
}

}  // namespace

Result<void> SandboxSearch::list_agents() {
  if (!agents_.empty()) return {};
  const auto page = master_.summary("slaves", "/slaves");
  TRY(page);
  for (const Json one : list_in(*page, "slaves")) {
    if (is_connected(one)) agents_.push_back({text_in(one, "id"), text_in(one, "hostname"), ""});
  }
  return {};
}

Result<HttpClient> SandboxSearch::client(const std::string& id) {
  if (const auto known = clients_.find(id); known != clients_.end()) return known->second;
  auto connection = master_.agent(id);
  if (connection) clients_.emplace(id, *connection);
  return connection;
}

void SandboxSearch::forget_agents() {
  agents_.clear();
  clients_.clear();
}

std::optional<std::vector<std::string>> SandboxSearch::browse(Candidate& agent,
                                                              const std::string& executor,
                                                              const std::string& folder) {
  if (!agent.failure.empty()) return std::nullopt;
  const auto ask = [&](const std::string& framework) {
    return client(agent.id).and_then([&](const HttpClient& to) -> Result<HttpResponse> {
      return to.ask({.method = "GET",
                     .path = "/files/browse",
                     .query = "path=/frameworks/" + percent_encoded(framework) + "/executors/" +
                              percent_encoded(executor) + "/runs/latest" + folder});
    });
  };
  auto answer = ask(framework_);
  // An agent of the previous release may know the framework by an id in the older format, so try
  // that id too.
  if (answer && answer->status == 404) answer = ask(api::earlier_framework_id(framework_));
  if (answer && answer->status == 404) return std::nullopt;
  simdjson::dom::parser parser;
  Json page;
  if (!answer || answer->status != 200 ||
      parser.parse(answer->body).get(page) != simdjson::SUCCESS) {
    const std::string why = answer ? answer->body : answer.error().message;
    agent.failure = agent.hostname + ": " + why.substr(0, why.find('\n'));
    return std::nullopt;
  }
  std::vector<std::string> names;
  for (const Json file : list_in(page, "")) {
    const std::string path = text_in(file, "path");
    names.push_back(percent_decoded(path.substr(path.rfind('/') + 1)));
  }
  return names;
}

Result<SandboxSearch::Found> SandboxSearch::find(const std::string& executor,
                                                 const std::string& hostname) {
  TRY(list_agents());
  const bool is_named = std::ranges::count(agents_, hostname, &Candidate::hostname) > 0;
  std::string failure;
  for (auto one = agents_.begin(); one != agents_.end(); ++one) {
    if (is_named && one->hostname != hostname) continue;
    const auto files = browse(*one, executor, "");
    if (failure.empty()) failure = one->failure;
    if (!files) continue;
    Found found{.agent = one->id};
    if (std::ranges::count(*files, "stdout") == 0) {
      found.members = browse(*one, executor, "/tasks").value_or(found.members);
      std::erase_if(found.members, [&](const std::string& task) {
        return services::instance_of(Text(task)).view() != executor;
      });
    }
    std::rotate(agents_.begin(), one, one + 1);
    return found;
  }
  const std::string what = "the output of '" + executor + "'";
  std::string text = "no connected agent has " + what;
  if (!failure.empty()) {
    text = "no agent returned " + what + "; " + failure;
  } else if (is_named) {
    text = "the agent " + hostname + " no longer has " + what;
  } else if (!hostname.empty()) {
    text += "; it ran on " + hostname + ", see `meseta agents`";
  }
  return refuse(without_controls(text));
}

std::optional<std::pair<std::string, std::string>> SandboxSearch::latest_instance(
    const std::string& service) {
  std::optional<std::pair<std::string, std::string>> latest;
  if (!list_agents()) return latest;
  std::uint64_t launch = 0;
  for (const Candidate& one : agents_) {
    const auto to = master_.agent(one.id);
    if (!to) continue;
    const auto answer = to->ask({.method = "GET", .path = master_.agent_path() + "/state"});
    simdjson::dom::parser parser;
    Json page;
    if (!answer || parser.parse(answer->body).get(page) != simdjson::SUCCESS) continue;
    for (const Json framework : lists_in(page, "frameworks")) {
      if (text_in(framework, "id") != framework_) continue;
      for (const Json executor : lists_in(framework, "executors")) {
        const Text id(text_in(executor, "id"));
        if (services::service_of(id) != service || services::launch_number_of(id) <= launch)
          continue;
        launch = services::launch_number_of(id);
        latest = {id.str(), one.hostname};
      }
    }
  }
  return latest;
}

Result<HttpClient> SandboxSearch::agent(const std::string& id, const std::string& executor,
                                        bool ended) {
  auto known = client(id);
  if (known || !ended) return known;
  const auto found = find(executor);
  return found ? client(found->agent) : known;
}

}  // namespace meseta::cli
