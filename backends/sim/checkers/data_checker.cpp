#include "backends/sim/checkers/data_checker.hpp"

#include <utility>
#include <vector>

#include "model/components/simulated_team.hpp"
#include "services/offer_share.hpp"

namespace meseta {

namespace {

std::vector<std::string> marks_in(const Resources& resources) {
  std::vector<std::string> marks;
  if (resources.simple()) return marks;
  resources.for_each([&](const Resource& one) {
    const std::string_view mark = services::volume_mark(one);
    if (one.persistent_volume() && !mark.empty()) marks.emplace_back(mark);
  });
  return marks;
}

std::vector<std::string> marks_of(const TaskInfo& task) {
  if (task.executor) return marks_in(task.executor->resources);
  return task.resources ? marks_in(*task.resources) : std::vector<std::string>();
}

}  // namespace

void DataChecker::launched(const Run& run, Time now) {
  for (const std::string& mark : marks_of(run.task)) {
    Writer& writer = writers_[mark];
    writer.has_written = writer.has_written || run.starts;
    const Text other = std::exchange(writer.instance, services::instance_of(run.task.name));
    if (writer.tasks++ == 0 || other == writer.instance) continue;
    violated(now, run.agent,
             "data: " + other.str() + " and " + writer.instance.str() + " both run on the volume " +
                 mark);
  }
}

void DataChecker::gone(const Run& run, Time) {
  for (const std::string& mark : marks_of(run.task)) --writers_[mark].tasks;
}

EventFilter DataChecker::watched() const {
  return EventFilter::heard<Boot>() | EventFilter::sent<Accept, Kill>();
}

void DataChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Event& event = what.event;
  if (event.body.is<Boot>() && event.as<Boot>().role == Boot::Role::Scheduler &&
      event.as<Boot>().index == cast_.services_index()) {
    node_ = what.target;
    check_receipts(now);
  }
  if (what.target != node_) return;
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send) continue;
    if (want.body.is<Accept>()) {
      for (const Operation& one : want.body.as<Accept>().operations) check_operation(one, now);
    }
    if (!want.body.is<Kill>()) continue;
    const Text& task = want.body.as<Kill>().task;
    if (!SimulatedTeam::of(cast_)->protects(services::instance_of(task))) continue;
    violated(now, node_,
             "data: the unknown task " + task.str() + " was killed although nobody requested it");
  }
}

void DataChecker::check_receipts(Time now) const {
  const auto& receipts = SimulatedTeam::of(cast_)->receipts();
  std::map<std::string, SimulatedTeam::Receipt> found;
  for (const services::Service& service : cast_.services()->services) {
    if (!service.removed) found[service.name] = SimulatedTeam::Receipt::of(service);
  }
  if (found != receipts)
    violated(now, node_, "data: the state lacks a change that was acknowledged");
}

void DataChecker::check_operation(const Operation& operation, Time now) {
  if (const auto* const launch = std::get_if<Operation::Launch>(&operation.content)) {
    for (const Ref<TaskInfo>& task : launch->tasks) {
      // A task without a role was launched by a fault, not by the services policy.
      if (!task->role.empty()) check_succession(*task->resources, now);
    }
  }
  if (const auto* const group = std::get_if<Operation::LaunchGroup>(&operation.content)) {
    check_succession(group->executor->resources, now);
  }
  const auto* const destroy = std::get_if<Operation::Destroy>(&operation.content);
  if (destroy == nullptr) return;
  for (const std::string& mark : marks_in(destroy->volumes)) {
    if (SimulatedTeam::of(cast_)->has_deleted(mark)) continue;
    if (!writers_.contains(mark) && mark.find(services::kCopyMark) != std::string::npos) continue;
    if (const auto writer = writers_.find(mark);
        writer != writers_.end() && !writer->second.has_written) {
      const auto latest = latest_.find(mark.substr(0, mark.find('/')));
      if (latest != latest_.end() && latest->second == mark) latest_.erase(latest);
      continue;
    }
    violated(now, node_,
             "data: the volume " + mark + " was destroyed although nobody requested it");
  }
}

void DataChecker::check_succession(const Resources& resources, Time now) {
  if (moves_) return;
  const SimulatedTeam& team = *SimulatedTeam::of(cast_);
  for (const std::string& mark : marks_in(resources)) {
    const std::string before = std::exchange(latest_[mark.substr(0, mark.find('/'))], mark);
    if (before.empty() || before == mark || team.has_deleted(before) || team.has_lost(before))
      continue;
    violated(now, node_,
             "data: an instance gets the volume " + mark + ", but its data is in " + before);
  }
}

}  // namespace meseta
