// This file defines the flags of agents. A flag has the same name as in Mesos if it has the same
// meaning.
#include <arpa/inet.h>

#include "cli/flags/flag_text.hpp"
#include "cli/flags/json_flag.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::cli {

namespace {

using Options = Daemon::Options;

Duration& registration_backoff(Options& o) { return o.agent.registration_backoff; }
Duration& executor_register_timeout(Options& o) { return o.agent.executor_registration_timeout; }
Duration& executor_reregister_timeout(Options& o) {
  return o.agent.executor_reregistration_timeout;
}
Duration& executor_grace(Options& o) { return o.agent.executor_shutdown_grace; }
Duration& recovery_timeout(Options& o) { return o.recovery_timeout; }
Duration& master_timeout(Options& o) { return o.master_silence_timeout; }
bool& strictness(Options& o) { return o.strict; }
bool& executor_tokens(Options& o) { return o.security.executors; }

Result<void> read_default_role(const std::string& text, Options& to) {
  if (const auto valid = validate_role(text); !valid) {
    return refuse(quoted_value("--default-role", text) + ": " + valid.error().message);
  }
  to.default_role = text;
  return {};
}

Result<void> read_ip6(const std::string& text, Options& to) {
  in6_addr address{};
  if (inet_pton(AF_INET6, text.c_str(), &address) != 1)
    return invalid_value("--ip6", text, "an IPv6 address such as fd00::1");
  to.ip6 = text;
  return {};
}

Result<std::vector<std::string>> parse_executor_variables(const std::string& text) {
  const auto object = parse_json(text);
  TRY(object);
  if (object->kind != JsonValue::Kind::Object)
    return refuse(R"(expected an object such as {"PATH": "/bin"})");
  std::vector<std::string> variables;
  for (std::size_t i = 0; i < object->keys.size(); ++i) {
    const std::string& name = object->keys[i];
    const JsonValue& value = object->items[i];
    const std::string place = "column " + std::to_string(value.column) + ": ";
    if (name.empty() || name.find('=') != std::string::npos)
      return refuse(place + "expected the name of a variable, without '='");
    variables.push_back(name + "=" + value.text);
    if (value.kind != JsonValue::Kind::String || variables.back().find('\0') != std::string::npos)
      return refuse(place + "expected a string without null characters");
  }
  return variables;
}

Result<void> read_executor_variables(const std::string& value, Options& to) {
  const auto json = json_of_flag("executor-environment-variables", value);
  TRY(json);
  return store(*json, parse_executor_variables(json->text), to.sandboxes.variables);
}

// Fails if the resource or attribute `name` starts with a quote or a bracket, which indicates that
// the user passed JSON or quoted text by mistake.
Result<void> check_name(const std::string& flag, const std::string& text, std::string_view name,
                        const char* example) {
  if (std::string_view("\"'{[").find(name.front()) == std::string_view::npos) return {};
  return invalid_value(flag, text, "entries without quotes, such as " + std::string(example));
}

// Parses --resources. This depends on --default-role, which must therefore come earlier in the
// table of flags.
Result<void> read_resources(const std::string& given, Options& to) {
  const std::string text = unquoted(given);
  TRY(store(quoted_value("--resources", text), parse_resources(text, to.default_role),
            to.resources));
  Result<void> valid;
  to.resources.for_each([&](const Resource& resource) {
    if (valid) valid = check_name("--resources", text, resource.name.view(), "cpus:2;mem:1024");
  });
  return valid;
}

Result<void> read_attributes(const std::string& given, Options& to) {
  const std::string text = unquoted(given);
  TRY(store(quoted_value("--attributes", text), parse_attributes(text), to.attributes));
  for (const Attribute& attribute : to.attributes.list) {
    auto valid = check_name("--attributes", text, attribute.name.view(), "rack:a;disk:ssd");
    if (!valid) return valid;
  }
  return {};
}

OptionFlags general_options_of_agent() {
  return {
      parsed_flag({.name = "default-role",
                   .value = "ROLE",
                   .help = "Role to reserve the agent's resources for. A role in --resources takes "
                           "precedence.",
                   .standard = "*, not reserved"},
                  read_default_role, show_nothing),
      parsed_flag({.name = "resources",
                   .value = std::string(kEntries),
                   .help = "Resources of the agent, such as 'cpus:2;mem:1024'. mem and disk are in "
                           "MB. cpus, mem, disk and ports are detected if they are not listed.",
                   .standard = "detected"},
                  read_resources, show_nothing),
      parsed_flag({.name = "attributes",
                   .value = std::string(kEntries),
                   .help = "Attributes of the agent, such as 'rack:a;disk:ssd'.",
                   .standard = "none"},
                  read_attributes, show_nothing),
      duration_flag("registration-backoff-factor",
                    "Time before the agent tries again to register. It doubles with each attempt.",
                    registration_backoff, {milliseconds(1), minutes(1)}),
      duration_flag(
          "master-silence-timeout",
          "Time after which the agent disconnects from a master that does not answer. The agent "
          "sends three pings in this period, and asks the other masters if an answer is late.",
          master_timeout, {seconds(1), seconds(30)}),
      duration_flag("recovery-timeout",
                    "Time after which checkpointed tasks are killed if the agent has not "
                    "recovered.",
                    recovery_timeout, {seconds(1), days(365)}),
      parsed_flag({.name = "ip6",
                   .value = "ADDRESS",
                   .help = "IPv6 address to report for tasks in the machine's network. The agent "
                           "does not listen on it.",
                   .standard = "none"},
                  read_ip6, [](const Options& o) { return o.ip6; }),
      bool_flag("strict", "Refuse to start if the agent's records cannot be read.", strictness),
  };
}

OptionFlags executor_options() {
  return {
      bool_flag("authenticate-http-executors",
                "Require the executor's token even from programs on this machine.",
                executor_tokens),
      duration_flag("executor-registration-timeout",
                    "Time that executors have to register after launch before they are killed.",
                    executor_register_timeout, {milliseconds(1), days(1)}),
      duration_flag(
          "executor-reregistration-timeout",
          "Time that executors have to reregister after an agent restart before they are killed.",
          executor_reregister_timeout, {milliseconds(1), days(1)}),
      bool_flag(
          "http-executor-domain-sockets",
          "Serve executors on a Unix socket that any user can connect to and that serves no other "
          "clients. The socket is --domain-socket-location, or else agent.sock in --work-dir.",
          [](Daemon::Options& to) -> bool& { return to.executor_socket; }),
      duration_flag("executor-shutdown-grace-period",
                    "Time that executors have to shut down on request before they are killed.",
                    executor_grace, {Duration{}, days(1)}),
      parsed_flag({.name = "executor-environment-variables",
                   .value = std::string(kJson),
                   .help = "Default environment variables for tasks and executors, as a JSON "
                           "object. Docker tasks do not get them.",
                   .standard = "none"},
                  read_executor_variables, show_nothing),
      java_library_option(),
  };
}

}  // namespace

OptionFlags agent_options() {
  return joined({in_group("Agent", general_options_of_agent()),
                 in_group("Executors", executor_options()), container_options(),
                 port_mapping_options(), sandbox_options(), agent_module_options()});
}

}  // namespace meseta::cli
