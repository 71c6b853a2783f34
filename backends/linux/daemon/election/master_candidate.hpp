// MasterCandidate is a master among the others: it reports how useful it is, reads their reports,
// and lets a more useful one lead.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/daemon/election/agent_probes.hpp"
#include "backends/linux/daemon/election/election.hpp"
#include "backends/linux/daemon/election/write_watch.hpp"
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
    bool alone = true;  // There can be no other masters.
    bool remote_store = false;
    Duration timeout;  // Of the session or the lease.
    std::shared_ptr<const Tls> tls;
  };

  // All references must outlive it. It must exist as long as the reactor runs.
  MasterCandidate(Reactor& reactor, EventLog& log, const Master& master, Election& election,
                  Options options);

  void set_leader(const std::string& other) { other_ = other; }
  void set_key(std::uint32_t id) { key_ = id; }  // See CandidateReport::key.
  void note_agent_probe(const std::string& process);
  [[nodiscard]] bool alone() const { return options_.alone; }
  [[nodiscard]] const std::shared_ptr<WriteWatch>& writes() const { return writes_; }
  [[nodiscard]] bool defers();

  // Another master that leads or is about to. Empty: none.
  [[nodiscard]] const std::string& other() const { return other_; }
  [[nodiscard]] std::string leader() const;         // This one or another. Empty: none.
  [[nodiscard]] std::string why_no_leader() const;  // Empty if there is one.
  // Names a master that is not known to have this one's key for secrets. Empty if there is none.
  [[nodiscard]] std::string key_obstacle() const;
  [[nodiscard]] HttpResponse page() const;

 private:
  void review();
  void consider_handover(const CandidateReport& own);
  [[nodiscard]] std::vector<MasterFitness> standbys() const;
  [[nodiscard]] CandidateReport own() const;

  Reactor& reactor_;
  EventLog& log_;
  const Master& master_;
  Election& election_;
  Options options_;
  std::shared_ptr<WriteWatch> writes_;
  Handover handover_{options_.timeout};
  Epoch epoch_;  // The latest of which handover_ knows.
  std::optional<Time> defers_since_;
  Time no_reason_at_;  // When it last had no reason to hand over.
  AgentProbes agent_probes_;
  std::uint32_t agents_asking_ = 0;
  std::uint32_t key_ = 0;
  std::string other_;
};

}  // namespace meseta
