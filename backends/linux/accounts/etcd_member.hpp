// EtcdMember is a client for the etcd member that runs on the same machine as a master. It is used
// for maintenance and for membership changes. All calls block.
//
// A new member first joins as a learner, which has no vote, because a voting member that never
// starts would make a one-member cluster lose its quorum. An error of the kind Unavailable may be
// temporary and clear within seconds.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/io/net/http_client.hpp"
#include "engine/base/error.hpp"

namespace meseta::accounts {

// Fails unless an etcd of version `own` can join an etcd cluster of version `cluster`. If `cluster`
// is empty or not a version, only checks that `own` is at least 3.4, which a master needs.
[[nodiscard]] Result<void> check_etcd_versions(const std::string& own, const std::string& cluster);

class EtcdMember {
 public:
  struct Entry {
    std::string id;
    std::string name;  // The member's name. Empty until the member has started for the first time.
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
  // Defragments the database to release unused disk space. If the database is full, also compacts
  // it and clears the NOSPACE alarm, so that it accepts writes again. The member does not serve
  // requests while it defragments.
  [[nodiscard]] ErrorOr<void> defragment(const Status& status) const;

 private:
  explicit EtcdMember(HttpClient client) : client_(std::move(client)) {}

  [[nodiscard]] ErrorOr<Json> call(const std::string& name, const std::string& body,
                                   simdjson::dom::parser& parser) const;
  [[nodiscard]] ErrorOr<void> send_command(const std::string& name, const std::string& body) const;

  HttpClient client_;
};

}  // namespace meseta::accounts
