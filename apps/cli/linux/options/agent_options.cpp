// The options of agents. They have the names of Mesos where they mean the same.
#include "cli/flags/flag_text.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::cli {

namespace {

using Options = Daemon::Options;

Duration& registration_backoff(Options& o) { return o.agent.registration_backoff; }
Duration& executor_time(Options& o) { return o.agent.executor_registration_timeout; }
Duration& executor_time_again(Options& o) { return o.agent.executor_reregistration_timeout; }
Duration& executor_grace(Options& o) { return o.agent.executor_shutdown_grace; }
Duration& recovery_time(Options& o) { return o.recovery_timeout; }
Duration& master_silence(Options& o) { return o.master_silence_timeout; }
bool& strictness(Options& o) { return o.strict; }
bool& executor_tokens(Options& o) { return o.security.executors; }

Result<void> read_default_role(const std::string& text, Options& to) {
  if (const auto valid = validate_role(text); !valid) {
    return refuse(quoted_value("--default-role", text) + ": " + valid.error().message);
  }
  to.default_role = text;
  return {};
}

// Refuses names that are in truth the beginning of JSON, or of a text in quotes.
Result<void> check_name(const std::string& flag, const std::string& text, std::string_view name,
                        const char* example) {
  if (std::string_view("\"'{[").find(name.front()) == std::string_view::npos) return {};
  return invalid_value(flag, text, "entries without quotes, such as " + std::string(example));
}

// Its flag is read after --default-role.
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
      duration_flag("master-silence-timeout",
                    "Time after which the agent leaves a master that does not answer. It pings "
                    "three times in this time, and asks the other masters if an answer is late.",
                    master_silence, {seconds(1), seconds(30)}),
      duration_flag("recovery-timeout",
                    "Time after which checkpointed tasks are killed if the agent has not "
                    "recovered.",
                    recovery_time, {seconds(1), days(365)}),
      bool_flag("strict", "Refuse to start if the agent's records cannot be read.", strictness),
  };
}

OptionFlags executor_options() {
  return {
      bool_flag("authenticate-http-executors",
                "Require the token of the executor also from programs on this machine.",
                executor_tokens),
      duration_flag("executor-registration-timeout",
                    "Time for executors to register after their launch. Then they are killed.",
                    executor_time, {milliseconds(1), days(1)}),
      duration_flag("executor-reregistration-timeout",
                    "Time for executors to reregister after an agent restart. Then they are "
                    "killed.",
                    executor_time_again, {milliseconds(1), days(1)}),
      duration_flag("executor-shutdown-grace-period",
                    "Time for executors to shut down when asked to. Then they are killed.",
                    executor_grace, {Duration{}, days(1)}),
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
