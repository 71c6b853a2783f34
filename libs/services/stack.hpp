// A Stack is the content of a services file: services, jobs, and the listing files that list their
// instances.
//
// A Stack is always valid, because model/reader/build_services.cpp has checked all bounds, names
// and dependencies. docs/reference/service_files.md describes the fields.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/resources/priority.hpp"
#include "services/container_settings.hpp"
#include "services/task_parts.hpp"

namespace meseta::services {

// The maximum number of instances of all services together.
inline constexpr std::uint32_t kInstancesMax = 10'000;
// The maximum number of services and jobs together.
inline constexpr std::uint32_t kServicesMax = 1'000;
inline constexpr const char* kFrameworkName = "services";
inline constexpr Duration kFailoverTimeout = days(7);

// SensitiveParts names the parts of a task whose values are stored like secrets. A change of this
// list must not create a new version, so operator== always returns true.
struct SensitiveParts {
  // The item of `names` that stands for the command, the entry point and the health check's
  // command.
  static constexpr const char* kCommands = "command";

  // The names of the sensitive environment variables, and possibly kCommands, in sorted order.
  std::vector<std::string> names;

  [[nodiscard]] bool has(const std::string& name) const {
    return std::binary_search(names.begin(), names.end(), name);
  }
  void add(const std::string& name) {
    if (!has(name)) names.insert(std::lower_bound(names.begin(), names.end(), name), name);
  }

  friend bool operator==(const SensitiveParts& /*a*/, const SensitiveParts& /*b*/) { return true; }
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.names);
  }
};

// A TaskSpec has all settings that define an instance. If any of them changes, the instances are
// replaced.
struct TaskSpec {
  enum class Containerizer : std::uint8_t { Any, Docker, Mesos };

  std::string image;
  std::string command;
  // The scalar resources of the main task, without roles, such as `cpus:1;mem:128`.
  std::string resources;
  std::string role = "*";
  std::string user;
  std::string network;
  Containerizer containerizer = Containerizer::Any;
  // The environment variables, including secrets, ordered by name.
  std::vector<NamedText> environment;
  std::vector<NamedText> files;
  std::vector<std::string> uris;
  std::vector<Port> ports;
  std::vector<Volume> volumes;
  Health health;
  std::vector<Constraint> constraints;
  // The agent property, such as a zone, over whose values the instances are spread. Empty if the
  // service has no `spread`.
  std::string spread;
  // The maximum number of instances for each value of the `spread` property. 0 means no limit.
  std::uint32_t spread_max = 0;
  Duration stop_grace;
  Duration run_time_max;  // The time after which the task is killed. 0 means no limit.
  Behavior simulated;
  Data data;
  std::vector<std::string> uses;
  std::vector<Template> templates;
  std::vector<Companion> sidecars;
  // The steps that run to completion, one after another, before the main program starts.
  std::vector<Companion> before;
  std::optional<Priority> priority;
  // The command as a list of arguments, which runs without a shell.
  std::vector<std::string> arguments;
  bool private_network = false;
  // The ports of an instance in the private network. They are used there instead of `ports`, and
  // need no port resources of the agent.
  std::vector<Port> private_ports;
  ContainerSettings container;
  SensitiveParts sensitive = {};

  [[nodiscard]] bool is_group() const { return !sidecars.empty() || !before.empty(); }

  friend bool operator==(const TaskSpec&, const TaskSpec&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.image, self.command, self.resources, self.role, self.user, self.network,
              self.containerizer, self.environment, self.files, self.uris, self.ports, self.volumes,
              self.health, self.constraints, self.spread, self.spread_max, self.stop_grace,
              self.run_time_max, self.simulated);
    visit_for_namespaces(v, self.data, self.uses, self.templates, self.sidecars, self.before,
                         self.priority, self.arguments);
    visit_for_network(v, self.private_network, self.private_ports, self.container);
    visit_for_teams(v, self.sensitive);
  }
};

struct UpdateTerms {
  // Says whether an update starts the new instance or stops the old instance first. Usual means
  // that the file does not specify the order.
  enum class Order : std::uint8_t { Usual, StartFirst, StopFirst };

  // The number of instances that may run in addition to the desired number during an update.
  std::uint32_t at_once = 1;
  // How far the number of healthy instances may fall below the desired number during an update.
  std::uint32_t unavailable = 0;
  // The number of failed new instances at which an update is stopped.
  std::uint32_t failures_max = 3;
  bool rolls_back = false;  // True if a failed update is rolled back instead of only being stopped.
  Duration healthy_for = seconds(3);
  Duration drain = seconds(1);
  Duration timeout = minutes(10);
  // The number of instances that run a new version until a user promotes it. 0 means that a new
  // version needs no promotion.
  std::uint32_t canary = 0;
  Order order = Order::Usual;

  friend bool operator==(const UpdateTerms&, const UpdateTerms&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.at_once, self.unavailable, self.failures_max, self.rolls_back,
              self.healthy_for, self.drain, self.timeout);
    visit_for_namespaces(v, self.canary);
    visit_for_availability(v, self.order);
  }
};

// Terms are the settings of a service or a job that can change without replacing its instances.
struct Terms {
  bool job = false;
  std::uint32_t instances = 1;
  std::vector<std::string> depends_on;
  UpdateTerms update;
  Duration backoff = seconds(1);
  Duration backoff_max = minutes(1);
  // For a job: the schedule in crontab syntax. If empty, the job runs once for each version.
  std::string schedule;
  std::uint32_t retries = 0;  // For a job: how often a failed instance is retried.
  // True for `instances: all`, which runs one instance on each agent. The policy then keeps
  // `instances` equal to the number of matching agents.
  bool everywhere = false;
  // For a job: the maximum number of instances that run at the same time. 0 means no limit.
  std::uint32_t at_once = 0;
  // The name of the time zone in which `schedule` is interpreted. Empty for UTC.
  std::string time_zone;
  std::string zone_rule;  // The UTC offsets of `time_zone`, in the format of the POSIX variable TZ.
  // The minimum number of healthy instances. Planned actions, such as updates and drains, never go
  // below it.
  std::uint32_t at_least = 0;
  // Further names of the service in the private network.
  std::vector<std::string> aliases;
  // The other namespaces that may reach this service in the private network, sorted.
  std::vector<std::string> allowed_namespaces;
  std::vector<PublishedPort> published;
  // The networks that the service joins, ordered by name. If empty, the service is in the default
  // network of its namespace.
  std::vector<JoinedNetwork> networks = {};
  // True if an instance that exits by itself with status 0 is not replaced.
  bool may_finish = false;
  // The items of `depends_on` that only need to be running, and need not pass their image's health
  // check.
  std::vector<std::string> only_started = {};
  std::vector<std::string> warnings = {};  // Sentences that say why the service may not work.
  // The namespaces whose service names this service's instances agree to see in their hosts files,
  // sorted.
  std::vector<std::string> calls = {};
  // The names of this service that still need the consent of an allowed namespace, each as
  // `NAMESPACE/NAME`. Instances in NAMESPACE see NAME only if they list this service's namespace in
  // `calls`. The master sets this field. See network/name_consent.hpp.
  std::vector<std::string> pending_consent = {};

  friend bool operator==(const Terms&, const Terms&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.job, self.instances, self.depends_on, self.update, self.backoff,
              self.backoff_max, self.schedule, self.retries);
    visit_for_namespaces(v, self.everywhere, self.at_once, self.time_zone, self.zone_rule);
    visit_for_availability(v, self.at_least);
    visit_for_network(v, self.aliases, self.allowed_namespaces, self.published);
    visit_for_compose(v, self.networks, self.may_finish, self.only_started, self.warnings);
    visit_for_teams(v, self.calls, self.pending_consent);
  }
};

// A ComposeVolume is one mount of a container, as a Compose file describes it.
struct ComposeVolume {
  std::string source;  // The name of a volume, or a path that begins with `./` or `/`.
  std::string target;
  bool read_only = false;
  std::uint32_t megabytes = 0;  // 0 if the file names no size.
  bool is_file = false;         // True if an absolute source is a file on the user's machine.

  friend bool operator==(const ComposeVolume&, const ComposeVolume&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.source, self.target, self.read_only, self.megabytes, self.is_file);
  }
};

// The Compose project to which a service belongs. project_match.hpp compares projects.
struct Project {
  std::string name;  // The name of the project. Empty if the service is not from a Compose file.
  // True if the name was only derived from the folder that contains the Compose file.
  bool from_folder = false;
  // True if the user has named the namespace explicitly. The project then also has the name of the
  // namespace.
  bool names_namespace = false;
  // A hash of the Compose file that ignores image tags, image digests and the values of variables.
  std::string outline_hash;
  std::string file;  // The name of the Compose file, without its folder.

  [[nodiscard]] bool empty() const { return name.empty(); }

  friend bool operator==(const Project&, const Project&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.from_folder, self.names_namespace, self.outline_hash, self.file);
  }
};

// A RegistryLogin holds the credentials for pulling images from one image registry.
struct RegistryLogin {
  std::string registry;
  std::string secret;

  friend bool operator==(const RegistryLogin&, const RegistryLogin&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.registry, self.secret);
  }
};

struct ServiceSpec {
  std::string name;
  TaskSpec task;
  Terms terms;
  // True if the file does not set `instances`, so the number that `meseta scale` has set is kept.
  bool keeps_scale = false;
  // True if the file does not set `data.size`, so the volumes keep their current size.
  bool keeps_size = false;
  // The mounts from a Compose file that `task` does not describe completely.
  std::vector<ComposeVolume> compose_volumes = {};
  // The registry logins for the service's images. If empty, the logins that are already stored are
  // kept.
  std::vector<RegistryLogin> logins = {};

  friend bool operator==(const ServiceSpec&, const ServiceSpec&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.task, self.terms);
    visit_for_availability(v, self.keeps_scale);
    visit_for_identity(v, self.keeps_size, self.compose_volumes);
    visit_for_compose(v, self.logins);
  }
};

// A Listing is a file that is rewritten from a template whenever the healthy instances change.
struct Listing {
  NamedText file;  // The path of the listing in `name`, and its template in `text`.
  std::string reload;
  std::string folder;  // The working directory of the `reload` command.

  friend bool operator==(const Listing&, const Listing&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.file, self.reload, self.folder);
  }
};

struct Stack {
  std::vector<ServiceSpec> services;  // The services and the jobs of the file.
  // The listings of the file. Without a value, the file has no `listings` key.
  std::optional<std::vector<Listing>> listings;
  // The namespace to deploy to. If empty, a scheduler with a state folder runs the stack.
  std::string space;
  Project project = {};
  // The services of the Compose file that are not to be run.
  std::vector<std::string> left_out = {};
  // True for `--take-over`: deployed services with the same names as in this file are treated as
  // services of `project`.
  bool takes_over = false;
  // The namespace that release 0.3.0 chose for this file, if it differs from `space`.
  std::string earlier_space = {};

  friend bool operator==(const Stack&, const Stack&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.services, self.listings);
    visit_for_namespaces(v, self.space);
    visit_for_identity(v, self.project, self.left_out, self.takes_over, self.earlier_space);
  }
};

}  // namespace meseta::services
