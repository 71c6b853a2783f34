// State is all that the scheduler of services knows: what is wanted, and what runs.
//
//     Waiting --> Rolling --> Done        a service: its instances are replaced by the target's
//                    |                    a job: one run, with its retries
//                    +------> Stopped     too many instances have failed
//
// A service waits until those that it depends on are Done. While it is Waiting or Stopped, the
// stable version replaces instances that end. What visit_fields() names survives the process.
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

// From this encoding on, the state has what ChangeFacts have said.
inline constexpr std::uint32_t kFactsEncoding = 9;

struct Version {
  std::uint32_t number = 0;  // Counted from 1 for each service.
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
  Time at;  // By the wall clock. 0: unknown.
  Outcome outcome = Outcome::Unproven;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.version, self.author, self.at, self.outcome);
  }
};

// The name that a Compose project has for a part of the volumes of a service.
struct DataName {
  std::string source;  // As in ComposeVolume.
  std::string folder;  // Empty if the volume has no folders.
  // False if the source has no place, because the volume was made without folders for another one.
  bool stored = true;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.source, self.folder, self.stored);
  }
};

// What a Compose service remembers about its paths of agents. See host_paths.hpp.
struct PathHome {
  std::string hostname;            // The machine on which the service stays. Empty: any.
  std::vector<std::string> paths;  // The folders because of which it stays there.
  bool used = false;               // True once an instance has started there.
  bool created = false;            // True if the folders were created on all agents.
  std::vector<std::string> files;  // The paths that must never be created as folders.

  friend bool operator==(const PathHome&, const PathHome&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.hostname, self.paths, self.used, self.created, self.files);
  }
};

// An instance of a service that has exited with 0 by itself, and is not replaced.
struct FinishedInstance {
  std::uint32_t version = 0;
  std::uint32_t index = 0;
  AgentId agent;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.version, self.index, self.agent);
  }
};

// A service or a job.
struct Service {
  enum class Stage : std::uint8_t { Waiting, Rolling, Done, Stopped };

  std::string name;
  Terms terms;
  Version target;
  std::optional<Version> stable;    // The latest version that was Done.
  std::optional<Version> previous;  // The stable version before that, with another task.
  std::uint32_t versions = 0;       // The highest number so far.
  Stage stage = Stage::Waiting;
  bool removed = false;             // It is forgotten with its last instance and volume.
  std::uint32_t failures = 0;       // Of the target, since it began Rolling.
  std::uint32_t undone = 0;         // The version that has failed and was rolled back. 0: none.
  std::string failure;              // How the latest failed instance ended.
  Time scheduled = kTimeMax;        // Of a job: its schedule was followed up to this time.
  std::vector<Instance> instances;  // In the order of their launches.

  Backoff backoff;
  bool asked = false;    // Offers were revived for the instances that are missing.
  std::string obstacle;  // Why the latest offers did not fit.
  Time compares_from;    // While `asked`: the end of its patience, see OfferRequests.
  std::map<AgentId, std::uint32_t> pulled;  // The highest version whose tag an agent has asked for.
  std::string pull_warning;  // Why instances may not have the present image of the tag.
  std::string preemption;    // Why its latest victim has ended.
  Text lost_run;             // Of a job: the latest task in `job.lost`.

  std::uint32_t promoted = 0;        // The version that needs no canary.
  std::vector<PastVersion> history;  // The latest versions, the oldest first.
  std::vector<DataVolume> volumes;   // Ordered by index.
  JobRecord job;
  bool repairs = false;        // Beside its canary it lacks instances of the stable version.
  std::uint32_t unplaced = 0;  // Instances that wait for offers.
  // What it waits for other than room. It is not complete while there is any.
  std::vector<Condition> waits;
  std::map<std::string, Misfit> misfits;  // What `obstacle` sums up, by agent or place.
  Time due{INT64_MIN};                    // Steps before this time leave it out,
  bool watchful = false;                  // unless it waits for offers, listings or other services.
  std::uint64_t revision = 0;             // It gets a new one whenever it may have changed.
  Suspects suspects;
  std::vector<Binding> bindings;  // Ordered by index.
  bool scaled = false;            // Only `meseta scale` has made `instances` other than 1.
  // The number of instances before an update that has changed it, until the update is complete.
  std::optional<std::uint32_t> instances_before;
  bool adopted = false;  // It runs a version that the state lacks, so none can be launched.
  Progress progress;
  // In the private network. They stay for as long as the service is known.
  Ip address = 0;
  std::vector<Ip> index_addresses;  // With data: one for each index.

  std::vector<DataTransfer> transfers = {};  // At most one for each index.
  // The volumes that no instance uses: those that transfers fill, and those that they have
  // replaced.
  std::vector<DataVolume> copies = {};
  std::string transfer_failure = {};  // Of the latest transfer. Not stored.
  Journal journal = {};

  Project project = {};
  std::vector<DataName> data_names = {};
  // What the ids of its volumes have in place of `name`, which a rename does not change. Empty: the
  // name. No two services have the same one.
  std::string volume_name = {};
  PathHome path_home = {};
  // Sentences that `up` and `ps` print, each with the time until which they do. Not stored.
  std::map<std::string, Time> notices = {};
  std::string usual_user = {};  // `user` of the Owner, which the policy copies here. Not stored.
  std::vector<Condition> findings = {};         // See abilities/cluster_findings.hpp. Not stored.
  std::vector<FinishedInstance> finished = {};  // See reconcile/finished_instances.hpp.
  std::vector<RegistryLogin> logins = {};       // For its images, ordered by registry.

  [[nodiscard]] const std::string& name_in_volumes() const {
    return volume_name.empty() ? name : volume_name;
  }
  [[nodiscard]] bool has_data() const { return !target.task.data.empty(); }
  [[nodiscard]] bool stops_first() const {
    return terms.update.order == UpdateTerms::Order::StopFirst;
  }
  [[nodiscard]] bool has_bindings() const;  // See binding.hpp.
  // Each instance belongs to a volume or to an agent, see instance_slots.hpp.
  [[nodiscard]] bool has_slots() const { return has_data() || terms.everywhere || has_bindings(); }
  [[deprecated("use has_slots")]] [[nodiscard]] bool has_seats() const { return has_slots(); }
  // The instances of the target that wait for a promotion. 0: it needs none.
  [[nodiscard]] std::uint32_t canaries() const;
  // Null if it has forgotten this version.
  [[nodiscard]] const Version* version(std::uint32_t number) const;
  [[nodiscard]] Instance* find(const Text& task);
  // Begins to replace the instances by those of this version.
  void aim_at(Version version);

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.terms, self.target, self.stable, self.previous, self.versions,
              self.stage, self.removed, self.failures, self.undone, self.failure, self.scheduled,
              self.instances);
    visit_later(v, self.promoted, self.history, self.volumes, self.job);
    visit_for_availability(v, self.bindings, self.scaled, self.instances_before, self.adopted);
    visit_for_network(v, self.address, self.index_addresses);
    visit_for_copies(v, self.transfers, self.copies, self.journal);
    visit_for_identity(v, self.project, self.data_names, self.volume_name, self.path_home);
    visit_for_compose(v, self.finished, self.logins);
  }
};

// Which services file has named a listing last.
struct ListingOrigin {
  std::string listing;
  std::string file;  // As in ChangeFacts.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.listing, self.file);
  }
};

// Numbers of launches that a state may have lost: above `after`, up to `last`.
struct LaunchGap {
  std::uint64_t after = 0;
  std::uint64_t last = 0;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.after, self.last);
  }
};

// A task of the framework that this state has not launched.
struct Stray {
  AgentId agent;
  bool unwanted = false;  // A user has asked for its end.
  bool runs = false;
  bool passes_check = false;
};

// A ChangeEffect is what a change has made of one service. A command waits until that is reached.
struct ChangeEffect {
  std::string service;
  std::uint32_t version = 0;  // 0: the service runs a version that the state does not know.
  std::uint32_t instances = 0;
  bool keeps_transfers = false;  // True if the change has neither begun nor called off a transfer.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.service, self.version, self.instances, self.keeps_transfers);
  }
};

struct State {
  std::vector<Service> services;  // Ordered by name.
  std::vector<Listing> listings;
  std::uint64_t launches = 0;
  std::vector<ListingOrigin> origins;  // Listings from state of format 1 have none.
  std::vector<LaunchGap> gaps;
  std::map<Text, Stray> strays;            // Not stored.
  bool edited = true;                      // By a Change, since the latest step.
  bool held = false;                       // See recovery.hpp.
  bool bound_to_gpus = false;              // An instance needs an agent that has GPUs. Not stored.
  std::vector<ChangeEffect> effects = {};  // What the latest change has done. Not stored.

  // Null if there is none of this name.
  [[nodiscard]] Service* find(std::string_view name);
  [[nodiscard]] const Service* find(std::string_view name) const;
  // The services whose addresses it needs to start. Some may not exist.
  [[nodiscard]] std::vector<std::string> used_by(const TaskSpec& task) const;
  // The first dependency that is not ready for it, or null.
  [[nodiscard]] const Service* awaited_by(const Service& service) const;
  // The roles in which tasks can be launched, sorted.
  [[nodiscard]] std::vector<Text> roles() const;
  [[nodiscard]] bool needs_gpus() const;
  // It is from a backup. Later tasks get other names than those that it may have lost.
  void note_restored(Time wall);

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.services, self.listings, self.launches);
    v.since(kFactsEncoding, "", self.origins);
    visit_later(v, self.gaps);
    visit_for_availability(v, self.held);
  }
};

}  // namespace meseta::services
