// MasterCandidate represents this master in the election. It reports how fit the master is to lead,
// reads the reports of the other masters, and hands the leadership over to a fitter master.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/daemon/election/agent_probes.hpp"
#include "backends/linux/daemon/election/election.hpp"
#include "backends/linux/daemon/election/registry_write_monitor.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "backends/linux/io/net/tls.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/master/handover.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class MasterCandidate {
 public:
  struct Options {
    std::string address;
    bool alone = true;  // True if the cluster cannot have any other master.
    bool remote_store = false;
    Duration timeout;  // The timeout of the store's session, or of the lease in a folder.
    std::shared_ptr<const Tls> tls;
  };

  // The referenced objects must outlive the candidate. The candidate must exist for as long as the
  // reactor runs.
  MasterCandidate(Reactor& reactor, EventLog& log, const Master& master, Election& election,
                  Options options);

  void set_leader(const std::string& other) { other_leader_ = other; }
  // Sets the id of this master's key for secrets, which is published as CandidateReport::key.
  void set_key(std::uint32_t id) { key_ = id; }
  void note_agent_probe(const std::string& process);
  [[nodiscard]] bool alone() const { return options_.alone; }
  [[nodiscard]] const std::shared_ptr<RegistryWriteMonitor>& writes() const { return writes_; }
  [[nodiscard]] bool should_defer();

  // Returns the address of another master that leads or is about to lead, or an empty string.
  [[nodiscard]] const std::string& other_leader() const { return other_leader_; }
  // Returns the address of the leader, which may be this master, or an empty string if there is
  // none.
  [[nodiscard]] std::string leader() const;
  // Returns the reason why there is no leader, or an empty string if there is a leader.
  [[nodiscard]] std::string why_no_leader() const;
  // Returns a message that names a master that is not known to have the same key for secrets as
  // this master. Returns an empty string if all masters have the same key.
  [[nodiscard]] std::string key_problem() const;
  [[nodiscard]] HttpResponse page() const;

 private:
  void review();
  void consider_handover(const CandidateReport& own);
  [[nodiscard]] std::vector<MasterFitness> standbys() const;
  [[nodiscard]] CandidateReport own_report() const;

  Reactor& reactor_;
  EventLog& log_;
  const Master& master_;
  Election& election_;
  Options options_;
  std::shared_ptr<RegistryWriteMonitor> writes_;
  Handover handover_{options_.timeout};
  Epoch epoch_;  // The latest epoch whose election was reported to `handover_`.
  std::optional<Time> defers_since_;
  // The latest time at which this leader had no reason to hand over the leadership.
  Time no_reason_at_;
  AgentProbes agent_probes_;
  std::uint32_t agents_asking_ = 0;
  std::uint32_t key_ = 0;
  std::string other_leader_;
};

}  // namespace meseta
