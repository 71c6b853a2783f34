#include "model/results/summary_json.hpp"

#include <algorithm>

#include "model/results/account_text.hpp"
#include "model/results/fields.hpp"
#include "model/results/loss_text.hpp"
#include "model/results/money_figures.hpp"
#include "text/json_writer.hpp"

namespace meseta {

namespace {

class JsonFields {
 public:
  explicit JsonFields(JsonWriter& json) : json_(json) {}

  void open(const std::string& name, const char* unit) {
    json_.key(suffixed(name, unit)).open_object(JsonWriter::Shape::Flat);
  }
  void close() { json_.close(); }
  void text(const char* name, const std::string& value) { json_.key(name).text(value); }
  void number(const char* name, std::uint64_t value) { json_.key(name).number(value); }
  void measure(const std::string& name, const Measure& measure, const char* unit) {
    json_.key(suffixed(name, unit));
    value(measure);
  }

  void value(const Measure& measure) {
    if (!measure.present) return json_.null();
    json_.fixed(measure.value, measure.decimals());
  }

 private:
  static std::string suffixed(const std::string& name, std::string_view unit) {
    return unit.empty() ? name : name + "_" + std::string(unit);
  }

  JsonWriter& json_;
};

void write_frameworks(const Summary& summary, JsonWriter& json) {
  json.key("frameworks_detail").open_array();
  for (const FrameworkSummary& framework : summary.frameworks_detail) {
    json.open_object(JsonWriter::Shape::Flat);
    JsonFields fields(json);
    visit_framework(framework, fields);
    json.close();
  }
  json.close();
}

void write_services(const Summary& summary, JsonWriter& json) {
  if (summary.services.empty()) return;
  json.key("services").open_array();
  for (const ServiceSummary& service : summary.services) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("name").text(service.name);
    json.key("state").text(service.state);
    json.key("version").number(service.version);
    json.key("detail").text(service.detail);
    json.key("wanted").number(service.wanted);
    json.key("running").number(service.running);
    json.key("fewest").number(service.fewest);
    json.key("most").number(service.most);
    json.key("missing_instance_seconds").fixed(service.outage.seconds_milli, 3);
    json.key("recovery_ms").fixed(service.outage.recovery.ns, 6);
    json.key("availability");
    JsonFields(json).value(service.outage.availability());
    json.close();
  }
  json.close();
}

void write_wait(const WaitReport& wait, JsonWriter& json) {
  json.open_object(JsonWriter::Shape::Flat);
  json.key("framework").text(wait.framework);
  json.key("task").text(wait.task);
  json.key("waited_ms").fixed(wait.waited.ns, 6);
  json.key("placed").boolean(!wait.pending);
  json.key("reason").text(wait.reason);
  json.key("agents").open_object();
  for (const ClassReasons& agents : wait.classes) {
    json.key(agents.agent_class).open_object();
    for (const auto& [reason, count] : agents.counts) json.key(reason).number(count);
    json.close();
  }
  json.close();
  json.close();
}

void write_wait_group(const WaitGroup& group, JsonWriter& json) {
  json.open_object(JsonWriter::Shape::Flat);
  json.key("reason").text(group.reason);
  json.key("tasks").number(group.tasks);
  json.key("never_placed").number(group.unplaced);
  json.key("mean_ms").fixed(group.mean.ns, 6);
  json.key("max_ms").fixed(group.max.ns, 6);
  json.key("example").text(group.example);
  json.close();
}

void write_waits(const Summary& summary, JsonWriter& json) {
  json.key("stuck").boolean(summary.stuck);
  json.key("waited").number(summary.waited);
  json.key("waited_for").open_array();
  for (const WaitGroup& group : summary.waited_for) write_wait_group(group, json);
  json.close();
  json.key("pending_reasons").open_array();
  const std::size_t shown = std::min(summary.waits.size(), kPendingReasonsMax);
  for (std::size_t i = 0; i < shown; ++i) write_wait(summary.waits[i], json);
  json.close();
}

void write_goals(const Summary& summary, JsonWriter& json) {
  json.key("goals").open_array();
  JsonFields fields(json);
  for (const GoalResult& goal : summary.goals) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("expr").text(goal.expr);
    json.key("value");
    fields.value(goal.value);
    json.key("met").boolean(goal.met);
    if (!goal.why_unmeasured.empty()) json.key("why").text(goal.why_unmeasured);
    json.close();
  }
  json.close();
}

void write_run_money(const Money& money, JsonWriter& json) {
  if (!money.priced) return;
  json.key("money").open_object();
  json.key("currency").text(money.currency);
  write_money(json.key("monthly"), money.monthly);
  write_money(json.key("total"), money.total);
  write_money(json.key("idle"), money.idle);
  json.key("roles").open_object();
  for (const auto& [role, total] : money.roles) write_money(json.key(role), total);
  json.close();
  json.key("unpriced_agents").number(money.unpriced_agents);
  json.key("unpriced_classes").open_array(JsonWriter::Shape::Flat);
  for (const std::string& name : money.unpriced_classes) json.text(name);
  json.close();
  json.close();
}

void write_recorded(const RecordedFigures& recorded, JsonWriter& json) {
  if (recorded.jobs == 0) return;
  JsonFields fields(json);
  json.key("recorded").open_object();
  json.key("jobs").number(recorded.jobs);
  visit_spread("waiting", recorded.waiting, fields);
  visit_spread("simulated_waiting", recorded.simulated_waiting, fields);
  visit_utilization("utilization", recorded.utilization, fields);
  visit_utilization("simulated_utilization", recorded.simulated_utilization, fields);
  fields.measure("makespan", Measure::seconds(recorded.makespan), "seconds");
  fields.measure("simulated_makespan", Measure::seconds(recorded.simulated_makespan), "seconds");
  json.close();
}

void write_critical_path(const CriticalPath& path, JsonWriter& json) {
  if (path.jobs == 0) return;
  json.key("critical_path").open_object(JsonWriter::Shape::Flat);
  json.key("jobs").number(path.jobs);
  json.key("names").open_array();
  for (const std::string& name : path.names) json.text(name);
  json.close();
  json.key("length_seconds").fixed(path.length.ns, 9);
  json.key("makespan_seconds").fixed(path.makespan.ns, 9);
  json.key("complete").boolean(path.complete);
  json.close();
}

}  // namespace

std::string summary_json(const Summary& summary) {
  std::string text;
  JsonWriter json(text);
  json.open_object();
  JsonFields fields(json);
  visit_summary(summary, fields);
  write_waits(summary, json);
  write_frameworks(summary, json);
  write_services(summary, json);
  write_run_money(summary.money, json);
  write_recorded(summary.recorded, json);
  write_replay(summary.replay, json);
  write_accounts(summary, json);
  write_critical_path(summary.critical_path, json);
  if (!summary.losses.empty()) write_losses(json, summary.losses);
  write_goals(summary, json);
  json.key("violations").open_array();
  for (const std::string& violation : summary.violations) json.text(violation);
  json.close();
  json.key("warnings").open_array();
  for (const std::string& warning : summary.warnings) json.text(warning);
  json.close();
  json.close();
  text += '\n';
  return text;
}

}  // namespace meseta
