// State is everything that the scheduler of services knows: the desired services, and the instances
// that are running.
//
//     Waiting --> Rolling --> Done        a service: its instances are replaced by the target's
//                    |                    a job: one run, with its retries
//                    +------> Stopped     too many instances have failed
//
// A service stays in the stage Waiting until the services that it depends on are Done. While a
// service is Waiting or Stopped, instances that end are replaced with the stable version. Only the
// fields that visit_fields() lists are stored and survive a restart of the process.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "services/binding.hpp"
#include "services/data_transfer.hpp"
#include "services/data_volume.hpp"
#include "services/image_choice.hpp"
#include "services/instance.hpp"
#include "services/job_record.hpp"
#include "services/journal.hpp"
#include "services/progress.hpp"
#include "services/stack.hpp"
#include "services/suspect.hpp"

namespace meseta::services {

// The first encoding in which the state includes information from ChangeFacts, such as image
// digests.
inline constexpr std::uint32_t kFactsEncoding = 9;

struct Version {
  std::uint32_t number = 0;  // The version number, counted from 1 for each service.
  TaskSpec task;
  ImageChoice image;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.number, self.task);
    v.since(kFactsEncoding, "", self.image);
  }
};

struct PastVersion {
  enum class Outcome : std::uint8_t { Unproven, Good, Failed };

  Version version;
  std::string author;
  Time at;  // The wall-clock time at which the version was created, or 0 if that is unknown.
  Outcome outcome = Outcome::Unproven;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.version, self.author, self.at, self.outcome);
  }
};

// A DataName links a volume name or a path in a Compose file to the folder in a service's volumes
// that holds its data.
struct DataName {
  // The volume name or the path in the Compose file, as in ComposeVolume::source.
  std::string source;
  // The folder in the volume that holds the data. Empty if the volume is not divided into folders.
  std::string folder;
  // False if the source has no storage, because the volume was created without folders and holds
  // the data of another source.
  bool stored = true;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.source, self.folder, self.stored);
  }
};

// A PathHome is what a Compose service remembers about the host paths that it mounts. See
// data/host_paths.hpp.
struct PathHome {
  // The machine on which the service must stay. Empty if the service can run on any machine.
  std::string hostname;
  std::vector<std::string> paths;  // The host paths that tie the service to the machine `hostname`.
  bool used = false;               // True once an instance has started on the machine `hostname`.
  bool created = false;            // True if the folders were created on all agents.
  // The host paths that are meant to be files, and so must never be created as folders.
  std::vector<std::string> files;

  friend bool operator==(const PathHome&, const PathHome&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.hostname, self.paths, self.used, self.created, self.files);
  }
};

// An instance of a service that has exited by itself with status 0, and is not replaced.
struct FinishedInstance {
  std::uint32_t version = 0;
  std::uint32_t index = 0;
  AgentId agent;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.version, self.index, self.agent);
  }
};

// A Service is the desired and the observed state of one service or job.
struct Service {
  enum class Stage : std::uint8_t { Waiting, Rolling, Done, Stopped };

  std::string name;
  Terms terms;
  Version target;
  std::optional<Version> stable;  // The latest version whose rollout has completed.
  // The version that was stable before `stable`, skipping plain restarts. A rollback returns to it.
  std::optional<Version> previous;
  std::uint32_t versions = 0;  // The highest version number that has been assigned so far.
  Stage stage = Stage::Waiting;
  // True if the service has been taken down. It is erased from the state when its last instance and
  // volume are gone.
  bool removed = false;
  // The number of failed instances of the target version since its rollout began.
  std::uint32_t failures = 0;
  // The number of the version that failed and was rolled back, or 0 if there is no such version.
  std::uint32_t undone = 0;
  std::string failure;  // A description of how the latest failed instance ended.
  // For a job: the time up to which its scheduled runs have been started or recorded as missed.
  Time scheduled = kTimeMax;
  std::vector<Instance> instances;  // The instances, in the order in which they were launched.

  Backoff backoff;
  // True if offers have been revived for the missing instances. Setting it to false makes the next
  // step revive them again.
  bool asked = false;
  // A message that says why the latest offers could not be used. Empty if no offer was rejected.
  std::string obstacle;
  // While `asked` is true: the time at which the service switches between sending a demand and
  // getting the offers of all agents. See OfferRequests.
  Time compares_from;
  // For each agent, the highest version whose image tag the agent has tried to pull from the
  // registry.
  std::map<AgentId, std::uint32_t> pulled;
  // A warning that says why instances may run an older image than the tag points to, or empty.
  std::string pull_warning;
  // A message that says why an instance of this service was last preempted, or empty.
  std::string preemption;
  Text lost_run;  // For a job: the task that was most recently added to `job.lost`.

  // The number of the version that has been promoted, and so rolls out without a canary.
  std::uint32_t promoted = 0;
  std::vector<PastVersion> history;  // The most recent versions, oldest first.
  std::vector<DataVolume> volumes;   // The persistent volumes of the instances, ordered by index.
  JobRecord job;
  // True if the service has a canary, and the next launch is for a missing instance of the stable
  // version instead of the canary.
  bool repairs_stable = false;
  std::uint32_t unplaced = 0;  // The number of instances that are waiting for offers.
  // What the service is waiting for, other than free capacity. The service is not complete while
  // this list has any item.
  std::vector<Condition> waits;
  // For each agent or place, the reason why it could not take an instance. `obstacle` is a summary
  // of this map.
  std::map<std::string, UnfitReason> unfit_reasons;
  // The time at which the policy must handle this service again. Earlier steps skip the service
  // unless `runs_every_step` is true.
  Time due{INT64_MIN};
  // True if every step must handle this service, because it waits for offers, listings or other
  // services.
  bool runs_every_step = false;
  std::uint64_t revision = 0;  // A number that changes whenever the service may have changed.
  Suspects suspects;
  // The agents to which the instances are tied, ordered by index. See binding.hpp.
  std::vector<Binding> bindings;
  // True if `instances` differs from 1 only because of `meseta scale`, and not because of the file.
  bool scaled = false;
  // While an update that changes the number of instances is in progress: the number before the
  // update, which a rollback restores.
  std::optional<std::uint32_t> instances_before;
  // True if, after a restore, the service runs a version that the backup did not contain. No new
  // instance can be launched then.
  bool adopted = false;
  Progress progress;
  // The address of the service in the private network, or 0. This address and `index_addresses`
  // stay assigned for as long as the service is in the state.
  Ip address = 0;
  // For a service with data: the address in the private network of each instance index.
  std::vector<Ip> index_addresses;

  // The moves, imports and exports that are in progress. Each volume index has at most one.
  std::vector<DataTransfer> transfers = {};
  // The volumes that no instance uses: new volumes that a transfer is filling, and old volumes that
  // a transfer has replaced.
  std::vector<DataVolume> copies = {};
  // The reason why the latest transfer failed, or empty. This field is not stored.
  std::string transfer_failure = {};
  Journal journal = {};

  Project project = {};
  std::vector<DataName> data_names = {};
  // The service name that appears in the ids of the volumes, which stays the same when the service
  // is renamed. If empty, the ids contain `name`. No two services have the same volume name.
  std::string volume_name = {};
  PathHome path_home = {};
  // Messages that `meseta up` and `meseta ps` show, each with the time at which it expires. This
  // field is not stored.
  std::map<std::string, Time> notices = {};
  // The user that a task runs as if it names no user. The policy copies it from Owner::user. This
  // field is not stored.
  std::string default_user = {};
  // The conditions that follow from the agents' abilities and the quotas. See
  // abilities/cluster_findings.hpp. This field is not stored.
  std::vector<Condition> findings = {};
  // The instances that have exited with status 0 and are not replaced. See
  // reconcile/finished_instances.hpp.
  std::vector<FinishedInstance> finished = {};
  // The logins for pulling the service's images, ordered by registry.
  std::vector<RegistryLogin> logins = {};

  [[nodiscard]] const std::string& name_in_volumes() const {
    return volume_name.empty() ? name : volume_name;
  }
  [[nodiscard]] bool has_data() const { return !target.task.data.empty(); }
  [[nodiscard]] bool stops_first() const {
    return terms.update.order == UpdateTerms::Order::StopFirst;
  }
  // Returns true if each instance is tied to an agent by a writable folder of that agent. See
  // binding.hpp.
  [[nodiscard]] bool has_bindings() const;
  // Returns true if each instance belongs to a particular volume or agent. See
  // reconcile/instance_slots.hpp.
  [[nodiscard]] bool has_slots() const { return has_data() || terms.everywhere || has_bindings(); }
  [[deprecated("use has_slots")]] [[nodiscard]] bool has_seats() const { return has_slots(); }
  // Returns the number of canary instances that the target version should have until it is
  // promoted, or 0 if it needs no promotion.
  [[nodiscard]] std::uint32_t canaries() const;
  // Returns the version with this number, or null if the service does not remember that version.
  [[nodiscard]] const Version* version(std::uint32_t number) const;
  [[nodiscard]] Instance* find(const Text& task);
  // Makes `version` the target, which begins to replace the current instances with instances of
  // that version.
  void aim_at(Version version);

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.terms, self.target, self.stable, self.previous, self.versions,
              self.stage, self.removed, self.failures, self.undone, self.failure, self.scheduled,
              self.instances);
    visit_for_namespaces(v, self.promoted, self.history, self.volumes, self.job);
    visit_for_availability(v, self.bindings, self.scaled, self.instances_before, self.adopted);
    visit_for_network(v, self.address, self.index_addresses);
    visit_for_copies(v, self.transfers, self.copies, self.journal);
    visit_for_identity(v, self.project, self.data_names, self.volume_name, self.path_home);
    visit_for_compose(v, self.finished, self.logins);
  }
};

// A ListingOrigin records which services file most recently defined a listing.
struct ListingOrigin {
  std::string listing;
  std::string file;  // The absolute path of the services file, as in ChangeFacts::file.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.listing, self.file);
  }
};

// A LaunchGap is a range of launch numbers, from `after` + 1 to `last`, that a state restored from
// a backup has no record of. Tasks with these numbers may exist.
struct LaunchGap {
  std::uint64_t after = 0;
  std::uint64_t last = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.after, self.last);
  }
};

// A Stray is an unknown instance: a task of the framework that this state has no record of
// launching.
struct Stray {
  AgentId agent;
  // True if a user has asked to stop the task, and the kill has not been sent yet.
  bool unwanted = false;
  bool runs = false;
  bool passes_check = false;
};

// A ChangeEffect is the desired state of one service after a change. A command waits until the
// service has reached that state.
struct ChangeEffect {
  std::string service;
  // The target version, or 0 if the service runs a version that the state has no record of.
  std::uint32_t version = 0;
  std::uint32_t instances = 0;
  // True if the change has neither started nor canceled a data transfer.
  bool keeps_transfers = false;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.service, self.version, self.instances, self.keeps_transfers);
  }
};

struct State {
  std::vector<Service> services;  // All services and jobs, ordered by name.
  std::vector<Listing> listings;
  std::uint64_t launches = 0;
  // The file that defined each listing. A listing from a state of format 1 has no entry here.
  std::vector<ListingOrigin> origins;
  std::vector<LaunchGap> gaps;
  // The running tasks that this state has no record of launching, keyed by task name. This field is
  // not stored.
  std::map<Text, Stray> strays;
  // True if a Change has modified the state since the latest step of the policy.
  bool edited = true;
  // True if the state is on hold after a restore from a backup. See reconcile/recovery.hpp.
  bool held = false;
  // True if a volume or a binding ties an instance to an agent that has GPUs, so the framework
  // needs the GPU capability to be offered that agent. This field is not stored.
  bool bound_to_gpus = false;
  // The effects of the latest change. This field is not stored.
  std::vector<ChangeEffect> effects = {};

  // Returns the service or job with this name, or null if there is none.
  [[nodiscard]] Service* find(std::string_view name);
  [[nodiscard]] const Service* find(std::string_view name) const;
  // Returns the names of the services whose addresses the task needs in order to start. Some of
  // these services may not exist.
  [[nodiscard]] std::vector<std::string> services_used_by(const TaskSpec& task) const;
  // Returns the first dependency that `service` must still wait for, or null.
  [[nodiscard]] const Service* awaited_by(const Service& service) const;
  // Returns the sorted roles that the framework needs for its tasks and volumes.
  [[nodiscard]] std::vector<Text> roles() const;
  [[nodiscard]] bool needs_gpus() const;
  // Records that the state was restored from a backup. It skips a range of launch numbers, so that
  // new tasks do not get the names of tasks that were launched after the backup.
  void note_restored(Time wall);

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.services, self.listings, self.launches);
    v.since(kFactsEncoding, "", self.origins);
    visit_for_namespaces(v, self.gaps);
    visit_for_availability(v, self.held);
  }
};

}  // namespace meseta::services
