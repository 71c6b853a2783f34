// This file defines the flags of masters, except for the flags in offer_options.cpp. A flag has the
// same name as in Mesos if it has the same meaning.
#include <algorithm>
#include <charconv>
#include <filesystem>
#include <system_error>

#include "cli/flags/exit_status.hpp"
#include "cli/flags/json_flag.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"
#include "engine/limiter/rate_limiter.hpp"
#include "engine/limiter/rate_limits.hpp"
#include "engine/resources/quantity.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/scenario/forms.hpp"

namespace meseta::cli {

namespace {

using Options = Daemon::Options;

constexpr std::uint32_t kRememberedMax = 1'000'000;

Result<void> read_rate_limits(const std::string& value, Options& to) {
  const auto json = json_of_flag("rate-limits", value);
  TRY(json);
  return store(*json, parse_rate_limits_json(json->text), to.policy.rate_limits);
}

Result<void> read_removal_limit(const std::string& text, Options& to) {
  const auto share = parse_odds(text);
  if (!share) {
    return invalid_value("--recovery-agent-removal-limit", text, "0% to 100%, such as 10%");
  }
  to.policy.recovery_agent_removals_per_million = static_cast<std::uint32_t>(*share);
  return {};
}

std::string show_removal_limit(const Options& options) {
  return to_string(Quantity{options.policy.recovery_agent_removals_per_million / 10}) + "%";
}

// Parses --agent-removal-rate-limit. For example, `2/1mins` means two agents per minute.
Result<void> read_removal_rate(const std::string& text, Options& to) {
  const std::size_t slash = std::min(text.find('/'), text.size());
  const auto count = parse_number("", text.substr(0, slash));
  const auto span = parse_duration(std::string_view(text).substr(std::min(slash + 1, text.size())));
  const Duration interval{count && *count > 0 && *count <= UINT32_MAX && span
                              ? *span / static_cast<std::int64_t>(*count)
                              : 0};
  if (interval < kRateIntervalMin || interval > kRateIntervalMax) {
    return invalid_value("--agent-removal-rate-limit", text,
                         "N/DURATION such as 1/10m, and at least 1/1h");
  }
  to.policy.agent_removal_interval = interval;
  return {};
}

Result<void> read_cluster_id(const std::string& text, Options& to) {
  constexpr std::size_t kDigits = 8;
  const char* const end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, to.cluster_id.value, 16);
  if (text.size() == kDigits && read.ptr == end && to.cluster_id.valid()) return {};
  return invalid_value("--cluster-id", text, "8 hexadecimal digits, such as c0ffee01");
}

Result<void> read_webui_dir(const std::string& text, Options& to) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(text + "/index.html", error) &&
      !std::filesystem::is_regular_file(text + "/master/static/index.html", error)) {
    return invalid_value("--webui-dir", text, "a folder with an index.html");
  }
  to.webui_dir = text;
  return {};
}

Duration& leader_timeout(Options& o) { return o.leader_timeout; }
Duration& heartbeat_interval(Options& o) { return o.heartbeat_interval; }
Duration& stream_timeout(Options& o) { return o.event_stream_timeout; }
std::uint32_t& subscribers_max(Options& o) { return o.subscribers_max; }
bool& registry_upgrade(Options& o) { return o.upgrade_registry; }
std::string& cluster_name(Options& o) { return o.cluster; }
std::uint32_t& frameworks_kept(Options& o) { return o.policy.completed_frameworks_max; }
std::uint32_t& tasks_kept(Options& o) { return o.policy.completed_tasks_per_framework_max; }
bool& domain_required(Options& o) { return o.policy.require_agent_domain; }
std::uint32_t& agents_kept(Options& o) { return o.policy.unreachable_agents_max; }
Duration& ping_interval(Options& o) { return o.policy.agent_ping_interval; }
std::uint32_t& pings_max(Options& o) { return o.policy.agent_pings_missed_max; }
Duration& reregister_timeout(Options& o) { return o.policy.agent_reregister_timeout; }

OptionFlags general_options_of_master() {
  return {
      text_flag({.name = "cluster",
                 .value = "NAME",
                 .help = "Name of the cluster, which the master reports to clients.",
                 .standard = "none"},
                cluster_name),
      parsed_flag(
          {.name = "cluster-id",
           .value = "ID",
           .help =
               "Id of the cluster, as 8 hexadecimal digits. Required if the masters' --work-dir "
               "was lost, because agents refuse to join a cluster with a different id.",
           .standard = "the stored id, or a random id"},
          read_cluster_id, show_nothing),
      parsed_flag({.name = "webui-dir",
                   .value = "DIR",
                   .help = "Folder with the files for the web page, such as the Mesos web UI.",
                   .standard = "the built-in page"},
                  read_webui_dir, [](const Options& options) { return options.webui_dir; }),
      duration_flag("leader-timeout",
                    "With --standby, replace a leader that hangs for this long. The replacement "
                    "takes a little more than twice this time.",
                    leader_timeout, {seconds(1), days(1)}),
      duration_flag("heartbeat-interval",
                    "Interval between heartbeats on framework and operator event streams.",
                    heartbeat_interval, {milliseconds(100), seconds(15)}),
      duration_flag("event-stream-timeout",
                    "Time after which an operator that does not read its events is disconnected.",
                    stream_timeout, {seconds(1), hours(1)}),
      count_flag("max-operator-event-stream-subscribers",
                 "Number of operators that can subscribe to events at the same time.",
                 subscribers_max, {0, kRememberedMax}),
      bool_flag("upgrade-registry",
                "With --standby or --store, convert the registry of an earlier release. Masters of "
                "that release can no longer take over, so upgrade them first. Without --standby or "
                "--store, the registry is always converted.",
                registry_upgrade),
      {{.name = "rate-limits",
        .value = std::string(kJson),
        .help = "Limits on the rate of calls from frameworks.",
        .standard = "no limits"},
       read_rate_limits,
       show_nothing},
      count_flag("max-completed-frameworks", "Number of ended frameworks to remember.",
                 frameworks_kept, {0, kRememberedMax}),
      count_flag("max-completed-tasks-per-framework",
                 "Number of ended tasks to remember for each framework.", tasks_kept,
                 {0, kRememberedMax}),
  };
}

OptionFlags agent_health_options() {
  return {
      duration_flag("agent-ping-timeout", "Interval between pings of an agent.", ping_interval,
                    {milliseconds(1), days(1)}),
      count_flag("max-agent-ping-timeouts",
                 "Number of missed pings after which an agent is marked unreachable. With "
                 "--standby or --store, marking the agent can take longer.",
                 pings_max, {1, 1'000'000}),
      duration_flag("agent-reregister-timeout",
                    "Time that agents have to reregister after a lost connection or a master "
                    "failover before they are marked unreachable.",
                    reregister_timeout, {milliseconds(1), days(365)}),
      parsed_flag({.name = "recovery-agent-removal-limit",
                   .value = "PERCENT",
                   .help = "Maximum share of agents that may be removed after a failover. If more "
                           "are missing, none is removed and the master resigns.",
                   .range = "0% to 100%"},
                  read_removal_limit, show_removal_limit),
      parsed_flag(
          {.name = "agent-removal-rate-limit",
           .value = "N/DURATION",
           .help =
               "Maximum rate at which agents are marked unreachable, such as 1/10m. At least 1/1h.",
           .standard = "no limit"},
          read_removal_rate, show_nothing),
      count_flag("registry-max-agent-count", "Number of unreachable agents to remember.",
                 agents_kept, {1, kRememberedMax}),
      bool_flag("require-agent-domain", "Refuse agents that have no --domain.", domain_required),
  };
}

OptionFlags preemption_options() {
  constexpr Duration kMost = PreemptionOptions::kSpanMax;
  return {
      bool_flag("preemption",
                "Preempt lower-priority tasks, and tasks that use borrowed resources, when a "
                "demand does not fit on any agent.",
                [](Options& to) -> bool& { return to.policy.preemption.enabled; }),
      duration_flag("preemption-grace-max", "Maximum grace period for a preempted task.",
                    [](Options& to) -> Duration& { return to.policy.preemption.grace_max; },
                    {Duration{}, kMost}),
      duration_flag("preemption-hold",
                    "How long the freed resources are held for a demand after the grace period of "
                    "the preempted tasks ends.",
                    [](Options& to) -> Duration& { return to.policy.preemption.hold; },
                    {milliseconds(100), kMost}),
      duration_flag("preemption-recovery",
                    "Time that a new leader waits for missing agents before it preempts. With "
                    "quotas it can wait longer.",
                    [](Options& to) -> Duration& { return to.policy.preemption.recovery; },
                    {Duration{}, kMost}),
      count_flag("preemption-agents-max",
                 "Number of agents to compare when choosing what to preempt for one task.",
                 [](Options& to) -> std::uint32_t& { return to.policy.preemption.agents_max; },
                 {1, PreemptionOptions::kAgentsMax}),
  };
}

// Parses --secrets-key. Unlike in other flags, `file://PATH` stands for the path and not for the
// file's content, because the content is a key and could appear in error messages.
Result<void> read_secrets_key(const std::string& value, Options& to) {
  const std::string path = value.starts_with("file://") ? value.substr(7) : value;
  if (path.empty() || path.find('\n') != std::string::npos) {
    return refuse("--secrets-key: expected the path of a file");
  }
  std::error_code error;
  const auto others =
      std::filesystem::status(path, error).permissions() & std::filesystem::perms::others_read;
  if (!error && others != std::filesystem::perms::none) {
    complain("warning: --secrets-key: other users can read the key; run `chmod o= " + path + "`");
  }
  to.secrets_key = path;
  return {};
}

OptionFlags namespace_options() {
  using Tunnel = services::NetworkSettings::Tunnel;
  return {
      {{.name = "secrets-key",
        .value = "FILE",
        .help = "File with the key that encrypts service secrets in the registry: a line of at "
                "least 32 random characters. All masters need the same key. A single master "
                "creates the file.",
        .standard = "secrets.key in --work-dir; with --store, none"},
       read_secrets_key,
       [](const Options& options) { return options.secrets_key; }},
      duration_flag("services-drain-timeout",
                    "Time that a drain waits for service instances in namespaces to move. With "
                    "`at_least` it can wait longer.",
                    [](Options& to) -> Duration& { return to.services_drain_timeout; },
                    {seconds(1), days(1)}),
      {{.name = "private-network-range",
        .value = "IP/PREFIX",
        .help = "Address range of the private network. No machine may use these addresses for "
                "anything else. All masters need the same range.",
        .range = "a prefix from 8 to 20",
        .standard = services::IpRange().text()},
       [](const std::string& value, Options& to) -> Result<void> {
         const auto range = services::IpRange::parse(value);
         if (!range)
           return refuse("--private-network-range: " + quote_input(value) + ": " +
                         range.error().message);
         to.private_network.range = *range;
         return {};
       },
       [](const Options& options) { return options.private_network.range.text(); }},
      {{.name = "private-network-tunnel",
        .value = "KIND",
        .help = "Tunnel that carries the private network between machines: wireguard, or vxlan, "
                "which neither encrypts nor authenticates.",
        .standard = "wireguard"},
       [](const std::string& value, Options& to) -> Result<void> {
         if (value != "wireguard" && value != "vxlan")
           return invalid_value("--private-network-tunnel", value, "wireguard or vxlan");
         to.private_network.tunnel = value == "vxlan" ? Tunnel::Vxlan : Tunnel::WireGuard;
         return {};
       },
       [](const Options& options) {
         return options.private_network.tunnel == Tunnel::Vxlan ? "vxlan" : "wireguard";
       }},
  };
}

OptionFlags usage_options() {
  return {
      text_flag({.name = "usage-dir",
                 .value = "DIR",
                 .help = "Folder in which the leading master records the demand, start and end of "
                         "each task, for `meseta usage` and `meseta scenario from`.",
                 .standard = "no record"},
                [](Options& to) -> std::string& { return to.usage_dir; }),
      bytes_flag(
          "usage-max-size",
          "Maximum size of the usage record. When it is reached, the oldest files are removed.",
          [](Options& to) -> std::int64_t& { return to.usage_bytes_max; },
          {16U << 10U, 8ULL << 30U}),
      count_flag("usage-max-queue",
                 "Maximum number of task starts and ends that wait to be written to disk. Any more "
                 "are dropped, which leaves a gap in the record.",
                 [](Options& to) -> std::uint32_t& { return to.usage_queue_max; }, {1, 10'000'000}),
  };
}

}  // namespace

OptionFlags master_options() {
  return joined({in_group("Master", general_options_of_master()), offer_options(),
                 in_group("Preemption", preemption_options()),
                 in_group("Services", namespace_options()),
                 in_group("Usage record", usage_options()),
                 in_group("Agent health", agent_health_options()), master_v0_options()});
}

}  // namespace meseta::cli
