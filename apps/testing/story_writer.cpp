#include "testing/story_writer.hpp"

#include <algorithm>
#include <utility>

#include "engine/event/calls.hpp"
#include "model/scenario/fault_kinds.hpp"

namespace meseta::test {

namespace {

std::string target_of(const Fault& fault) {
  if (!fault.master.empty()) return "master " + fault.master;
  if (!fault.framework.empty()) return "the framework";
  return fault.agents == "agent" ? "all agents" : fault.agents;
}

}  // namespace

void StoryWriter::add(std::string text, const Text& task) {
  if (entries_.size() == kEntriesMax) return;
  entries_.push_back({world_->now() - world_->start(), task.str(), std::move(text)});
}

void StoryWriter::add_update(const StatusUpdate& status) {
  if (entries_.size() == kEntriesMax) return;
  const auto [last, is_first] = last_states_.try_emplace(status.task, status.state);
  if (!is_first && std::exchange(last->second, status.state) == status.state) return;
  std::string text = "the policy is told that " + status.task.str() + " is ";
  text += to_string(status.state);
  if (status.reason != StatusReason::None) {
    text.append(" (").append(to_string(status.reason)).append(")");
  }
  add(std::move(text), status.task);
}

std::string StoryWriter::agent_of(const Run& run) const {
  const ScenarioComponents& cast = world_->cast();
  return cast.agent(run.place.value - cast.count(Boot::Role::Master))->hostname.str();
}

void StoryWriter::launched(const Run& run, Time /*now*/) {
  any_task_started_ = any_task_started_ || run.starts;
  add(agent_of(run) + (run.starts ? " starts " : " cannot start ") + run.task.name.str(),
      run.task.name);
}

void StoryWriter::gone(const Run& run, Time /*now*/) {
  add(run.task.name.str() + " ends on " + agent_of(run), run.task.name);
}

EventFilter StoryWriter::watched() const { return EventFilter::sent<Kill, Accept, Teardown>(); }

void StoryWriter::handled(const Handled& /*what*/, std::span<const Want> wants, Time /*now*/) {
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send) continue;
    if (want.body.is<Kill>()) {
      const Text& task = want.body.as<Kill>().task;
      add("the framework asks to kill " + task.str(), task);
    }
    if (want.body.is<Teardown>()) {
      has_torn_down_ = true;
      add("the framework asks to be torn down");
    }
    if (!want.body.is<Accept>()) continue;
    for_each_task(want.body.as<Accept>().operations, [&](const Ref<TaskInfo>& task) {
      if (!task) return;
      last_states_.erase(task->name);
      add("the framework asks to launch " + task->name.str(), task->name);
    });
  }
}

std::vector<StoryEntry> StoryWriter::story_with(const std::vector<Fault>& faults) const {
  std::vector<StoryEntry> story;
  for (const Fault& fault : faults) {
    const std::string name = "fault: " + std::string(fault_kind(fault.kind).name);
    story.push_back({.at = fault.at, .text = name + " hits " + target_of(fault)});
    if (!fault.heal) continue;
    story.push_back(
        {.at = fault.at + *fault.heal, .text = name + " of " + target_of(fault) + " heals"});
  }
  story.insert(story.end(), entries_.begin(), entries_.end());
  std::ranges::stable_sort(story, {}, &StoryEntry::at);
  if (story.size() > kEntriesMax) story.resize(kEntriesMax);
  return story;
}

}  // namespace meseta::test
