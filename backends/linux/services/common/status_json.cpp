#include "backends/linux/services/common/status_json.hpp"

#include <algorithm>

#include "services/report/released_texts.hpp"
#include "text/utc_time.hpp"

namespace meseta {

namespace {

constexpr auto kOneLine = JsonWriter::Shape::Flat;

void write_ports_of(const std::vector<services::Port>& ports, JsonWriter& json) {
  json.key("ports").open_array();
  for (const services::Port& port : ports) json.number(port.host);
  json.close();
  json.key("port_details").open_array();
  for (const services::Port& port : ports) {
    json.open_object();
    json.key("name").text(port.name);
    json.key("inner").number(port.inner);
    json.key("udp").boolean(port.udp);
    json.close();
  }
  json.close();
}

void write_members(const services::InstanceStatus& instance, JsonWriter& json) {
  json.key("task").text(instance.task);
  json.key("state").text(instance.state);
  json.key("version").number(instance.version);
  json.key("hostname").text(instance.hostname);
  json.key("address").text(instance.address);
  write_ports_of(instance.ports, json);
  if (instance.index) json.key("index").number(*instance.index);
  write_texts(instance.companions, json.key("companions"));
  if (instance.stop_blocked) json.key("stays").boolean(true);
}

void write_members(const services::Address& instance, JsonWriter& json) {
  json.key("task").text(instance.task);
  json.key("version").number(instance.version);
  json.key("index").number(instance.index);
  json.key("hostname").text(instance.hostname);
  json.key("address").text(instance.address);
  write_ports_of(instance.ports, json);
  if (instance.unconfirmed) json.key("unconfirmed").boolean(true);
}

void write_members(const services::VolumeStatus& volume, JsonWriter& json) {
  json.key("index").number(volume.index);
  json.key("id").text(volume.id);
  json.key("state").text(volume.state);
  json.key("hostname").text(volume.hostname);
  json.key("megabytes").number(volume.megabytes);
}

void write_members(const services::FolderStatus& folder, JsonWriter& json) {
  json.key("name").text(folder.name);
  json.key("source").text(folder.source);
  json.key("path").text(folder.path);
}

void write_members(const services::VersionStatus& version, JsonWriter& json) {
  json.key("version").number(version.version);
  json.key("outcome").text(version.outcome);
  json.key("author").text(version.author);
  if (version.at != Time{}) json.key("at").text(utc_text(version.at.ns));
  json.key("image").text(version.image);
  write_texts(version.changes, json.key("changes"));
}

void write_members(const services::JobRun& run, JsonWriter& json) {
  if (run.missed()) {
    json.key("first").text(utc_text(run.began.ns));
    json.key("last").text(utc_text(run.ended.ns));
    json.key("times").number(run.instances);
    return json.key("reason").text(run.failure);
  }
  json.key("number").number(run.number);
  json.key("version").number(run.version);
  json.key("began").text(utc_text(run.began.ns));
  if (run.ended != kTimeMax) json.key("ended").text(utc_text(run.ended.ns));
  json.key("instances").number(run.instances);
  json.key("finished").number(run.finished);
  json.key("failure").text(run.failure);
}

void write_members(const services::InstanceEnd& end, JsonWriter& json) {
  json.key("task").text(end.task);
  json.key("first").number(end.first);
  json.key("at").text(utc_text(end.at.ns));
  json.key("hostname").text(end.hostname);
  json.key("cause").text(end.cause);
  json.key("failed").boolean(end.failed);
  if (end.run != 0) json.key("run").number(end.run);
  json.key("index").number(end.index);
}

void write_members(const services::ServiceEvent& event, JsonWriter& json) {
  json.key("kind").text(event.kind);
  json.key("text").text(event.text);
  json.key("author").text(event.author);
  json.key("first").text(utc_text(event.first.ns));
  json.key("at").text(utc_text(event.at.ns));
  json.key("times").number(event.times);
}

void write_members(const services::LaunchSpan& span, JsonWriter& json) {
  json.key("run").number(span.run);
  json.key("index").number(span.index);
  json.key("launch").number(span.launch);
  json.key("count").number(span.count);
}

void write_members(const services::ConditionStatus& condition, JsonWriter& json) {
  write_condition(condition, json);
}

void write_members(const services::PublishedPort& port, JsonWriter& json) {
  json.key("port").number(port.port);
  json.key("to").number(port.to);
  json.key("udp").boolean(port.udp);
  json.key("loopback").boolean(port.loopback);
}

void write_members(const services::ChangeEffect& effect, JsonWriter& json) {
  json.key("service").text(effect.service);
  json.key("version").number(effect.version);
  json.key("instances").number(effect.instances);
  json.key("keeps_transfers").boolean(effect.keeps_transfers);
}

void write_instances(const services::ServiceStatus& status, JsonWriter& json) {
  json.open_array();
  for (const services::InstanceStatus& one : status.instances) {
    json.open_object(kOneLine);
    write_members(one, json);
    const auto* const count = status.journal.count_of(services::launch_number_of(Text(one.task)));
    json.key("restarts").number(count == nullptr ? 0 : count->restarts);
    if (count != nullptr) {
      json.key("first").number(count->first);
      json.key("last_end").text(status.journal.last_end(count->first, {utc_now()}));
    }
    json.close();
  }
  json.close();
}

template <class Item>
void write_objects(const std::vector<Item>& items, JsonWriter& json) {
  json.open_array();
  for (const Item& item : items) {
    json.open_object(kOneLine);
    write_members(item, json);
    json.close();
  }
  json.close();
}

std::uint32_t count_at(Json object, std::string_view key) {
  return static_cast<std::uint32_t>(integer_in(object, key).value_or(0));
}

Time time_at(Json object, std::string_view key, Time missing) {
  return {parse_utc(text_in(object, key)).value_or(missing.ns)};
}

std::vector<services::Port> ports_at(Json instance) {
  std::vector<services::Port> ports;
  const std::vector<Json> details = list_in(instance, "port_details");
  for (const Json number : list_in(instance, "ports")) {
    const Json detail = ports.size() < details.size() ? details[ports.size()] : number;
    ports.push_back({.inner = count_at(detail, "inner"),
                     .host = count_at(number, ""),
                     .name = text_in(detail, "name"),
                     .udp = is_set(detail, "udp")});
  }
  return ports;
}

services::InstanceStatus instance_from(Json one) {
  return {.task = text_in(one, "task"),
          .state = text_in(one, "state"),
          .version = count_at(one, "version"),
          .hostname = text_in(one, "hostname"),
          .address = text_in(one, "address"),
          .ports = ports_at(one),
          .index = json_at(one, "index") ? std::optional(count_at(one, "index")) : std::nullopt,
          .companions = texts_in(one, "companions"),
          .stop_blocked = is_set(one, "stays")};
}

services::Journal journal_from(Json service) {
  const auto number_at = [](Json object, std::string_view key) {
    return static_cast<std::uint64_t>(integer_in(object, key).value_or(0));
  };
  services::Journal journal{.restarts = number_at(service, "restarts"),
                            .memory_kills = number_at(service, "memory_kills"),
                            .succeeded = time_at(service, "succeeded", {})};
  for (const Json one : list_in(service, "ends")) {
    journal.ends.push_back({text_in(one, "task"), number_at(one, "first"), time_at(one, "at", {}),
                            text_in(one, "hostname"), text_in(one, "cause"), is_set(one, "failed"),
                            count_at(one, "run"), count_at(one, "index")});
  }
  for (const Json one : list_in(service, "events")) {
    journal.events.push_back({text_in(one, "kind"), text_in(one, "text"), text_in(one, "author"),
                              time_at(one, "first", {}), time_at(one, "at", {}),
                              count_at(one, "times")});
  }
  for (const Json one : list_in(service, "launches")) {
    journal.spans.push_back({count_at(one, "run"), count_at(one, "index"), number_at(one, "launch"),
                             count_at(one, "count")});
  }
  for (const Json one : list_in(service, "instances")) {
    if (count_at(one, "restarts") == 0) continue;
    journal.counts.push_back({number_at(one, "first"),
                              services::launch_number_of(Text(text_in(one, "task"))),
                              count_at(one, "index"), count_at(one, "restarts")});
  }
  return journal;
}

}  // namespace

void write_texts(const std::vector<std::string>& texts, JsonWriter& json) {
  json.open_array();
  for (const std::string& text : texts) json.text(text);
  json.close();
}

void write_status(const services::ServiceStatus& status, JsonWriter& json, bool instances) {
  json.open_object();
  json.key("name").text(status.name);
  json.key("job").boolean(status.job);
  json.key("state").text(status.state);
  json.key("version").number(status.version);
  json.key("wanted").number(status.wanted);
  json.key("healthy").number(status.healthy);
  json.key("at_least").number(status.at_least);
  json.key("detail").text(status.detail);
  write_objects(status.conditions, json.key("conditions"));
  if (!status.published.empty()) write_objects(status.published, json.key("published"));
  if (status.next_run != kTimeMax) json.key("next_run").text(utc_text(status.next_run.ns));
  json.key("waiting").number(status.waiting);
  json.key("updated").number(status.updated);
  json.key("settled").boolean(status.settled);
  json.key("failed").boolean(status.failed);
  json.key("role").text(status.role);
  json.key("resources").text(status.resources);
  write_objects(status.volumes, json.key("volumes"));
  if (!status.project.empty()) {
    json.key("project").open_object();
    json.key("name").text(status.project.name);
    json.key("from_folder").boolean(status.project.from_folder);
    json.key("names_namespace").boolean(status.project.names_namespace);
    json.key("outline").text(status.project.outline_hash);
    json.key("file").text(status.project.file);
    json.close();
  }
  if (!status.folders.empty()) write_objects(status.folders, json.key("folders"));
  json.key("restarts").number(status.journal.restarts);
  json.key("memory_kills").number(status.journal.memory_kills);
  if (status.journal.succeeded != Time{})
    json.key("succeeded").text(utc_text(status.journal.succeeded.ns));
  json.key("transfers").boolean(status.transfers);
  json.key("transfer_failure").text(status.transfer_failure);
  if (instances) {
    write_instances(status, json.key("instances"));
    write_objects(status.journal.ends, json.key("ends"));
    write_objects(status.journal.events, json.key("events"));
    write_objects(status.journal.spans, json.key("launches"));
    write_objects(status.history, json.key("history"));
    const auto first_run = std::partition_point(status.runs.begin(), status.runs.end(),
                                                [](const auto& run) { return run.missed(); });
    write_objects(std::vector(first_run, status.runs.end()), json.key("runs"));
    write_objects(std::vector(status.runs.begin(), first_run), json.key("missed"));
  }
  json.close();
}

services::ServiceStatus status_from(Json object) {
  services::ServiceStatus status{.name = text_in(object, "name"),
                                 .job = is_set(object, "job"),
                                 .state = text_in(object, "state"),
                                 .version = count_at(object, "version"),
                                 .wanted = count_at(object, "wanted"),
                                 .healthy = count_at(object, "healthy"),
                                 .detail = text_in(object, "detail"),
                                 .settled = is_set(object, "settled"),
                                 .failed = is_set(object, "failed"),
                                 .next_run = time_at(object, "next_run", kTimeMax),
                                 .waiting = count_at(object, "waiting"),
                                 .updated = count_at(object, "updated"),
                                 .role = text_in(object, "role"),
                                 .resources = text_in(object, "resources"),
                                 .at_least = count_at(object, "at_least"),
                                 .journal = journal_from(object),
                                 .transfers = is_set(object, "transfers"),
                                 .transfer_failure = text_in(object, "transfer_failure")};
  const auto conditions = json_at(object, "conditions");
  status.conditions =
      conditions ? conditions_from(*conditions) : services::conditions_in_detail(status.detail);
  for (const Json one : list_in(object, "published")) {
    status.published.push_back({static_cast<std::uint16_t>(count_at(one, "port")),
                                static_cast<std::uint16_t>(count_at(one, "to")), is_set(one, "udp"),
                                is_set(one, "loopback")});
  }
  for (const Json one : list_in(object, "instances")) {
    status.instances.push_back(instance_from(one));
  }
  for (const Json one : list_in(object, "volumes")) {
    status.volumes.push_back({count_at(one, "index"), text_in(one, "id"), text_in(one, "state"),
                              text_in(one, "hostname"), count_at(one, "megabytes")});
  }
  if (const auto project = json_at(object, "project")) {
    status.project = {text_in(*project, "name"), is_set(*project, "from_folder"),
                      is_set(*project, "names_namespace"), text_in(*project, "outline"),
                      text_in(*project, "file")};
  }
  for (const Json one : list_in(object, "folders"))
    status.folders.push_back({text_in(one, "name"), text_in(one, "source"), text_in(one, "path")});
  for (const Json one : list_in(object, "history")) {
    status.history.push_back({count_at(one, "version"), text_in(one, "outcome"),
                              text_in(one, "author"), time_at(one, "at", {}), text_in(one, "image"),
                              texts_in(one, "changes")});
  }
  for (const Json one : list_in(object, "missed")) {
    status.runs.push_back({.began = time_at(one, "first", {}),
                           .ended = time_at(one, "last", {}),
                           .instances = count_at(one, "times"),
                           .failure = text_in(one, "reason")});
  }
  for (const Json one : list_in(object, "runs")) {
    status.runs.push_back({.number = count_at(one, "number"),
                           .version = count_at(one, "version"),
                           .began = time_at(one, "began", {}),
                           .ended = time_at(one, "ended", kTimeMax),
                           .instances = count_at(one, "instances"),
                           .finished = count_at(one, "finished"),
                           .failure = text_in(one, "failure")});
  }
  return status;
}

void write_condition(const services::ConditionStatus& condition, JsonWriter& json) {
  json.key("kind").text(condition.kind);
  json.key("severity").text(condition.severity);
  json.key("subject").text(condition.subject);
  json.key("what").text(condition.what);
  json.key("remedy").text(condition.remedy);
  if (condition.since != Time{}) json.key("since").text(utc_text(condition.since.ns));
  if (condition.in_detail) json.key("in_detail").boolean(true);
}

void write_conditions(const std::vector<services::ConditionStatus>& conditions, JsonWriter& json) {
  write_objects(conditions, json);
}

services::ConditionStatus condition_from(Json object) {
  return {text_in(object, "kind"),    text_in(object, "severity"), text_in(object, "subject"),
          text_in(object, "what"),    text_in(object, "remedy"),   time_at(object, "since", {}),
          is_set(object, "in_detail")};
}

std::vector<services::ConditionStatus> conditions_from(Json list) {
  std::vector<services::ConditionStatus> all;
  for (const Json one : list_in(list, "")) all.push_back(condition_from(one));
  return all;
}

void write_effects(const std::vector<services::ChangeEffect>& effects, JsonWriter& json) {
  write_objects(effects, json);
}

std::vector<services::ChangeEffect> effects_from(Json list) {
  std::vector<services::ChangeEffect> all;
  for (const Json one : list_in(list, "")) {
    all.push_back({text_in(one, "service"), count_at(one, "version"), count_at(one, "instances"),
                   is_set(one, "keeps_transfers")});
  }
  return all;
}

void write_addresses(const std::vector<services::Address>& listed, JsonWriter& json) {
  write_objects(listed, json);
}

services::Addresses addresses_from(Json object) {
  services::Addresses addresses;
  for (const auto& [name, listed] : members_in(object, "")) {
    std::vector<services::Address>& all = addresses[name];
    for (const Json item : list_in(listed, "")) {
      const services::InstanceStatus one = instance_from(item);
      all.push_back({one.task, one.version, one.index.value_or(0), one.hostname, one.address,
                     one.ports, is_set(item, "unconfirmed")});
    }
  }
  return addresses;
}

}  // namespace meseta
