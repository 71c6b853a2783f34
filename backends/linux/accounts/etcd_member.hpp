// EtcdMember is a client of the member of etcd that runs beside a master, for its upkeep and for
// changes of the members. Its calls block.
//
// A new member is a learner first, which has no vote: a voter that never starts would stop a
// cluster of one. An error of the kind Unavailable can pass within seconds.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/io/net/http_client.hpp"
#include "engine/base/error.hpp"

namespace meseta::accounts {

// Refuses unless an etcd of the version `own` can join members of the version `cluster`. Without
// such a version, `own` must only be new enough for a master.
[[nodiscard]] Result<void> check_etcd_versions(const std::string& own, const std::string& cluster);

class EtcdMember {
 public:
  struct Entry {
    std::string id;
    std::string name;  // Empty until it has started.
    std::string peer_url;
    bool is_learner = false;
  };
  struct Status {
    std::int64_t bytes = 0;
    std::int64_t used_bytes = 0;
    std::string revision;
    bool has_leader = false;
    bool is_full = false;
  };

  [[nodiscard]] static Result<EtcdMember> of(const MachineFolder& folder,
                                             const MachineRecord& record);

  [[nodiscard]] ErrorOr<Status> status() const;
  // Returns the version that all members have agreed on, such as 3.5.0.
  [[nodiscard]] ErrorOr<std::string> cluster_version() const;
  [[nodiscard]] ErrorOr<std::vector<Entry>> members() const;
  [[nodiscard]] ErrorOr<void> add_learner(const std::string& peer_url) const;
  [[nodiscard]] ErrorOr<void> promote(const Entry& member) const;
  [[nodiscard]] ErrorOr<void> set_peer_url(const Entry& member, const std::string& url) const;
  [[nodiscard]] ErrorOr<void> remove(const Entry& member) const;
  // Gives unused room back, and lets a full store take writes again. The member pauses meanwhile.
  [[nodiscard]] ErrorOr<void> shrink(const Status& status) const;

 private:
  explicit EtcdMember(HttpClient client) : client_(std::move(client)) {}

  [[nodiscard]] ErrorOr<Json> call(const std::string& name, const std::string& body,
                                   simdjson::dom::parser& parser) const;
  [[nodiscard]] ErrorOr<void> order(const std::string& name, const std::string& body) const;

  HttpClient client_;
};

}  // namespace meseta::accounts
