// This file writes the page /state?part=, which lists a range of agents, each with its tasks and
// executors. Each agent is written in a single step, so that its tasks add up to its used
// resources. A part is identified by the id of its first agent, because the order of agent ids
// stays the same when agents are added or removed, and after an election.
#include <algorithm>
#include <map>
#include <memory>

#include "api/codec/ids.hpp"
#include "backends/linux/daemon/pages/task_rank.hpp"
#include "backends/linux/daemon/pages/walks.hpp"

namespace meseta {

namespace {

// A part ends with the agent at which one of these two limits is reached. A full part has about 10
// MB.
constexpr std::size_t kPartAgentsMax = 1'000;
constexpr std::size_t kPartTasksMax = 20'000;

class StatePart {
 public:
  StatePart(const Page& page, std::optional<AgentId> first) : page_(page), from_(first) {}

  // Writes the next agent. Returns false if the part is full or there are no more agents.
  bool write_next_agent() {
    const AgentRecord* const agent = next_agent();
    if (agent == nullptr || agents_ == kPartAgentsMax || tasks_ >= kPartTasksMax) return false;
    from_ = AgentId{agent->id.epoch, agent->id.number + 1};
    ++agents_;
    if (agent->state == AgentState::Awaited) recovered_.emplace_back(agent->id, agent->info);
    if (is_listed(*agent)) {
      write_agent(*agent);
    } else {
      const std::vector<Roster::Entry>& tasks = agent->tasks.entries();
      unreachable_.insert(unreachable_.end(), tasks.begin(), tasks.end());
      tasks_ += tasks.size();
    }
    return true;
  }

  void write_after_agents() const {
    JsonWriter& json = page_.json;
    const AgentRecord* const next = next_agent();
    json.key("next_part").text(next == nullptr ? "" : to_string(next->id));
    json.key("recovered_slaves").open_array();
    for (const auto& [id, info] : recovered_) {
      json.open_object(JsonWriter::Shape::Flat);
      json.key("id").text(to_string(id));
      json.key("hostname").text(info->hostname.view());
      json.close();
    }
    json.close();
  }

  void write_held_task(const ShownTask& task) {
    JsonWriter& json = page_.json;
    json.open_object(JsonWriter::Shape::Flat);
    json.key("id").text(task.info.name.view());
    json.key("state").text(to_string(task.state));
    if (task.info.executor) json.key("executor_id").text(task.info.executor->name.view());
    write_allocation(task.framework, task.role, *task.info.resources);
    const auto changes = page_.master_history.changes(task.framework.id, task.info.name);
    if (!changes.empty() && changes.front().at != Time{})
      write_time("start_time", changes.front().at, json);
    TaskRank(page_.master, page_.master_history, task.framework, task.info, task.state).write(json);
    json.close();
  }

  // Returns the tasks of the agents that the part has skipped because is_listed() is false for
  // them.
  [[nodiscard]] const std::vector<Roster::Entry>& unreachable() const { return unreachable_; }

 private:
  [[nodiscard]] const AgentRecord* next_agent() const {
    const auto& agents = page_.master.agents();
    const std::span<const Slot> all = agents.ordered();
    const auto found = std::partition_point(
        all.begin(), all.end(), [&](Slot slot) { return from_ && agents[slot].id < *from_; });
    return found == all.end() ? nullptr : &agents[*found];
  }

  // Returns the JSON of `resources`. The text is cached, because most tasks have the same resources
  // as other tasks, and producing it is slow.
  const std::string& listed(const Resources& resources) {
    const auto [found, fresh] = lists_.try_emplace(resources);
    if (fresh) found->second = api::resources_json(resources);
    return found->second;
  }

  void write_allocation(const FrameworkRecord& owner, const Text& role, const Resources& held) {
    page_.json.key("framework_id").text(known_as(owner.id, owner.info));
    page_.json.key("role").text(role.view());
    page_.json.key("resources").raw(listed(page_.state.without_details(held)));
  }

  void write_held_executor(const ExecutorRecord& executor) {
    const FrameworkRecord& owner = page_.master.frameworks()[executor.framework];
    if (!page_.view.sees(owner) || !page_.view.sees(owner, *executor.info)) return;
    JsonWriter& json = page_.json;
    json.open_object(JsonWriter::Shape::Flat);
    json.key("executor_id").text(executor.info->name.view());
    json.key("type").text(executor.info->custom ? "CUSTOM" : "DEFAULT");
    write_allocation(owner, owner.roles[executor.role], executor.info->resources);
    json.close();
  }

  void write_agent(const AgentRecord& agent) {
    JsonWriter& json = page_.json;
    json.open_object();
    write_slave_fields(page_, agent, false);
    const api::AgentDescription shown = page_.state.agent(agent.id, agent.info);
    json.key("total_resources").raw(listed(shown.total));
    json.key("allocated_resources").raw(listed(shown.allocated));
    json.key("executors").open_array();
    const auto& executors = page_.master.executor_table();
    for_each<&ExecutorRecord::of_agent>(executors, agent.executors,
                                        [&](Slot slot) { write_held_executor(executors[slot]); });
    json.close();
    json.key("tasks").open_array();
    const VisitTask write = [this](const ShownTask& task) {
      ++tasks_;
      write_held_task(task);
    };
    for (const Roster::Entry place : agent.tasks.entries()) visit_task(page_, place, write);
    json.close();
    json.close();
  }

  const Page& page_;
  // The lowest agent id that remains to be written. Unset at the beginning of the first part.
  std::optional<AgentId> from_;
  std::size_t agents_ = 0;
  std::size_t tasks_ = 0;
  std::vector<std::pair<AgentId, Ref<AgentInfo>>> recovered_;
  std::vector<Roster::Entry> unreachable_;
  std::map<Resources, std::string> lists_;
};

}  // namespace

Result<std::optional<AgentId>> first_agent_of_part(const HttpRequest& request) {
  const std::string name = request.parameter("part");
  if (name == "first") return std::nullopt;
  if (const AgentId id = api::agent_id(name); id.valid()) return id;
  return refuse("part: expected 'first', or the next_part value from a previous response");
}

void write_state_part(const Page& page) {
  const std::optional<AgentId> first = *first_agent_of_part(page.request);
  const auto part = std::make_shared<StatePart>(page, first);
  begin_list(page, "slaves");
  page.steps.add([part] { return part->write_next_agent(); });
  end(page);
  page.steps.once([part] { part->write_after_agents(); });

  const VisitTask write = [part](const ShownTask& task) { part->write_held_task(task); };
  begin_list(page, "unreachable_tasks");
  page.steps.once(
      [&page, part, write] { walk_tasks(page, part->unreachable(), write, Order::OldestFirst); });
  // Tasks that were removed with their unreachable agents belong to no agent, so the first part
  // lists them.
  if (!first) {
    walk_frameworks(page, [&page, write](const FrameworkRecord& framework) {
      walk_unreachable(page, framework.id, write);
    });
  }
  end(page);

  // Write the frameworks last, so that a framework that has subscribed in the meantime is listed
  // too.
  begin_list(page, "frameworks");
  walk_frameworks(page, [&page](const FrameworkRecord& framework) {
    page.json.open_object(JsonWriter::Shape::Flat);
    write_framework_info(page.state.framework(framework, framework.session.valid()), page.json);
    page.json.close();
  });
  end(page);
}

}  // namespace meseta
