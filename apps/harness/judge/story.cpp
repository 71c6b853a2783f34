#include "harness/judge/story.hpp"

#include <algorithm>

#include "text/numbers.hpp"
#include "text/screen.hpp"

namespace meseta::harness {

namespace {

constexpr std::size_t kStoryWordBytesMax = 255;
constexpr std::size_t kStoryTimeWidth = 7;

std::string with_time(std::string time, const std::string& text) {
  time.insert(0, kStoryTimeWidth - std::min(time.size(), kStoryTimeWidth), ' ');
  return time + "  " + text;
}

std::string sentence_of(const TaskNote& note) {
  const std::string state(to_string(note.state));
  switch (note.what) {
    case TaskNote::What::Notified:
      return "the framework is told " + state +
             (note.times > 1 ? ", " + std::to_string(note.times) + " times" : "");
    case TaskNote::What::UpdateLost:
      return "the update " + state + " is lost in transit";
    case TaskNote::What::Reconciled:
      return "the framework names the task in RECONCILE";
    case TaskNote::What::Killed:
      return "the framework calls KILL";
    case TaskNote::What::KillLost:
      return "the framework calls KILL, but the call never reaches the master";
    case TaskNote::What::StateChanged:
      break;
  }
  if (note.state == TaskState::Lost) return "the task ends with its agent";
  return "the task ends on its agent as " + state;
}

// Appends up to `count` of the `lines` to `story`. It takes the lines between `from` and `to` whose
// times are closest to `moment`.
void add_nearest(std::vector<StoryLine> lines, Time from, Time to, Time moment, std::size_t count,
                 std::vector<StoryLine>& story) {
  std::erase_if(lines, [&](const StoryLine& line) { return line.at < from || line.at > to; });
  std::ranges::sort(lines, {},
                    [&](const StoryLine& line) { return magnitude((line.at - moment).ns); });
  lines.resize(std::min(lines.size(), count));
  story.insert(story.end(), lines.begin(), lines.end());
}

std::vector<std::string> in_order_of_time(const Observations& observations,
                                          std::vector<StoryLine> lines) {
  std::ranges::sort(lines, {}, &StoryLine::at);
  std::vector<std::string> story;
  story.reserve(lines.size());
  for (const StoryLine& line : lines) story.push_back(story_line(observations, line));
  return story;
}

}  // namespace

std::string printable_text(std::string_view text) {
  return without_controls(text.substr(0, kStoryWordBytesMax));
}

std::string story_line(const Observations& observations, const StoryLine& line) {
  const std::int64_t tenths =
      std::max(line.at - observations.began, Duration{}) / milliseconds(100);
  return with_time(std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " s",
                   line.text);
}

std::string real_state_text(const TaskRecord& task) {
  if (task.is_alive()) return "still runs on " + printable_text(task.copies.front().host.view());
  return task.end ? "has ended" : "never started";
}

std::vector<std::string> story_of(const Observations& observations, const Text& id,
                                  const TaskRecord& task) {
  std::vector<StoryLine> lines;
  if (task.launched != Time{}) {
    lines.push_back({task.launched,
                     "the framework launches '" + printable_text(id.view()) + "'" +
                         (task.host.empty() ? "" : " on " + printable_text(task.host.view())) +
                         (task.launch_lost ? ", but the call never reaches the master" : "") +
                         (task.launch_refused ? ", but the call is answered with an error" : "")});
  }
  for (const TaskNote& note : task.notes) lines.push_back({note.at, sentence_of(note)});
  if ((task.view() != TaskRecord::View::Accurate || task.was_believed_lost) &&
      !task.receipt.due() && (!task.launch_lost || task.launch_unconnected)) {
    // Start one second early, because a fault that the launch has triggered is recorded just before
    // the launch.
    const Time from = task.launched - seconds(1);
    add_nearest(observations.faults.list(), from, kTimeMax, task.wrong_since, 2, lines);
    if (const auto own = observations.faults_by_host.find(task.host);
        own != observations.faults_by_host.end()) {
      add_nearest(own->second.list(), from, kTimeMax, task.wrong_since, 2, lines);
    }
  }
  add_nearest(observations.timeline.list(), task.launched, kTimeMax, kTimeMax, 3, lines);
  std::vector<std::string> story = in_order_of_time(observations, std::move(lines));
  story.push_back(story_end(id, task));
  return story;
}

std::string story_end(const Text& id, const TaskRecord& task) {
  return with_time(
      "now",
      "'" + printable_text(id.view()) + "' " + real_state_text(task) + "; the framework was " +
          (task.reported ? "last told " + std::string(to_string(*task.reported)) : "told nothing"));
}

std::vector<std::string> story_until(const Observations& observations, Time moment) {
  std::vector<StoryLine> of_agents;
  for (const auto& [host, own] : observations.faults_by_host) {
    for (StoryLine& line : own.list()) of_agents.push_back(std::move(line));
  }
  std::vector<StoryLine> lines;
  add_nearest(observations.faults.list(), {}, moment, moment, 3, lines);
  add_nearest(std::move(of_agents), {}, moment, moment, 2, lines);
  add_nearest(observations.timeline.list(), {}, kTimeMax, kTimeMax, 4, lines);
  if (observations.failed() && observations.last_event.at > observations.exited - seconds(2))
    lines.push_back(observations.last_event);
  if (observations.refusal.at > observations.attempted) lines.push_back(observations.refusal);
  return in_order_of_time(observations, std::move(lines));
}

}  // namespace meseta::harness
