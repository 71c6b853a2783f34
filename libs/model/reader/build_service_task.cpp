// This file builds the task of a service or a job: everything that describes one instance or run.
#include <algorithm>
#include <array>
#include <set>

#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"
#include "model/reader/build_service_parts.hpp"
#include "model/reader/build_services.hpp"
#include "model/reader/scalar_reader.hpp"
#include "services/agent_filter.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "text/re2_matchers.hpp"

namespace meseta {

namespace {

using services::TaskSpec;

// Returns true if the resources in `text` mention the resource `name`. This searches the text,
// because parsing it into Resources would drop an amount of 0.
bool mentions_resource(std::string text, std::string_view name) {
  const auto separates = [](char c) {
    return std::string_view(";:(\"\t\r\n").find(c) != std::string_view::npos;
  };
  std::replace_if(text.begin(), text.end(), separates, ' ');
  return (" " + text + " ").find(" " + std::string(name) + " ") != std::string::npos;
}

template <class Program>
Resources unnamed_defaults(const Program& from) {
  const auto* const field = Program::descriptor()->FindFieldByName("resources");
  const Resources all = parse_resources(rule_of(*field).preset()).value_or(Resources());
  return all.filter(
      [&](const Resource& one) { return !mentions_resource(from.resources(), one.name.view()); });
}

// Returns the resources of `from`, with defaults for those that it does not mention. The result is
// in canonical form, so that writing the same resources differently does not create a new version
// of the service.
template <class Program>
std::string build_amounts(const Program& from, const Building& building) {
  const Resources resources = parse_resources(from.resources()).value_or(Resources());
  bool plain = !resources.empty();
  resources.for_each([&](const Resource& one) {
    plain = plain && one.ordinary() && !one.disk && validate_whole_gpus(one).has_value();
    for (const auto& [written, meant] :
         {std::pair{"cpu", "cpus"}, {"gpu", "gpus"}, {"memory", "mem"}}) {
      if (one.name.view() != written) continue;
      building.refuse(from, "resources",
                      std::string("unknown resource '") + written + "'; expected '" + meant + "'");
    }
  });
  if (plain) return to_string(resources + unnamed_defaults(from));
  building.refuse(from, "resources",
                  "resources is " + quote_input(from.resources()) +
                      "; expected amounts such as cpus:0.5;mem:256, with a whole number of gpus; "
                      "for ports and roles, use the keys ports and role");
  return {};
}

bool is_variable_name(std::string_view name) {
  const auto is_odd = [](unsigned char c) { return c < ' ' || c == '=' || c == 0x7f; };
  return !name.empty() && std::none_of(name.begin(), name.end(), is_odd);
}

template <class Program>
std::vector<services::NamedText> build_environment(const Program& from, const Building& building) {
  std::vector<services::NamedText> variables;
  std::set<std::string> names;
  for (const auto* const list : {&from.environment(), &from.secrets(), &from.agent_secrets()}) {
    const bool secret = list == &from.secrets();
    const bool reference = list == &from.agent_secrets();
    for (const scenario::Variable& one : *list) {
      const std::string variable = "the variable " + quote_input(one.name());
      if (!is_variable_name(one.name())) {
        building.refuse(one, {}, variable + " has an invalid name; expected a name without '='");
      } else if (!names.insert(one.name()).second) {
        building.refuse(
            one, {},
            variable + " is set twice; expected it in either environment or secrets, not both");
      } else if (secret && one.value().empty()) {
        building.refuse(
            one, {},
            variable + " has no file; expected the path of the file that holds the secret");
      } else if (reference && one.value().empty()) {
        building.refuse(one, {},
                        variable + " names no secret; expected the name of a secret on the agents");
      }
      variables.push_back({.name = one.name(), .reference = reference});
      (secret ? variables.back().source : variables.back().text) = one.value();
    }
  }
  std::sort(variables.begin(), variables.end(),
            [](const auto& a, const auto& b) { return a.name < b.name; });
  return variables;
}

std::vector<services::NamedText> build_files(const scenario::ServiceOrJob& from,
                                             const Building& building) {
  std::vector<services::NamedText> files;
  std::set<std::string> names;
  for (const std::string& path : from.files()) {
    files.push_back({.name = path.substr(path.rfind('/') + 1), .source = path});
    if (names.insert(files.back().name).second) continue;
    building.refuse(from, "files",
                    "two files have the name " + quote_input(files.back().name) +
                        "; expected unique names, as all are put into the sandbox");
  }
  if (!files.empty() && from.command().empty() && from.arguments().empty()) {
    building.refuse(from, "files", "files is given without command; expected both");
  }
  return files;
}

std::vector<services::Port> build_ports(const scenario::ServiceOrJob& from,
                                        const Building& building) {
  std::vector<services::Port> ports;
  std::set<std::string> names;
  std::set<std::uint32_t> fixed;
  for (const scenario::Port& port : from.ports()) {
    if (!port.name().empty() && !names.insert(port.name()).second) {
      building.refuse(
          port, "name",
          "two ports have the name " + quote_input(port.name()) + "; expected unique names");
    }
    if (port.host() != 0 && !fixed.insert(port.host()).second) {
      building.refuse(port, "host",
                      "two ports have the same host port; expected different host ports");
    }
    ports.push_back({.inner = port.port(),
                     .host = port.host(),
                     .name = port.name(),
                     .udp = port.protocol() == scenario::Port::UDP});
  }
  return ports;
}

std::vector<services::Volume> build_volumes(const scenario::ServiceOrJob& from,
                                            const Building& building) {
  std::vector<services::Volume> volumes;
  for (int i = 0; i < from.volumes_size(); ++i) {
    std::string text = from.volumes(i);
    const bool read_only = text.ends_with(":ro");
    if (read_only || text.ends_with(":rw")) text.resize(text.size() - 3);
    const std::size_t colon = text.find(':');
    if (colon == 0 || colon == std::string::npos || colon != text.rfind(':') ||
        colon + 1 == text.size()) {
      building.findings.refuse(building.places.of_item(from, "volumes", i),
                               "the volume is " + quote_input(from.volumes(i)) +
                                   "; expected HOST:CONTAINER or HOST:CONTAINER:ro");
      break;
    }
    volumes.push_back({text.substr(0, colon), text.substr(colon + 1), read_only});
  }
  return volumes;
}

// Builds the health settings for `image: true` or `disable: true`. A setting that the file does not
// specify is left at 0, which means that the value from the image's HEALTHCHECK applies.
services::Health build_image_health(const scenario::ServiceOrJob& service,
                                    const Building& building) {
  using OfImage = services::Health::ImageCheck;
  const scenario::Health& from = service.health();
  if (service.image().empty())
    building.refuse(from, {}, "the service has no image with a HEALTHCHECK; expected an image");
  for (const std::string key :
       {"port", "interval", "timeout", "grace", "failures", "grace_interval"}) {
    if (!building.places.given(from, key) || (from.image() && key != "port")) continue;
    building.refuse(from, key,
                    key + " has no effect with " + (from.image() ? "image" : "disable") +
                        "; expected only one of them");
  }
  if (from.disable()) return {.image_check = OfImage::Disabled};
  const auto named = [&](const char* key, std::int64_t value) {
    return building.places.given(from, key) ? value : 0;
  };
  return {.interval = nanoseconds(named("interval", from.interval())),
          .timeout = nanoseconds(named("timeout", from.timeout())),
          .grace = nanoseconds(named("grace", from.grace())),
          .failures_max = static_cast<std::uint32_t>(named("failures", from.failures())),
          .image_check = OfImage::Used,
          .grace_interval = nanoseconds(from.grace_interval())};
}

services::Health build_health(const scenario::ServiceOrJob& service, const Building& building) {
  if (!service.has_health()) return {};
  const scenario::Health& from = service.health();
  const std::array kinds{!from.http().empty(),      from.tcp(),   !from.command().empty(),
                         !from.arguments().empty(), from.image(), from.disable()};
  if (std::ranges::count(kinds, true) != 1) {
    building.refuse(
        from, {},
        "expected exactly one of these keys in health: http, tcp, command, image, disable");
  }
  if (from.image() || from.disable()) return build_image_health(service, building);
  if (from.grace_interval() != 0)
    building.refuse(from, "grace_interval", "grace_interval is given without image; expected both");
  services::Health health{.kind = from.tcp() ? CheckKind::Tcp : CheckKind::Command,
                          .target = from.http() + from.command(),
                          .interval = nanoseconds(from.interval()),
                          .timeout = nanoseconds(from.timeout()),
                          .grace = nanoseconds(from.grace()),
                          .failures_max = from.failures(),
                          .arguments = {from.arguments().begin(), from.arguments().end()}};
  if (!from.http().empty()) health.kind = CheckKind::Http;
  if (health.kind == CheckKind::Http && !health.target.starts_with('/')) {
    building.refuse(from, "http",
                    "http is " + quote_input(health.target) + "; expected a path such as /health");
  }
  if (health.kind == CheckKind::Command) return health;
  const auto& ports = service.ports();
  const auto port = std::find_if(ports.begin(), ports.end(), [&](const scenario::Port& one) {
    return one.protocol() == scenario::Port::TCP &&
           (from.port().empty() || from.port() == one.name() ||
            from.port() == std::to_string(one.port()));
  });
  // If the service has `publish` but no `ports`, build_service_network() chooses the port to check.
  if (ports.empty() && !service.publish().empty()) return health;
  if (port == ports.end()) {
    building.refuse(from, "port",
                    "the health check's TCP port is not one of the service's ports; expected a "
                    "port listed in 'ports', as in ports: [80]");
  }
  health.port = static_cast<std::uint32_t>(port - ports.begin());
  return health;
}

std::vector<services::Constraint> build_agent_constraints(const scenario::ServiceOrJob& from,
                                                          const Building& building) {
  std::vector<services::Constraint> constraints;
  Re2Matchers matchers;
  for (int i = 0; i < from.constraints_size(); ++i) {
    const auto constraint = services::parse_constraint(from.constraints(i), matchers);
    if (constraint) {
      constraints.push_back(*constraint);
    } else {
      building.findings.refuse(building.places.of_item(from, "constraints", i),
                               "the constraint is " + quote_input(from.constraints(i)) + ": " +
                                   constraint.error().message);
    }
  }
  return constraints;
}

TaskSpec::Containerizer build_containerizer(const scenario::ServiceOrJob& from,
                                            const Building& building) {
  if (from.containerizer() == scenario::ServiceOrJob::MESOS) return TaskSpec::Containerizer::Mesos;
  if (from.containerizer() == scenario::ServiceOrJob::ANY) return TaskSpec::Containerizer::Any;
  if (from.image().empty()) {
    building.refuse(from, "containerizer",
                    "containerizer is docker, but no image is given; expected an image");
  }
  if (!from.sidecars().empty() || !from.before().empty()) {
    building.refuse(from, "containerizer",
                    std::string("containerizer is docker, which cannot run ") +
                        (from.sidecars().empty() ? "the steps in 'before'" : "sidecars") +
                        "; expected mesos or any");
  }
  return TaskSpec::Containerizer::Docker;
}

template <class Program>
void refuse_no_program(const Program& from, const Building& building) {
  building.refuse(
      from, {}, quote_input(from.name()) + " has nothing to run; expected image, command, or both");
}

std::string build_command(const scenario::ServiceOrJob& from, const Building& building) {
  if (!from.command().empty() && !from.arguments().empty()) {
    building.refuse(from, "arguments",
                    "both arguments and command are given; expected only one of them");
  }
  if (has_own_program(from)) return from.command();
  if (from.sidecars().empty()) refuse_no_program(from, building);
  return services::kIdleCommand;
}

void add_companions(const scenario::ServiceOrJob& from, const Building& building, TaskSpec& task) {
  std::set<std::string> names;
  for (const bool step : {true, false}) {
    for (const scenario::Companion& one : step ? from.before() : from.sidecars()) {
      const std::string name = quote_input(one.name());
      if (!names.insert(one.name()).second) {
        building.refuse(one, "name",
                        "two sidecars or steps have the name " + name + "; expected unique names");
      }
      if (one.image().empty() && one.command().empty()) refuse_no_program(one, building);
      for (const std::string key : {"before_steps", "restart"}) {
        if (!step || !building.places.given(one, key)) continue;
        building.refuse(
            one, key,
            "a step cannot have the key '" + key + "'; expected this key only in sidecars");
      }
      (step ? task.before : task.sidecars)
          .push_back({.name = one.name(),
                      .image = one.image(),
                      .command = one.command(),
                      .resources = build_amounts(one, building),
                      .user = one.user(),
                      .environment = build_environment(one, building),
                      .before_steps = one.before_steps(),
                      .restarts = one.restart()});
    }
  }
}

}  // namespace

services::Behavior build_behavior(const scenario::Behavior& from, const scenario::ServiceOrJob& of,
                                  const Building& building) {
  if (from.outcome() == scenario::Behavior::UNHEALTHY && !of.has_health()) {
    building.refuse(
        from, "outcome",
        quote_input(of.name()) +
            " has no health check that could fail; expected the outcome 'works' or 'fails'");
  }
  using enum services::Behavior::Outcome;
  services::Behavior behavior{.after = nanoseconds(from.after())};
  if (from.outcome() == scenario::Behavior::FAILS) behavior.outcome = Fails;
  if (from.outcome() == scenario::Behavior::UNHEALTHY) behavior.outcome = Unhealthy;
  return behavior;
}

TaskSpec build_service_task(const scenario::ServiceOrJob& from, const Building& building) {
  TaskSpec task{.image = from.image(),
                .command = build_command(from, building),
                .resources = build_amounts(from, building),
                .role = from.role(),
                .user = from.user(),
                .network = from.network(),
                .containerizer = build_containerizer(from, building),
                .environment = build_environment(from, building),
                .files = build_files(from, building),
                .uris = {from.uris().begin(), from.uris().end()},
                .ports = build_ports(from, building),
                .volumes = build_volumes(from, building),
                .health = build_health(from, building),
                .constraints = build_agent_constraints(from, building),
                .spread = from.spread().by(),
                .spread_max = from.spread().max(),
                .stop_grace = nanoseconds(from.stop_grace()),
                .run_time_max = nanoseconds(from.timeout()),
                .simulated = from.has_simulate() ? build_behavior(from.simulate(), from, building)
                                                 : services::Behavior(),
                .data = build_data(from, building),
                .uses = sorted_names(from.uses()),
                .arguments = {from.arguments().begin(), from.arguments().end()}};
  if (from.has_priority()) task.priority = static_cast<Priority>(from.priority());
  add_templates(from, building, task);
  add_companions(from, building, task);
  return task;
}

}  // namespace meseta
