#include "backends/linux/daemon/usage/usage_lines.hpp"

#include <utility>

#include "text/json_writer.hpp"

namespace meseta {

namespace {

class UsageLine {
 public:
  explicit UsageLine(std::string_view type) {
    json_.open_object(JsonWriter::Shape::Flat);
    text("type", type);
  }

  JsonWriter& key(std::string_view name) { return json_.key(name); }
  void close() { json_.close(); }
  void text(std::string_view name, std::string_view value) {
    if (!value.empty()) key(name).text(value);
  }
  void time(std::string_view name, Time at) { key(name).fixed(at.ns / 1000, 6); }
  void amounts(std::string_view name, const UsageAmounts& all) {
    key(name).open_object();
    for (const auto& [resource, milli] : all) key(resource).fixed(milli, 3);
    close();
  }
  std::string finish() {
    close();
    return std::move(text_) + '\n';
  }

 private:
  std::string text_;
  JsonWriter json_{text_};
};

void describe_for_usage(const UsageTask& task, UsageLine& line) {
  line.text("framework_name", task.framework_name);
  line.text("role", task.role);
  line.text("principal", task.principal);
  line.amounts("resources", task.resources);
  if (task.priority) line.key("priority").fixed(*task.priority, 0);
  if (task.wanted_since) line.time("wanted", *task.wanted_since);
  line.time("start", task.start);
  if (task.reported_by_agent) line.key("found").boolean(true);
  if (task.executor) line.key("executor").boolean(true);
}

void describe_for_usage(const UsageAgent& agent, UsageLine& line) {
  line.text("hostname", agent.hostname);
  line.text("domain", agent.domain);
  line.amounts("resources", agent.resources);
  line.key("reserved").open_object();
  for (const auto& [role, amounts] : agent.reserved) line.amounts(role, amounts);
  line.close();
  line.key("attributes").open_object();
  for (const auto& [name, value] : agent.attributes) line.text(name, value);
  line.close();
  line.time("start", agent.start);
}

}  // namespace

std::string usage_head_line(const std::string& cluster, Time at) {
  UsageLine line(kUsageFormat);
  line.key("version").number(kUsageVersion);
  line.text("cluster", cluster);
  line.time("at", at);
  return line.finish();
}

std::string usage_line(const UsageEvent& event) {
  const bool ends = event.end != Time{};
  UsageLine line(std::string(event.task ? "task" : "agent") + (ends ? "_end" : ""));
  if (event.task) {
    line.text("framework", event.task->framework);
    line.text("task", event.task->id);
  }
  line.text("agent", event.task ? event.task->agent : event.agent->id);
  if (ends) {
    line.time("at", event.end);
    line.text("state", event.state);
  } else {
    event.task ? describe_for_usage(*event.task, line) : describe_for_usage(*event.agent, line);
  }
  return line.finish();
}

std::string usage_mark_line(Time at, std::uint64_t waiting) {
  UsageLine line("mark");
  line.time("at", at);
  line.key("waiting").number(waiting);
  return line.finish();
}

std::string usage_gap_line(const UsageGap& gap) {
  constexpr std::size_t kLineBytes = 128;
  UsageLine line("gap");
  if (!gap.why.empty()) {
    line.time("from", gap.from);
    line.time("to", gap.to);
    line.key("events").number(gap.events);
    line.text("why", gap.why);
  }
  std::string text = line.finish();
  return text.insert(text.size() - 1, kLineBytes - text.size(), ' ');
}

}  // namespace meseta
