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

#include "services/image_choice.hpp"
#include "services/instance.hpp"
#include "services/stack.hpp"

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

// The growing delay between a failure and the next launch.
class Backoff {
 public:
  void fail(const Terms& terms, Time now);
  [[nodiscard]] Time until() const { return until_; }

 private:
  Duration delay_;
  Time until_{INT64_MIN};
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
  bool removed = false;             // It is forgotten when its last instance has ended.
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
  Text lost_run;             // Of a job: its latest run, if that is gone for no known reason.

  [[nodiscard]] Instance* find(const Text& task);
  // Begins to replace the instances by those of this version.
  void aim_at(Version version);

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.terms, self.target, self.stable, self.previous, self.versions,
              self.stage, self.removed, self.failures, self.undone, self.failure, self.scheduled,
              self.instances);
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

struct State {
  std::vector<Service> services;  // Ordered by name.
  std::vector<Listing> listings;
  std::uint64_t launches = 0;
  std::vector<ListingOrigin> origins;  // Listings from state of format 1 have none.

  // Null if there is none of this name.
  [[nodiscard]] Service* find(std::string_view name);
  [[nodiscard]] const Service* find(std::string_view name) const;
  // The first dependency that is not Done, or null.
  [[nodiscard]] const Service* awaited_by(const Service& service) const;
  // The roles in which tasks can be launched, sorted.
  [[nodiscard]] std::vector<Text> roles() const;
  [[nodiscard]] bool needs_gpus() const;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.services, self.listings, self.launches);
    v.since(kFactsEncoding, "", self.origins);
  }
};

}  // namespace meseta::services
