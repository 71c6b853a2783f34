#include "cli/plan/wanted_task.hpp"

#include <algorithm>
#include <charconv>
#include <set>

#include "cli/plan/question_flags.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "model/components/unwrap.hpp"
#include "model/scenario/priorities.hpp"
#include "placement/rule_text.hpp"
#include "planning/manifests/manifests.hpp"
#include "text/known_names.hpp"
#include "text/re2_matchers.hpp"

namespace meseta::cli {

namespace {

Result<Resources> read_task_resources(const std::string& text, const Scenario& scenario) {
  const std::string place = quoted_value("--task", text) + ": ";
  auto resources = parse_resources(planning::with_plain_amounts(text));
  if (!resources) return refuse(place + resources.error().message);
  std::set<std::string> known{"cpus", "disk", "gpus", "mem"};
  for (const AgentClass& agents : scenario.cluster) {
    unwrap(parse_resources(agents.resources)).for_each([&](const Resource& entry) {
      known.emplace(entry.name.view());
    });
  }
  for (const Resource& entry : resources->list()) {
    const std::string name(entry.name.view());
    if (!known.contains(name)) {
      return refuse(place + "no agent has the resource '" + name + "'" +
                    known_names(name, {known.begin(), known.end()}, "cpus"));
    }
    if (entry.reserved() || entry.revocable || entry.disk || !entry.cards.empty()) {
      return refuse(place + "expected plain amounts; a task uses the reservations of its --role");
    }
  }
  return resources;
}

// Sets the task's GPU cards from --cards and --card-milli. If --task already has an amount such as
// `gpus:2` or `gpus:0.5`, the number of cards is derived from that amount instead.
Result<void> read_task_cards(const Flags& flags, DemandShape& needs) {
  const std::int64_t gpus = needs.resources.gpus().milli;
  if (gpus > 0) {
    const std::string task = *flags.get("task");
    if (flags.has("cards") || flags.has("card-milli")) {
      return invalid_value("--task", task, "no gpus together with --cards or --card-milli");
    }
    if (gpus > 1000 && (gpus % 1000 != 0 || gpus / 1000 > Cards::kCountMax)) {
      return invalid_value("--task", task,
                           "up to 1024 whole gpus, or a fraction of one; see --cards");
    }
    needs.cards = static_cast<std::uint32_t>((gpus + 999) / 1000);
    return {};
  }
  const bool part = flags.has("card-milli");
  const auto cards = parse_number("--cards", flags.get("cards").value_or(part ? "1" : "0"),
                                  part ? 1 : 0, Cards::kCountMax);
  TRY(cards);
  const auto milli =
      parse_number("--card-milli", flags.get("card-milli").value_or("1000"), 1, Cards::kMilliMax);
  TRY(milli);
  needs.cards = static_cast<std::uint32_t>(*cards);
  needs.resources.add(Resource::of(KnownName::Gpus, {static_cast<std::int64_t>(*cards * *milli)}));
  return {};
}

Result<void> read_task_models(const Flags& flags, const Scenario& scenario,
                              planning::WantedTask& task) {
  task.models = listed_values(flags, "models");
  std::sort(task.models.begin(), task.models.end());
  if (!task.models.empty() && task.needs.cards == 0) {
    return refuse("--models: the task requests no GPU cards; add --cards, or gpus in --task");
  }
  std::set<std::string> known;
  for (const AgentClass& agents : scenario.cluster) known.insert(agents.gpu_model);
  known.erase("");
  for (const std::string& model : task.models) {
    if (known.contains(model)) continue;
    return refuse(quoted_value("--models", model) + ": no agent has cards of this model" +
                  known_names(model, {known.begin(), known.end()}, "agents with devices"));
  }
  return {};
}

Result<void> read_task_owner(const Flags& flags, const Scenario& scenario,
                             planning::WantedTask& task) {
  if (const auto name = flags.get("framework")) {
    if (flags.has("role"))
      return refuse(
          "--role: --framework already sets the role; expected only one of the two flags");
    std::vector<std::string> names;
    for (const FrameworkSpec& spec : scenario.frameworks) {
      names.push_back(spec.name);
      if (spec.name != *name) continue;
      task.framework = &spec;
      task.role = spec.role;
      return {};
    }
    return refuse(quoted_value("--framework", *name) + ": there is no such framework" +
                  known_names(*name, names, "--role"));
  }
  task.role = flags.get("role").value_or("*");
  if (const auto valid = validate_role(task.role); !valid) {
    return refuse(quoted_value("--role", task.role) + ": " + valid.error().message);
  }
  const std::vector<std::string>& roles = scenario.policy.roles;
  if (roles.empty() || task.role == kEverybody || std::ranges::count(roles, task.role) > 0)
    return {};
  return refuse(quoted_value("--role", task.role) + ": this role is not in policy.roles" +
                known_names(task.role, roles, "any"));
}

Result<void> read_task_priority(const Flags& flags, const Scenario& scenario,
                                planning::WantedTask& task) {
  const auto text = flags.get("priority");
  if (!text) return {};
  std::int64_t value = 0;
  const char* const last = text->data() + text->size();
  const auto [end, error] = std::from_chars(text->data(), last, value);
  if (error != std::errc() || end != last) return invalid_value("--priority", *text, "an integer");
  TRY(validate_priority("--priority", value));
  task.priority = static_cast<Priority>(value);
  if (!scenario.policy.preemption.enabled) {
    return refuse(
        "--priority: preemption is disabled in the scenario; enable it with --set "
        "policy.preemption=true");
  }
  const Priority highest = priorities_of_role(scenario.policy, task.role).highest;
  if (value <= highest || scenario.imported_from == "kubernetes") return {};
  return invalid_value(
      "--priority", *text,
      "at most " + std::to_string(highest) + ", the priority_max of the role '" + task.role + "'");
}

template <class Part, class Parse>
Result<void> read_rule_parts(const Flags& flags, const std::string& name, Parse parse,
                             std::vector<Part>& parts) {
  for (const std::string& text : flags.all(name)) {
    Result<Part> part = parse(text);
    if (!part) return refuse(quoted_value("--" + name, text) + ": " + part.error().message);
    parts.push_back(*std::move(part));
  }
  return {};
}

Result<placement::Rules> named_task_rules(const Flags& flags, const Scenario& scenario,
                                          const planning::WantedTask& task) {
  const std::string name =
      flags.get("rules").value_or(task.framework == nullptr ? "" : task.framework->rules);
  if (name.empty() && !flags.has("rules")) {
    if (scenario.imported_from != "kubernetes") return placement::Rules{};
    return placement::Rules{
        .labels = {{".namespace", task.role == kEverybody ? "default" : task.role}}};
  }
  std::vector<std::string> names;
  for (const placement::Rules& rules : scenario.rules) {
    if (rules.name == name && rules.every_agent)
      return invalid_value("--rules", name, "rules without every_agent");
    if (rules.name == name) return rules;
    names.push_back(rules.name);
  }
  return refuse(quoted_value("--rules", name) + ": the scenario has no rules with this name" +
                known_names(name, names, "a scenario with rules"));
}

Result<void> read_task_rules(const Flags& flags, const Scenario& scenario,
                             planning::WantedTask& task) {
  auto rules = named_task_rules(flags, scenario, task);
  TRY(rules);
  Re2Matchers matchers;
  const auto condition = [&](const std::string& text) {
    return placement::parse_condition(text, matchers);
  };
  TRY(read_rule_parts(flags, "constraint", condition, rules->constraints));
  TRY(read_rule_parts(flags, "toleration", placement::parse_toleration, rules->tolerations));
  TRY(read_rule_parts(flags, "host-port", placement::parse_host_port, rules->host_ports));
  for (const std::string& text : flags.all("label")) {
    const std::size_t equals = text.find('=');
    if (equals == 0 || equals == std::string::npos)
      return invalid_value("--label", text, "NAME=VALUE");
    const placement::Label label{text.substr(0, equals), text.substr(equals + 1)};
    std::erase_if(rules->labels,
                  [&](const placement::Label& one) { return one.name == label.name; });
    rules->labels.push_back(label);
  }
  const placement::Selector copies{{.property = ".new"}};
  for (const std::string& per : flags.all("spread")) rules->spread.push_back({copies, per});
  for (const std::string& per : flags.all("one-per")) {
    rules->spread.push_back({.tasks = copies, .per = per, .skew_max = 0, .tasks_max = 1});
  }
  if (flags.has("spread") || flags.has("one-per")) rules->labels.push_back({".new", ""});
  if (*rules != placement::Rules{}) task.rules = *std::move(rules);
  return {};
}

Flag task_rule_flag(const char* name, const char* value, const char* help) {
  return {.name = name, .value = value, .help = help, .repeatable = true, .standard = "none"};
}

}  // namespace

std::vector<Flag> wanted_task_flags() {
  return {
      {.name = "task",
       .value = "RESOURCES",
       .help = "Resources of one task, such as 'cpus:4;mem:16384' or 'cpus:500m;mem:1Gi'. The gpus "
               "amount is a whole number of cards, or a fraction of one card. Required without "
               "--file."},
      {.name = "cards",
       .value = "N",
       .help = "Number of GPU cards per task.",
       .range = "0 to 1024",
       .standard = "0, or 1 with --card-milli"},
      {.name = "card-milli",
       .value = "N",
       .help = "Share of each card that a task uses, in thousandths.",
       .range = "1 to 1000",
       .standard = "1000"},
      {.name = "models",
       .value = "A,B",
       .help = "GPU models that the task can use.",
       .repeatable = true,
       .standard = "any"},
      {.name = "role",
       .value = "ROLE",
       .help = "Role of the tasks, for quotas and reservations.",
       .standard = "*"},
      {.name = "framework",
       .value = "NAME",
       .help = "Take the role, the constraints and the capabilities of this framework.",
       .standard = "none"},
      {.name = "priority",
       .value = "N",
       .help = "Priority of the tasks, for preemption.",
       .range = "-1000000000 to 1000000000",
       .standard = "the framework's or the role's priority"},
      {.name = "rules",
       .value = "NAME",
       .help = "Use the scenario's placement rules with this name.",
       .standard = "the framework's rules"},
      task_rule_flag("constraint", "CONDITION",
                     "Condition that an agent must meet, such as 'disk == ssd'."),
      task_rule_flag("toleration", "TAINT", "Taint that the tasks tolerate, such as gpu=true."),
      task_rule_flag("host-port", "PORT", "Host port that each task needs, such as 80 or 53/udp."),
      task_rule_flag("label", "NAME=VALUE", "Task label that placement rules can select on."),
      task_rule_flag("spread", "PROPERTY",
                     "Spread the new tasks evenly over the values of this property, such as zone."),
      task_rule_flag("one-per", "PROPERTY",
                     "Allow one new task for each value of this property, such as hostname.")};
}

Result<planning::WantedTask> read_wanted_task(const Flags& flags, const Scenario& scenario) {
  const auto text = flags.get("task");
  if (!text)
    return refuse(
        "missing --task; expected resources such as --task 'cpus:4;mem:16384', or --file");
  auto resources = read_task_resources(*text, scenario);
  TRY(resources);
  planning::WantedTask task{.needs = {.resources = *std::move(resources)}};
  Result<void> read = read_task_cards(flags, task.needs);
  if (read) read = read_task_models(flags, scenario, task);
  if (read) read = read_task_owner(flags, scenario, task);
  if (read) read = read_task_priority(flags, scenario, task);
  if (read) read = read_task_rules(flags, scenario, task);
  TRY(read);
  const auto endless = [](const AgentClass& agents) { return !agents.terms.tasks_max; };
  if (task.needs.resources.empty() && std::ranges::any_of(scenario.cluster, endless))
    return invalid_value("--task", *text, "an amount above 0");
  return task;
}

}  // namespace meseta::cli
