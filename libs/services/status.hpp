// A ServiceStatus is the information about a service or a job that is shown to users. It contains
// no secrets.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/state.hpp"

namespace meseta::services {

struct InstanceStatus {
  std::string task;
  // A word such as `starting`, `healthy`, `unhealthy` or `draining`. docs/reference/services_api.md
  // lists all values.
  std::string state;
  std::uint32_t version = 0;
  std::string hostname;
  std::string address;
  std::vector<Port> ports;
  // The index of the instance's volume or binding. For a job, the index of the instance within its
  // run.
  std::optional<std::uint32_t> index;
  std::vector<std::string> companions;  // The names of the instance's steps and sidecars.
  bool stop_blocked =
      false;  // True if the instance should stop, but that would violate `at_least`.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.task, self.state, self.version, self.hostname, self.address, self.ports);
    visit_for_namespaces(v, self.index, self.companions);
    visit_for_availability(v, self.stop_blocked);
  }
};

struct VolumeStatus {
  std::uint32_t index = 0;
  std::string id;
  std::string state;  // One of `creating`, `used`, `kept`, `deleting`, `copying` and `old`.
  std::string hostname;
  std::uint32_t megabytes = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.index, self.id, self.state, self.hostname, self.megabytes);
  }
};

// A FolderStatus describes one folder in the volumes of a service. A volume that is not divided
// into folders is shown as one folder with an empty name.
struct FolderStatus {
  std::string name;
  // The name that the Compose file uses for the folder, such as `./uploads`. Empty if it is
  // unknown.
  std::string source;
  std::string path;  // The path at which a container mounts the folder. Empty if it is unknown.

  friend bool operator==(const FolderStatus&, const FolderStatus&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.source, self.path);
  }
};

struct VersionStatus {
  std::uint32_t version = 0;
  std::string outcome;  // One of `good`, `failed` and `unproven`.
  std::string author;
  Time at;            // The time at which the version was created, or 0 if that is unknown.
  std::string image;  // The name of the image, followed by its digest if the version has one.
  // The keys of the services file in which this version differs from the previous version.
  std::vector<std::string> changes;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.version, self.outcome, self.author, self.at, self.image, self.changes);
  }
};

// A ConditionStatus is a condition of a service or a daemon, in the form that clients receive. The
// kind is a string, because a later release can have kinds that this release does not know.
struct ConditionStatus {
  std::string kind;
  std::string severity;  // One of `error`, `wait` and `warning`.
  std::string subject;
  std::string what;
  std::string remedy;
  // The wall-clock time at which the condition first appeared, or 0 if that is unknown.
  Time since = {};
  // True if the text of this condition is also included in ServiceStatus::detail.
  bool in_detail = false;

  friend bool operator==(const ConditionStatus&, const ConditionStatus&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.kind, self.severity, self.subject, self.what, self.remedy, self.since,
              self.in_detail);
  }
};

struct ServiceStatus {
  std::string name;
  bool job = false;
  // The state of the service as one word. docs/reference/services.md lists the words.
  std::string state;
  std::uint32_t version = 0;
  std::uint32_t wanted = 0;
  std::uint32_t healthy = 0;
  // A text that says what the service waits for, or why it has failed. It can contain arbitrary
  // bytes.
  std::string detail;
  // True if the scheduler has nothing left to do for the service. See is_settled().
  bool settled = false;
  bool failed = false;  // True if the latest update or run has failed.
  Time next_run = kTimeMax;
  std::vector<InstanceStatus> instances;
  // The number of instances that are ready to be launched, but for which no agent has been found.
  std::uint32_t waiting = 0;
  // The number of instances that run `version` and have been healthy for `update.healthy_for`.
  std::uint32_t updated = 0;
  std::string role;
  std::string resources;  // The resources of one instance, including its sidecars and steps.
  std::vector<VolumeStatus> volumes;
  std::vector<VersionStatus> history;
  std::vector<JobRun> runs;  // For a job: its latest runs, including the missed runs.
  std::uint32_t at_least = 0;
  // The recent history of the service. For a job, the events include the missed runs.
  Journal journal = {};
  bool transfers = false;  // True if a move, an import or an export of data is in progress.
  // The reason why the latest move, import or export failed, or empty.
  std::string transfer_failure = {};
  std::vector<FolderStatus> folders = {};
  Project project = {};
  // `conditions` and `published` are not part of the binary encoding, because programs of earlier
  // releases must be able to read that encoding.
  std::vector<ConditionStatus> conditions = {};
  std::vector<PublishedPort> published = {};

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.job, self.state, self.version, self.wanted, self.healthy,
              self.detail, self.settled, self.failed, self.next_run, self.instances);
    visit_for_namespaces(v, self.waiting, self.updated, self.role, self.resources, self.volumes,
                         self.history, self.runs);
    visit_for_availability(v, self.at_least);
    visit_for_copies(v, self.journal, self.transfers, self.transfer_failure);
    visit_for_identity(v, self.folders, self.project);
  }
};

// Returns true if the scheduler has nothing left to do for the service until something fails or a
// user makes a change.
[[nodiscard]] bool is_settled(const State& state, const Service& service);
[[nodiscard]] ServiceStatus status_of(const State& state, const Service& service);
// Returns the status as one line, such as `web: updating, version 2, 3/3 healthy; 1 of 3 replaced`.
[[nodiscard]] std::string to_string(const ServiceStatus& status);

}  // namespace meseta::services
