#include <charconv>
#include <memory>

#include "backends/linux/daemon/pages/walks.hpp"

namespace meseta {

namespace {

// Returns a visitor that writes each task and decrements `*left`. It skips all further tasks once
// `*left` is 0.
VisitTask task_writer(const Page& page, const std::shared_ptr<std::uint64_t>& left) {
  return [&page, left](const ShownTask& task) {
    if (*left == 0) return;
    --*left;
    write_task(page, task);
  };
}

void write_completed_tasks(const Page& page, FrameworkId framework, std::uint64_t limit) {
  begin_list(page, "completed_tasks");
  walk_completed(page, framework, task_writer(page, std::make_shared<std::uint64_t>(limit)));
  end(page);
}

// Writes the lists `tasks` and `unreachable_tasks`, each with at most `limit` entries. A task that
// was unreachable while the first list was written goes into the second list, even if it has become
// reachable in the meantime.
void write_live_tasks(const Page& page, FrameworkId framework, std::uint64_t limit) {
  const auto unreachable = std::make_shared<std::vector<Roster::Entry>>();
  const auto left = std::make_shared<std::uint64_t>(limit);
  begin_list(page, "tasks");
  walk_tasks(
      page, framework,
      [unreachable, write = task_writer(page, left)](const ShownTask& task) {
        if (task.state == TaskState::Unreachable) return unreachable->push_back(task.place);
        write(task);
      },
      [left] { return *left > 0; });
  end(page);
  begin_list(page, "unreachable_tasks");
  const VisitTask write = task_writer(page, std::make_shared<std::uint64_t>(limit));
  page.steps.once([&page, unreachable, write] {
    walk_tasks(page, std::move(*unreachable), write, Order::OldestFirst);
  });
  walk_unreachable(page, framework, write);
  end(page);
}

// Writes the list of the offers that the framework has not answered yet.
void write_offers(const Page& page, FrameworkId framework) {
  begin_list(page, "offers");
  walk_offers(page, framework, [&page](OfferId id, const OfferRecord& offer) {
    const FrameworkRecord& owner = page.master.frameworks()[offer.framework];
    JsonWriter& json = page.json;
    json.open_object();
    json.key("id").text(to_string(id));
    json.key("framework_id").text(known_as(owner.id, owner.info));
    json.key("allocation_info").open_object(JsonWriter::Shape::Flat);
    json.key("role").text(owner.roles[offer.role].view());
    json.close();
    json.key("slave_id").text(to_string(page.master.agents()[offer.agent].id));
    json.key("resources");
    write_resources(page.state.visible(offer.resources), json);
    json.close();
  });
  end(page);
}

void write_executors(const Page& page, FrameworkId framework) {
  begin_list(page, "executors");
  walk_executors(page, framework, [&page, framework](const ExecutorRecord& executor) {
    JsonWriter& json = page.json;
    json.open_object(JsonWriter::Shape::Flat);
    json.key("executor_id").text(executor.info->name.view());
    write_fields(api::executor_fields(*executor.info), json);
    json.key("role").text(page.master.frameworks()[executor.framework].roles[executor.role].view());
    json.key("framework_id").text(name_of(page, framework));
    json.key("slave_id").text(to_string(page.master.agents()[executor.agent].id));
    json.key("resources");
    write_resources(executor.info->resources, json);
    json.close();
  });
  end(page);
}

void write_framework(const Page& page, const FrameworkRecord& framework, std::uint64_t task_limit) {
  page.json.open_object();
  write_framework_info(page.state.framework(framework, framework.session.valid()), page.json);
  // Write the live tasks first, so that a task that ends while the page is being written still
  // appears among the completed tasks.
  write_live_tasks(page, framework.id, task_limit);
  write_completed_tasks(page, framework.id, task_limit);
  if (task_limit == UINT64_MAX) {
    write_offers(page, framework.id);
    write_executors(page, framework.id);
  }
  end(page);
}

}  // namespace

void write_framework_info(const api::FrameworkDescription& framework, JsonWriter& json) {
  write_framework_summary(framework, json);
  json.key("user").text(framework.info->user.view());
  write_framework_settings(*framework.info, json);
  json.key("offer_constraints").raw(api::constraints_json(framework.info->constraints));
  write_registration(framework.times, json);
  write_time("unregistered_time", framework.times.end, json);
}

Result<std::uint64_t> task_limit_of(const HttpRequest& request) {
  const std::string given = request.parameter("task_limit");
  std::uint64_t limit = UINT64_MAX;
  const auto read = std::from_chars(given.data(), given.data() + given.size(), limit);
  if (given.empty() || (read.ec == std::errc{} && read.ptr == given.data() + given.size()))
    return limit;
  return refuse("task_limit: expected a whole number");
}

void write_registration(const api::RegistrationTimes& times, JsonWriter& json) {
  write_time("registered_time", times.first, json);
  if (times.latest > times.first) write_time("reregistered_time", times.latest, json);
}

void write_framework_summary(const api::FrameworkDescription& framework, JsonWriter& json) {
  Quantities used;
  for (const auto& [role, allocated] : framework.allocated) used += allocated;
  json.key("id").text(framework.id);
  json.key("name").text(framework.info->name.view());
  write_fields(api::framework_fields(*framework.info), json);
  json.key("active").boolean(framework.served && !framework.deactivated);
  json.key("connected").boolean(framework.connected);
  json.key("recovered").boolean(framework.recovered);
  write_resources(used + framework.offered, json.key("resources"));
  write_resources(used, json.key("used_resources"));
  write_resources(framework.offered, json.key("offered_resources"));
}

void write_frameworks(const Page& page, std::uint64_t task_limit) {
  begin_list(page, "frameworks");
  walk_frameworks(page, [&page, task_limit](const FrameworkRecord& framework) {
    if (page.wants("framework_id", known_as(framework.id, framework.info)))
      write_framework(page, framework, task_limit);
  });
  end(page);
}

void write_completed_frameworks(const Page& page, std::uint64_t task_limit) {
  begin_list(page, "completed_frameworks");
  walk_completed_frameworks(
      page, [&page, task_limit](const MasterHistory::CompletedFramework& ended) {
        // A framework enters the history as soon as its removal begins. Skip it while it is still
        // among the current frameworks.
        if (page.master.frameworks().find(ended.framework.id) != kNoSlot) return;
        const api::FrameworkDescription shown = page.state.framework(ended);
        if (!page.wants("framework_id", shown.id)) return;
        page.json.open_object();
        write_framework_info(shown, page.json);
        for (const char* const list : {"tasks", "unreachable_tasks", "offers", "executors"}) {
          page.json.key(list).raw("[]");
        }
        write_completed_tasks(page, ended.framework.id, task_limit);
        end(page);
      });
  end(page);
}

}  // namespace meseta
