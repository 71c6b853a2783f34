#include "backends/linux/services/master/use_requests.hpp"

#include <algorithm>
#include <sstream>

#include "api/codec/ids.hpp"
#include "backends/linux/daemon/endpoints/namespace_mark.hpp"
#include "backends/linux/services/use/master_use.hpp"
#include "engine/base/try.hpp"
#include "engine/master/master.hpp"
#include "engine/master/view.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/known_names.hpp"

namespace meseta {

namespace {

Result<UseQuery> use_question_in(const HttpRequest& request) {
  const std::vector<std::string> known{"framework_id", "history",   "instances",
                                       "login",        "namespace", "service"};
  std::istringstream query(request.query);
  for (std::string name; std::getline(query, name, '&');) {
    name = name.substr(0, name.find('='));
    if (name.empty() || std::ranges::count(known, name) > 0) continue;
    return refuse("unknown parameter " + quote_input(name) + known_names(name, known, ""));
  }
  for (const std::string name : {"history", "instances", "login"}) {
    const std::string value = request.parameter(name);
    if (!value.empty() && value != "true" && value != "false")
      return refuse(name + ": expected true or false");
  }
  UseQuery question{.service = request.parameter("service"),
                    .instances = request.parameter("instances") != "false",
                    .history = request.parameter("history") == "true"};
  const bool names_one =
      !request.parameter("namespace").empty() || !request.parameter("framework_id").empty();
  if (question.history && (question.service.empty() || !names_one))
    return refuse(
        "history=true requires the parameter service, and either namespace or framework_id");
  return question;
}

void ask_for_namespaces(const ClusterServices& cluster, const ServicesCaller& caller,
                        const HttpRequest& request, UseQuery& question) {
  const std::string space = request.parameter("namespace");
  const std::string id = request.parameter("framework_id");
  for (const auto& [name, view] : cluster.views()) {
    if ((!space.empty() && name != space) || (!id.empty() && view->framework_id != id)) continue;
    if (!caller.access(name, view->principal).may_see()) continue;
    UseQuery::Framework asked{
        api::framework_id(view->framework_id),
        {.space = name, .framework_id = view->framework_id, .framework = name},
        view->principal};
    for (const auto& one : view->services) {
      if (question.service.empty() || one->status.name == question.service)
        asked.services.emplace_back(one, &one->status);
    }
    question.frameworks.push_back(std::move(asked));
  }
}

void ask_for_folders(const Master& master, const HttpRequest& request, UseQuery& question) {
  const std::string only = request.parameter("framework_id");
  Subject reader;
  if (request.principal) reader.principal = Text(*request.principal);
  const View view(master, reader);
  for (const Slot slot : master.frameworks().ordered()) {
    const FrameworkRecord& record = master.frameworks()[slot];
    if (!record.info || !runs_services(*record.info) || is_namespace(record.info)) continue;
    if (!only.empty() && record.id != api::framework_id(only)) continue;
    // The history also covers tasks that have ended, most of which ran as the framework's user. So
    // the reader must also be allowed to see a task that names no user of its own.
    bool sees = view.sees(record) && view.sees(record, TaskInfo());
    master.task_table().for_each(record.tasks, [&](Slot task) {
      sees = sees && view.sees(record, *master.task_table()[task].info);
    });
    if (!sees) continue;
    question.frameworks.push_back(
        {record.id,
         {.framework_id = known_as(record.id, record.info), .framework = record.info->name.str()},
         record.info->principal.str()});
  }
}

}  // namespace

void answer_use_request(const UseSources& sources, const ServicesCaller& caller,
                        const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) {
  auto question = use_question_in(request);
  if (!question) return exchange->answer(refused(400, question.error().message));
  ask_for_namespaces(sources.cluster, caller, request, *question);
  const std::string space = request.parameter("namespace");
  if (space.empty()) {
    ask_for_folders(sources.master, request, *question);
  } else if (question->frameworks.empty()) {
    return exchange->answer(unknown_namespace(space));
  }
  const auto answer = [exchange](std::string text) {
    exchange->answer(json_response(std::move(text)));
  };
  if (!sources.use.query(*std::move(question), answer))
    exchange->answer(namespaces_unavailable("too many usage queries are waiting"));
}

}  // namespace meseta
