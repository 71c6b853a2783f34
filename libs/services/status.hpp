// A ServiceStatus is what users are told of a service or a job. It has no secrets.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/state.hpp"

namespace meseta::services {

struct InstanceStatus {
  std::string task;
  std::string state;  // starting, healthy, unhealthy, draining, and so on, as in
                      // docs/reference/services_api.md.
  std::uint32_t version = 0;
  std::string hostname;
  std::string address;
  std::vector<Port> ports;
  std::optional<std::uint32_t> index;   // Of its volume, or in the run of its job.
  std::vector<std::string> companions;  // The names of its steps and sidecars.
  bool stays = false;                   // It is to go, but `at_least` does not allow that now.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.task, self.state, self.version, self.hostname, self.address, self.ports);
    visit_later(v, self.index, self.companions);
    visit_for_availability(v, self.stays);
  }
};

struct VolumeStatus {
  std::uint32_t index = 0;
  std::string id;
  std::string state;  // creating, used, kept, deleting, copying or old.
  std::string hostname;
  std::uint32_t megabytes = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.index, self.id, self.state, self.hostname, self.megabytes);
  }
};

// A folder of the volumes of a service. A volume that has no folders counts as one without a name.
struct FolderStatus {
  std::string name;
  std::string source;  // What a Compose file calls it, such as `./uploads`. Empty: it is unknown.
  std::string path;    // Where a container has it. Empty: it is unknown.

  friend bool operator==(const FolderStatus&, const FolderStatus&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.source, self.path);
  }
};

struct VersionStatus {
  std::uint32_t version = 0;
  std::string outcome;  // good, failed or unproven.
  std::string author;
  Time at;                           // 0: unknown.
  std::string image;                 // With its digest.
  std::vector<std::string> changes;  // The keys in which it differs from the one before.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.version, self.outcome, self.author, self.at, self.image, self.changes);
  }
};

// A ConditionStatus is a condition of a service or of a daemon, as readers see it. A later release
// can have kinds that this one does not know, so they are words.
struct ConditionStatus {
  std::string kind;
  std::string severity;  // error, wait or warning.
  std::string subject;
  std::string what;
  std::string remedy;
  Time since = {};         // By the wall clock. 0: unknown.
  bool in_detail = false;  // True if `detail` of the service has its sentences.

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
  std::string state;  // One word; docs/reference/services.md lists them.
  std::uint32_t version = 0;
  std::uint32_t wanted = 0;
  std::uint32_t healthy = 0;
  std::string detail;    // What it waits for, or why it has failed. Can have any bytes.
  bool settled = false;  // See is_settled().
  bool failed = false;   // The latest update or run has failed.
  Time next_run = kTimeMax;
  std::vector<InstanceStatus> instances;
  std::uint32_t waiting = 0;  // Instances that could be launched, but have no place.
  std::uint32_t updated = 0;  // Proven instances of `version`.
  std::string role;
  std::string resources;  // Of one instance, with its sidecars and steps.
  std::vector<VolumeStatus> volumes;
  std::vector<VersionStatus> history;
  std::vector<JobRun> runs;  // With the missed ones.
  std::uint32_t at_least = 0;
  Journal journal = {};               // Its events include the missed runs.
  bool transfers = false;             // A move, an import or an export is under way.
  std::string transfer_failure = {};  // Why the latest one has failed.
  std::vector<FolderStatus> folders = {};
  Project project = {};
  // The next two are not encoded, as released programs read this encoding.
  std::vector<ConditionStatus> conditions = {};
  std::vector<PublishedPort> published = {};

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.job, self.state, self.version, self.wanted, self.healthy,
              self.detail, self.settled, self.failed, self.next_run, self.instances);
    visit_later(v, self.waiting, self.updated, self.role, self.resources, self.volumes,
                self.history, self.runs);
    visit_for_availability(v, self.at_least);
    visit_for_copies(v, self.journal, self.transfers, self.transfer_failure);
    visit_for_identity(v, self.folders, self.project);
  }
};

// The scheduler has nothing left to do for it, until something fails or a user makes a change.
[[nodiscard]] bool is_settled(const State& state, const Service& service);
[[nodiscard]] ServiceStatus status_of(const State& state, const Service& service);
// One line, such as `web: updating, version 2, 3/3 healthy; 1 of 3 replaced`.
[[nodiscard]] std::string to_string(const ServiceStatus& status);

}  // namespace meseta::services
