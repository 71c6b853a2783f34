#include "backends/sim/check/subject_events.hpp"

#include <charconv>
#include <string_view>

#include "engine/event/print.hpp"

namespace meseta {

namespace {

// Returns the word that follows `before` in the text, without a trailing colon. Returns an empty
// string if `before` does not occur.
std::string word_after(std::string_view text, std::string_view before) {
  const std::size_t at = text.find(before);
  if (at == std::string_view::npos) return {};
  text.remove_prefix(at + before.size());
  std::string_view word = text.substr(0, text.find_first_of(" ,"));
  if (word.ends_with(':')) word.remove_suffix(1);
  return std::string(word);
}

void keep(std::deque<std::string>& kept, std::string line) {
  kept.push_back(std::move(line));
  if (kept.size() > SubjectEvents::kKept) kept.pop_front();
}

}  // namespace

SubjectEvents::SubjectEvents(const std::string& failure) {
  const std::string task = word_after(failure, "task ");
  if (!task.empty()) task_ = '"' + task + '"';
  framework_ = word_after(failure, "framework ");
  const std::string node = word_after(failure, "node ");
  std::uint32_t number = 0;
  const auto read = std::from_chars(node.data(), node.data() + node.size(), number);
  if (!node.empty() && read.ptr == node.data() + node.size()) node_ = NodeId{number};
}

const std::string& SubjectEvents::name_of(NodeId node) const {
  static const std::string kNone;
  return node.value < names_.size() ? names_[node.value] : kNone;
}

bool SubjectEvents::about_subject(const Handled& what, const std::string& line) const {
  if (!task_.empty()) return line.find(task_) != std::string::npos;
  const NodeId from = what.event.from;
  if (node_.valid()) return what.target == node_ || from == node_;
  if (framework_.empty()) return false;
  return name_of(what.target) == framework_ || (from.valid() && name_of(from) == framework_) ||
         line.find(framework_) != std::string::npos;
}

// Returns the line with the names of the event's nodes inserted: `node 7` becomes `node 7
// (rack-0003)`.
std::string SubjectEvents::with_node_names(const Handled& what, std::string line) const {
  std::size_t begin = 0;
  for (const NodeId node : {what.target, what.event.from}) {
    if (!node.valid()) continue;
    const std::string number = " node " + std::to_string(node.value);
    const std::size_t at = line.find(number, begin);
    if (at == std::string::npos) break;
    begin = at + number.size();
    line.insert(begin, " (" + name_of(node) + ")");
  }
  return line;
}

// Returns one line for each message about the task that an event has sent. Such a message may never
// arrive, so it is shown together with the event that caused it.
std::string SubjectEvents::describe_sends(std::span<const Want> wants) const {
  std::string all;
  for (const Want& want : wants) {
    if (task_.empty() || want.verb != Want::Verb::Send) continue;
    if (print(want.body).find(task_) == std::string::npos) continue;
    all.append("\n    sends ").append(kind_name(want.body.kind())).append(" about ").append(task_);
  }
  return all;
}

void SubjectEvents::handled(const Handled& what, std::span<const Want> wants) {
  if (what.event.body.is<Boot>()) {
    const Boot& boot = what.event.as<Boot>();
    if (what.target.value >= names_.size()) names_.resize(what.target.value + 1);
    std::string& name = names_[what.target.value];
    if (boot.role == Boot::Role::Master) name = "master " + std::to_string(boot.index);
    if (boot.role == Boot::Role::Agent) name = world_->cast().agent(boot.index)->hostname.str();
    if (boot.role == Boot::Role::Scheduler) {
      name = world_->cast().framework(boot.index)->name.str();
    }
  }
  if (failed_) return;
  // If this event caused a violation, it is the last event that is kept.
  failed_ = !world_->violations().empty();
  std::string line = print(what);
  const std::string sent = this->describe_sends(wants);
  const bool about = !sent.empty() || about_subject(what, line);
  line = with_node_names(what, std::move(line)) + sent + "\n";
  if (about) keep(kept_, line);
  keep(all_, std::move(line));
}

std::string SubjectEvents::text() const {
  std::string text;
  for (const std::string& line : kept_.empty() ? all_ : kept_) text += line;
  return text;
}

}  // namespace meseta
