// A Stack is what a services file says: services, jobs, and files that list their instances.
//
// It is valid: model/reader/build_services.cpp has checked all bounds, names and dependencies. The
// fields are described in docs/reference/service_files.md.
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

inline constexpr std::uint32_t kInstancesMax = 10'000;  // Of all services together.
inline constexpr std::uint32_t kServicesMax = 1'000;    // With the jobs.
inline constexpr const char* kFrameworkName = "services";
inline constexpr Duration kFailoverTimeout = days(7);

// The parts of a task that are stored as secrets are. A change of them must make no new version, so
// operator== always returns true.
struct SensitiveParts {
  static constexpr const char* kCommands = "command";  // The entry point and the check as well.

  std::vector<std::string> names;  // The names of variables, and kCommands. They are sorted.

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

// All that makes an instance. If any of it changes, the instances are replaced.
struct TaskSpec {
  enum class Containerizer : std::uint8_t { Any, Docker, Mesos };

  std::string image;
  std::string command;
  std::string resources;  // Scalars without roles.
  std::string role = "*";
  std::string user;
  std::string network;
  Containerizer containerizer = Containerizer::Any;
  std::vector<NamedText> environment;  // With the secrets, ordered by name.
  std::vector<NamedText> files;
  std::vector<std::string> uris;
  std::vector<Port> ports;
  std::vector<Volume> volumes;
  Health health;
  std::vector<Constraint> constraints;
  std::string spread;            // A property of agents. Empty: none.
  std::uint32_t spread_max = 0;  // Instances for each value of the property. 0: no limit.
  Duration stop_grace;
  Duration run_time_max;  // 0: no limit.
  Behavior simulated;
  Data data;
  std::vector<std::string> uses;
  std::vector<Template> templates;
  std::vector<Companion> sidecars;
  std::vector<Companion> before;  // They run one after the other.
  std::optional<Priority> priority;
  std::vector<std::string> arguments;  // A command as a list, for which no shell is needed.
  bool private_network = false;
  std::vector<Port> private_ports;  // There they take the place of `ports`, and need no resources.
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
    visit_later(v, self.data, self.uses, self.templates, self.sidecars, self.before, self.priority,
                self.arguments);
    visit_for_network(v, self.private_network, self.private_ports, self.container);
    visit_for_teams(v, self.sensitive);
  }
};

struct UpdateTerms {
  enum class Order : std::uint8_t { Usual, StartFirst, StopFirst };  // Usual: the file names none.

  std::uint32_t at_once = 1;       // Instances that may run above the wanted number.
  std::uint32_t unavailable = 0;   // Healthy instances that may be missing from it.
  std::uint32_t failures_max = 3;  // Failed new instances that stop an update.
  bool rolls_back = false;         // A failed update is undone, and not only stopped.
  Duration healthy_for = seconds(3);
  Duration drain = seconds(1);
  Duration timeout = minutes(10);
  std::uint32_t canary = 0;  // Instances of a new version before it is promoted. 0: it need not be.
  Order order = Order::Usual;

  friend bool operator==(const UpdateTerms&, const UpdateTerms&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.at_once, self.unavailable, self.failures_max, self.rolls_back,
              self.healthy_for, self.drain, self.timeout);
    visit_later(v, self.canary);
    visit_for_availability(v, self.order);
  }
};

// All that can change while the instances of a service or a job stay as they are.
struct Terms {
  bool job = false;
  std::uint32_t instances = 1;
  std::vector<std::string> depends_on;
  UpdateTerms update;
  Duration backoff = seconds(1);
  Duration backoff_max = minutes(1);
  std::string schedule;        // Of a job. Empty: it runs once for each version.
  std::uint32_t retries = 0;   // Of a job.
  bool everywhere = false;     // One instance on each agent. The policy keeps `instances` current.
  std::uint32_t at_once = 0;   // Of a job: the most instances that run together. 0: all.
  std::string time_zone;       // Of the schedule. Empty: UTC.
  std::string zone_rule;       // Its offsets, as the variable TZ of POSIX has them.
  std::uint32_t at_least = 0;  // Healthy instances that nothing planned goes below.
  // These are for the private network.
  std::vector<std::string> aliases;
  std::vector<std::string> allowed;  // Other namespaces, sorted.
  std::vector<PublishedPort> published;
  std::vector<JoinedNetwork> networks = {};  // Ordered by name. Empty: the one of its namespace.
  bool may_finish = false;  // True if an instance that exits with 0 by itself is not replaced.
  // The items of `depends_on` that need only run, and need not pass the check of their image.
  std::vector<std::string> only_started = {};
  std::vector<std::string> warnings = {};  // Sentences that say why the service may not work.
  std::vector<std::string> calls = {};  // The namespaces whose names its instances accept, sorted.
  // Each item is `NAMESPACE/NAME`: that allowed namespace sees this name of the service only if it
  // `calls` the service's namespace. The master sets them, see network/name_consent.hpp.
  std::vector<std::string> unagreed = {};

  friend bool operator==(const Terms&, const Terms&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.job, self.instances, self.depends_on, self.update, self.backoff,
              self.backoff_max, self.schedule, self.retries);
    visit_later(v, self.everywhere, self.at_once, self.time_zone, self.zone_rule);
    visit_for_availability(v, self.at_least);
    visit_for_network(v, self.aliases, self.allowed, self.published);
    visit_for_compose(v, self.networks, self.may_finish, self.only_started, self.warnings);
    visit_for_teams(v, self.calls, self.unagreed);
  }
};

// What a Compose file mounts at one path of a container.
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
  std::string name;              // Empty if the service is not from a Compose file.
  bool from_folder = false;      // True if only the folder of the file has given the name.
  bool names_namespace = false;  // True if the user has named the namespace, which names it too.
  std::string outline;  // A digest of the file without tags, digests and variables' values.
  std::string file;     // The name of the Compose file, without its folder.

  [[nodiscard]] bool empty() const { return name.empty(); }

  friend bool operator==(const Project&, const Project&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.from_folder, self.names_namespace, self.outline, self.file);
  }
};

// What a registry asks of those who pull from it.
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
  bool keeps_scale = false;  // The file names no `instances`, so what `meseta scale` has set stays.
  bool keeps_size = false;   // The file names no `data.size`, so the present size stays.
  // The volumes of Compose that `task` does not describe fully.
  std::vector<ComposeVolume> compose_volumes = {};
  std::vector<RegistryLogin> logins = {};  // For its images. Empty: the stored ones stay.

  friend bool operator==(const ServiceSpec&, const ServiceSpec&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.task, self.terms);
    visit_for_availability(v, self.keeps_scale);
    visit_for_identity(v, self.keeps_size, self.compose_volumes);
    visit_for_compose(v, self.logins);
  }
};

// A file that is written from a template whenever the healthy instances change.
struct Listing {
  NamedText file;  // Its path, and the template.
  std::string reload;
  std::string folder;  // In which `reload` runs.

  friend bool operator==(const Listing&, const Listing&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.file, self.reload, self.folder);
  }
};

struct Stack {
  std::vector<ServiceSpec> services;             // With the jobs.
  std::optional<std::vector<Listing>> listings;  // Nothing: those that there are stay.
  std::string space;  // The namespace. Empty: the scheduler of a folder runs it.
  Project project = {};
  std::vector<std::string> left_out = {};  // Services of the Compose file that are not to be run.
  bool takes_over = false;  // The deployed services of these names count as those of `project`.
  std::string earlier_space = {};  // The namespace that 0.3.0 chose for the file, if it is another.

  friend bool operator==(const Stack&, const Stack&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.services, self.listings);
    visit_later(v, self.space);
    visit_for_identity(v, self.project, self.left_out, self.takes_over, self.earlier_space);
  }
};

}  // namespace meseta::services
