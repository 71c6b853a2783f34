// This file builds the services and jobs of a scenario, and the `changes` that a simulation applies
// to them.
#include "model/reader/build_services.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"
#include "model/reader/build_project.hpp"
#include "model/reader/build_service_container.hpp"
#include "model/reader/build_service_network.hpp"
#include "model/reader/build_service_parts.hpp"
#include "model/reader/services_file.hpp"
#include "model/reader/zone_rule.hpp"
#include "model/scenario/forms.hpp"
#include "services/data/shared_data.hpp"
#include "services/dependency_graph.hpp"
#include "services/rollout.hpp"
#include "services/schedule.hpp"
#include "services/state.hpp"
#include "text/known_names.hpp"

namespace meseta {

namespace {

using Definition = scenario::ServiceOrJob;
using Definitions = std::map<std::string, const Definition*>;

std::vector<std::string> defined_names(const Definitions& definitions) {
  std::vector<std::string> names;
  for (const auto& [name, definition] : definitions) names.push_back(name);
  return names;
}

// Reads the `sensitive` key. An unknown name is an error, because a mistyped name would leave a
// password unencrypted.
void build_sensitive(const Definition& from, const Building& building, services::TaskSpec& task) {
  std::set<std::string> known{services::SensitiveParts::kCommands};
  for (const services::NamedText& variable : task.environment) known.insert(variable.name);
  for (int i = 0; i < from.sensitive_size(); ++i) {
    task.sensitive.add(from.sensitive(i));
    if (known.contains(from.sensitive(i))) continue;
    building.findings.refuse(
        building.places.of_item(from, "sensitive", i),
        "sensitive has " + quote_input(from.sensitive(i)) +
            "; expected the name of a variable in environment, or the word 'command'");
  }
}

void refuse_inapplicable_keys(const Definition& from, bool job, const Building& building) {
  const std::vector<const char*> of_services{"data",     "ports",   "health",  "update", "spread",
                                             "at_least", "publish", "aliases", "allow",  "restart"};
  const std::vector<const char*> of_jobs{"schedule", "retries", "timeout", "at_once", "time_zone"};
  for (const char* const key : job ? of_services : of_jobs) {
    if (!building.places.given(from, key)) continue;
    if (key == std::string_view("data") && !from.data().of().empty()) continue;
    building.refuse(from, key,
                    std::string("a ") + (job ? "job" : "service") + " cannot have the key '" + key +
                        "'; expected this key only in " + (job ? "services" : "jobs"));
  }
}

// Replaces some crontab forms by their equivalents: `@midnight`, `@annually`, `*/60` for minutes
// and `*/24` for hours. The replacement happens here because a scheduler of an earlier release
// would never run a job whose schedule has such a form.
std::string normalize_schedule(std::string text) {
  if (text == "@midnight") return "@daily";
  if (text == "@annually") return "@yearly";
  std::size_t begin = 0;
  for (const std::string_view whole : {"*/60", "*/24"}) {
    begin = text.find_first_not_of(" \t", begin);
    const std::size_t end = text.find_first_of(" \t", begin);
    if (end == std::string::npos) break;
    if (text.substr(begin, end - begin) == whole) text.replace(begin, whole.size(), "0");
    begin = text.find_first_of(" \t", begin);
  }
  return text;
}

services::Terms build_service_settings(const Definition& from, bool job, const Building& building) {
  services::Terms settings{.job = job,
                           .instances = from.instances(),
                           .depends_on = {from.depends_on().begin(), from.depends_on().end()},
                           .backoff = nanoseconds(from.backoff()),
                           .backoff_max = nanoseconds(from.backoff_max()),
                           .schedule = normalize_schedule(from.schedule()),
                           .retries = from.retries(),
                           .everywhere = building.places.given(from, "instances: all"),
                           .at_once = from.at_once(),
                           .time_zone = from.time_zone(),
                           .at_least = from.at_least(),
                           .may_finish = from.restart() == Definition::ON_FAILURE,
                           .only_started = sorted_names(from.only_started()),
                           .warnings = {from.warnings().begin(), from.warnings().end()}};
  for (const std::string& name : settings.only_started) {
    if (std::ranges::count(settings.depends_on, name) > 0) continue;
    building.refuse(
        from, "only_started",
        quote_input(name) +
            " is not in depends_on; expected every name in only_started to be in depends_on too");
  }
  if (!settings.time_zone.empty()) {
    const auto rule = zone_rule_of(settings.time_zone);
    settings.zone_rule = rule.value_or("");
    if (!rule) {
      building.refuse(
          from, "time_zone",
          "time_zone is " + quote_input(settings.time_zone) + ": " + rule.error().message);
    }
  }
  if (!building.places.given(from, "backoff_max")) {
    settings.backoff_max = std::max(settings.backoff_max, settings.backoff);
  } else if (settings.backoff_max < settings.backoff) {
    building.refuse(from, "backoff_max",
                    "backoff_max is less than backoff; expected at least the value of backoff");
  }
  if (from.has_update()) {
    const scenario::Update& update = from.update();
    settings.update = {.at_once = update.at_once(),
                       .unavailable = update.unavailable(),
                       .failures_max = update.failures(),
                       .rolls_back = update.on_failure() == scenario::Update::ROLLBACK,
                       .healthy_for = nanoseconds(update.healthy_for()),
                       .drain = nanoseconds(update.drain()),
                       .timeout = nanoseconds(update.timeout()),
                       .canary = update.canary(),
                       .order = static_cast<services::UpdateTerms::Order>(update.order())};
  }
  if (const auto valid = services::Schedule::parse(settings.schedule);
      !settings.schedule.empty() && !valid) {
    building.refuse(from, "schedule",
                    "schedule is " + quote_input(from.schedule()) + ": " + valid.error().message);
  }
  return settings;
}

void check_availability(const Definition& from, const services::ServiceSpec& spec,
                        const Building& building) {
  if (spec.terms.update.order == services::UpdateTerms::Order::StartFirst &&
      (!spec.task.data.empty() || spec.terms.everywhere)) {
    return building.refuse(from.update(), "order",
                           std::string("order is start_first, but ") +
                               (spec.terms.everywhere ? "an agent" : "a volume") +
                               " can have only one instance at a time; expected stop_first");
  }
  if (spec.terms.everywhere && !from.data().of().empty())
    return building.refuse(
        from, "instances",
        "instances is all, but a service with data.of runs on a single agent; expected a number");
  const auto possible = services::check_updates_can_end(
      {.name = spec.name, .terms = spec.terms, .target = {.task = spec.task}});
  if (!possible) {
    building.refuse(from, spec.terms.at_least > 0 ? "at_least" : "update",
                    possible.error().message);
  }
}

// Checks that `depends_on` names valid services or jobs and has no cycle. To find where to report a
// cycle, it repeatedly removes from `left` all entries that depend on no remaining entry. The
// entries that remain are in a cycle or depend on a cycle.
void check_dependencies(Definitions left, const services::Stack& stack, const Building& building) {
  services::State state;
  for (const auto& entry : left) state.services.push_back({.name = entry.first});
  for (const services::ServiceSpec& spec : stack.services)
    state.find(spec.name)->terms = spec.terms;
  for (const auto& [name, from] : left) {
    const bool job = state.find(name)->terms.job;
    for (int i = 0; i < from->depends_on_size(); ++i) {
      const std::string& other = from->depends_on(i);
      const auto found = left.find(other);
      if (found != left.end() && (job || found->second->schedule().empty())) continue;
      return building.findings.refuse(
          building.places.of_item(*from, "depends_on", i),
          found == left.end()
              ? "the file has no service or job " + quote_input(other) +
                    known_names(other, defined_names(left), "none")
              : quote_input(other) +
                    " has a schedule; expected a service, or a job without a schedule");
    }
  }
  const auto ordered = services::check_no_cycle(state);
  if (ordered) return;
  const auto is_free = [&](const auto& entry) {
    const auto& others = entry.second->depends_on();
    return std::none_of(others.begin(), others.end(),
                        [&](const std::string& other) { return left.contains(other); });
  };
  while (std::erase_if(left, is_free) > 0) continue;
  if (!left.empty()) building.refuse(*left.begin()->second, "depends_on", ordered.error().message);
}

services::Stack build_stack(const scenario::Scenario& from, const Building& building,
                            Definitions& definitions) {
  services::Stack stack{.space = from.namespace_()};
  // The schema cannot check this, because a request may replace the namespace of the file.
  if (!stack.space.empty() && !is_dns_label(stack.space)) {
    building.refuse(from, "namespace", check_namespace(stack.space).error().message);
  }
  if (from.private_network() && stack.space.empty()) {
    building.refuse(from, "private_network",
                    "a private network belongs to a namespace; expected the key 'namespace', as in "
                    "namespace: shop");
  }
  build_project(from, building, stack);
  std::uint64_t instances = 0;
  for (const bool job : {false, true}) {
    for (const Definition& one : job ? from.jobs() : from.services()) {
      if (!definitions.emplace(one.name(), &one).second) {
        building.refuse(one, "name",
                        "two services or jobs have the name " + quote_input(one.name()) +
                            "; expected unique names");
      }
      instances += job ? 0 : one.instances();
      if (instances > services::kInstancesMax || definitions.size() > services::kServicesMax) {
        building.refuse(one, "instances",
                        "the file is too large; expected at most 1000 services and jobs, with "
                        "10000 instances in total");
      }
      refuse_inapplicable_keys(one, job, building);
      stack.services.push_back({one.name(), build_service_task(one, building),
                                build_service_settings(one, job, building),
                                !job && !building.places.given(one, "instances")});
      build_service_network(one, from.private_network(), building, stack.services.back());
      build_service_container(one, !stack.space.empty(), building, stack.services.back().task);
      build_sensitive(one, building, stack.services.back().task);
      build_compose_volumes(one, from.has_project(), building, stack.services.back());
      check_combinations(one, stack.services.back().terms, building);
      check_availability(one, stack.services.back(), building);
      if (one.has_data())
        stack.services.back().task.role = role_of_data(one, stack.space, building);
      if (building.findings.any()) return stack;
    }
  }
  if (!building.findings.any()) check_dependencies(definitions, stack, building);
  if (!building.findings.any()) check_uses(from, building);
  for (const services::ServiceSpec& spec : stack.services) {
    const std::string& owner = spec.task.container.data_owner;
    if (owner.empty() || building.findings.any()) continue;
    const auto found = std::ranges::find(stack.services, owner, &services::ServiceSpec::name);
    // The owner of the data need not be in this file. It can be a service that is already deployed.
    if (found == stack.services.end()) continue;
    if (const auto valid = services::check_sharing(spec.name, spec.task, owner, found->task);
        !valid)
      building.refuse(definitions.at(spec.name)->data(), "of", valid.error().message);
  }
  if (building.places.given(from, "listings")) stack.listings.emplace();
  for (const scenario::Listing& listing : from.listings()) {
    stack.listings->push_back({.file = {.name = listing.file(), .source = listing.template_()},
                               .reload = listing.reload()});
  }
  return stack;
}

services::Change build_change(const scenario::Change& from, const Definitions& definitions,
                              const Building& building) {
  using Kind = services::Change::Kind;
  const std::map<int, Kind> kinds{{scenario::Change::UPDATE, Kind::Restart},
                                  {scenario::Change::SCALE, Kind::Scale},
                                  {scenario::Change::ROLLBACK, Kind::Rollback},
                                  {scenario::Change::DOWN, Kind::Down},
                                  {scenario::Change::PROMOTE, Kind::Promote},
                                  {scenario::Change::DELETE_DATA, Kind::DeleteData},
                                  {scenario::Change::MOVE_DATA, Kind::MoveData}};
  services::Change change{.kind = kinds.at(from.kind()),
                          .subjects = {{.name = from.service(), .instances = from.instances()}},
                          .at = nanoseconds(from.at())};
  if (!definitions.contains(from.service())) {
    building.refuse(from, "service",
                    "the file has no service or job " + quote_input(from.service()) +
                        known_names(from.service(), defined_names(definitions), "none"));
  }
  if (from.has_instances() != (change.kind == Kind::Scale)) {
    building.refuse(from, "instances",
                    "expected the key 'instances' if and only if the kind is scale");
  }
  if (from.has_simulate() && change.kind != Kind::Restart) {
    building.refuse(from, "simulate", "expected the key 'simulate' only if the kind is update");
  }
  if (from.has_version() && change.kind != Kind::Rollback) {
    building.refuse(from, "version", "expected the key 'version' only if the kind is rollback");
  }
  const bool of_data = change.kind == Kind::DeleteData || change.kind == Kind::MoveData;
  if (from.has_index() && !of_data) {
    building.refuse(from, "index",
                    "expected the key 'index' only if the kind is delete_data or move_data");
  }
  if (!from.to().empty() && change.kind != Kind::MoveData) {
    building.refuse(from, "to", "expected the key 'to' only if the kind is move_data");
  }
  if (building.findings.any()) return change;
  const Definition& service = *definitions.at(from.service());
  const std::string name = quote_input(from.service());
  if (change.kind == Kind::Promote && service.update().canary() == 0) {
    building.refuse(from, "kind", name + " has no canary to promote; expected update.canary");
  }
  if (of_data && (!service.has_data() || !service.data().of().empty())) {
    building.refuse(from, "kind",
                    name + " has nothing to " + (change.transfers() ? "move" : "delete") +
                        "; expected a service with data");
  }
  if (change.transfers() && !from.has_index() && service.instances() > 1) {
    building.refuse(from, "kind", name + " has several volumes; expected an index");
  }
  services::Change::Subject& subject = change.subjects.front();
  subject.version = from.version();
  subject.to = from.to();
  if (from.has_index()) subject.index = from.index();
  if (from.has_simulate()) subject.simulated = build_behavior(from.simulate(), service, building);
  return change;
}

// Appends the scenario's `changes` to `changes` in order of time, and validates each change by
// applying it to a trial state. Rollbacks, promotions, and the deletion or transfer of data are not
// tried, because whether they are possible depends on the run.
void add_changes(const scenario::Scenario& from, const Definitions& definitions,
                 const Building& building, std::vector<services::Change>& changes) {
  std::vector<const scenario::Change*> ordered;
  for (const scenario::Change& change : from.changes()) ordered.push_back(&change);
  std::stable_sort(ordered.begin(), ordered.end(),
                   [](const auto* a, const auto* b) { return a->at() < b->at(); });
  services::State state;
  static_cast<void>(services::make_change(changes.front(), state));
  for (const scenario::Change* const change : ordered) {
    changes.push_back(build_change(*change, definitions, building));
    if (changes.back().transfers() && changes.front().stack.space.empty())
      return building.refuse(
          *change, "kind",
          "data can be moved only in a namespace; expected `namespace` in the file");
    if (changes.back().transfers() || change->kind() == scenario::Change::ROLLBACK ||
        change->kind() == scenario::Change::PROMOTE ||
        change->kind() == scenario::Change::DELETE_DATA) {
      continue;
    }
    const auto applied = services::make_change(changes.back(), state);
    if (!applied) return building.refuse(*change, {}, applied.error().message);
  }
}

void add_default_ports(std::vector<AgentClass>& cluster) {
  for (AgentClass& agents : cluster) {
    const auto resources = parse_resources(agents.resources);
    if (!resources || !resources->ports().empty() || agents.resources.starts_with('[')) continue;
    agents.resources += ";ports:[31000-32000]";
  }
}

// Gives enough disk space for the data of all services to the agents of the default cluster, and to
// agents whose resources do not mention `disk`.
void add_disk_for_data(const scenario::Scenario& from, const Building& building,
                       std::vector<AgentClass>& cluster) {
  constexpr std::uint64_t kUsualDisk = 1U << 20U;
  std::uint64_t needed = 0;
  for (const Definition& one : from.services()) {
    needed += std::uint64_t{one.data().size()} * std::max(one.instances(), 1U);
  }
  if (needed == 0) return;
  const std::string disk =
      ";disk:" + std::to_string(std::min(kUsualDisk + needed, 1000 * kUsualDisk));
  for (const scenario::AgentClass& given : from.cluster()) {
    const bool is_default = building.places.of(given, "resources") == TextPlace();
    const std::string& text = given.resources();
    if (text.starts_with('[') || (!is_default && text.find("disk") != std::string::npos)) continue;
    for (AgentClass& agents : cluster) {
      if (agents.name == given.name()) agents.resources = text.substr(0, text.find(";disk")) + disk;
    }
  }
}

}  // namespace

services::Stack build_stack(const scenario::Scenario& from, const Building& building) {
  Definitions definitions;
  return build_stack(from, building, definitions);
}

std::optional<FrameworkSpec> build_services(const scenario::Scenario& from,
                                            const Building& building, Scenario& within) {
  if (from.services().empty() && from.jobs().empty()) {
    if (from.changes().empty() && from.listings().empty() && from.namespace_().empty())
      return std::nullopt;
    building.refuse(from, from.changes().empty() ? "listings" : "changes",
                    "the file has neither services nor jobs; expected at least one of them");
    return std::nullopt;
  }
  FrameworkSpec spec{
      .name = from.namespace_().empty() ? services::kFrameworkName : from.namespace_(),
      .failover_timeout = services::kFailoverTimeout,
      .checkpoint = true,
      .policy = FrameworkSpec::kServices};
  spec.capabilities.revocable_resources = spec.capabilities.shared_resources = false;
  Definitions definitions;
  spec.changes = {{.stack = build_stack(from, building, definitions)}};
  if (!building.findings.any()) add_changes(from, definitions, building, spec.changes);
  spec.role = spec.changes.front().stack.services.front().task.role;
  for (const FrameworkSpec& other : within.frameworks) {
    if (other.name != spec.name) continue;
    building.refuse(from, "frameworks",
                    "the name " + quote_input(spec.name) +
                        " is already used by the framework that runs the services and jobs; "
                        "expected another name");
  }
  warn_of_absent_services(from, building);
  add_disk_for_data(from, building, within.cluster);
  add_default_ports(within.cluster);
  return spec;
}

}  // namespace meseta
