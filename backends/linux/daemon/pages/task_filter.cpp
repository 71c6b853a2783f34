#include "backends/linux/daemon/pages/task_filter.hpp"

#include <algorithm>
#include <sstream>

#include "api/codec/ids.hpp"

namespace meseta {

namespace {

char folded_letter(char c) { return 'A' <= c && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

// Returns true if `text` contains `word`, ignoring ASCII case. `word` must be in lower case.
bool has_word(std::string_view text, std::string_view word) {
  return std::search(text.begin(), text.end(), word.begin(), word.end(),
                     [](char a, char b) { return folded_letter(a) == b; }) != text.end();
}

}  // namespace

Result<TaskFilter> TaskFilter::of(const HttpRequest& request) {
  TaskFilter filter;
  const std::string state = request.parameter("state");
  if (state == "present") filter.kind_ = Kind::Present;
  if (state == "waiting") filter.kind_ = Kind::Waiting;
  if (state == "ended") filter.kind_ = Kind::Ended;
  if (!state.empty() && filter.kind_ == Kind::Any)
    return refuse("state: expected present, waiting or ended");
  const std::string details = request.parameter("details");
  if (!details.empty() && details != "true" && details != "false")
    return refuse("details: expected true or false");
  if (const std::string id = request.parameter("slave_id"); !id.empty())
    filter.agent_ = api::agent_id(id);
  filter.service_ = request.parameter("service");
  filter.instances_ = filter.service_.substr(0, filter.service_.find('.')) + ".";
  std::string search = request.parameter("search");
  if (search.size() > kSearchMax)
    return refuse("search: expected at most " + std::to_string(kSearchMax) + " bytes");
  std::transform(search.begin(), search.end(), search.begin(), folded_letter);
  std::istringstream words(search);
  for (std::string word; words >> word;) filter.words_.push_back(word);
  return filter;
}

bool TaskFilter::has_state(TaskState state, bool waiting) const {
  if (kind_ == Kind::Waiting) return waiting;
  return kind_ == Kind::Any || is_terminal(state) == (kind_ == Kind::Ended);
}

bool TaskFilter::has_names(const Page& page, const FrameworkRecord& owner, const TaskInfo& task,
                           TaskState state) const {
  if (!reads_names()) return true;
  const api::TaskNames names = api::task_names(task);
  if (!service_.empty() && !task.name.view().starts_with(instances_) && names.name != service_ &&
      names.discovery != service_) {
    return false;
  }
  const Slot agent = words_.empty() ? kNoSlot : page.master.agents().find(task.agent);
  return std::ranges::all_of(words_, [&](const std::string& word) {
    return has_word(task.name.view(), word) || has_word(names.name, word) ||
           has_word(std::string_view(to_string(state)).substr(sizeof("TASK")), word) ||
           (owner.info && has_word(owner.info->name.view(), word)) ||
           (agent != kNoSlot && has_word(page.master.agents()[agent].info->hostname.view(), word));
  });
}

bool TaskFilter::matches(const Page& page, const TaskRecord& task) const {
  return has_state(task.state, kind_ == Kind::Waiting && task_waits(page, task)) &&
         (!agent_ || page.master.agents()[task.agent].id == *agent_) &&
         has_names(page, page.master.frameworks()[task.framework], *task.info, task.state);
}

bool TaskFilter::matches(const Page& page, const ShownTask& task) const {
  if (task.history != nullptr) return matches(page, page.master.task_table()[task.place.slot]);
  return has_state(task.state, !is_terminal(task.state)) &&
         (!agent_ || task.info.agent == *agent_) &&
         has_names(page, task.framework, task.info, task.state);
}

bool task_waits(const Page& page, const TaskRecord& task) {
  if (task.state != TaskState::Running) return !is_terminal(task.state);
  return task.kill_wanted &&
         page.master_history.preemption(page.master.frameworks()[task.framework].id, task.name,
                                        task.state);
}

}  // namespace meseta
