#include "backends/linux/daemon/election/master_candidate.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/daemon/election/leader_lock.hpp"
#include "backends/linux/daemon/election/masters_page.hpp"

namespace meseta {

namespace {

constexpr Duration kReviewInterval = milliseconds(100);
// The minimum time for which an agent's probe is remembered. Agents probe once a second.
constexpr Duration kAgentProbeLifeMin = milliseconds(1'500);
constexpr Duration kAgentProbeLifeMax = seconds(6);
constexpr std::int64_t kDeferredTimeoutsMax = 4;

MasterFitness fitness_in(const CandidateReport& report) {
  return {.can_write = report.can_write,
          .certificate_expired = report.certificate_expired,
          .agents = report.probing_agents};
}

}  // namespace

MasterCandidate::MasterCandidate(Reactor& reactor, EventLog& log, const Master& master,
                                 Election& election, Options options)
    : reactor_(reactor),
      log_(log),
      master_(master),
      election_(election),
      options_(std::move(options)),
      writes_(std::make_shared<RegistryWriteMonitor>(options_.timeout)) {
  if (alone()) return;
  // With an election in a folder, the first master becomes the leader before the reactor runs, so
  // delay its first report until then. A standby would mistake an earlier report, which says that
  // the master does not lead, for a resignation.
  if (options_.remote_store) {
    review();
  } else {
    reactor_.after({}, [this] { review(); });
  }
}

void MasterCandidate::note_agent_probe(const std::string& process) {
  if (!alone()) agent_probes_.add(process, lease_clock());
}

CandidateReport MasterCandidate::own_report() const {
  const bool leads = master_.leading();
  const std::string trouble = writes_->problem();
  return {.address = options_.address,
          .version = MESETA_VERSION,
          .leads = leads,
          .can_write = trouble.empty(),
          .certificate_expired = options_.tls && options_.tls->has_expired(),
          .probing_agents = leads ? 0 : agents_asking_,
          .wait_reason = leads || !other_leader_.empty() || !trouble.empty()
                             ? trouble
                             : election_.wait_reason(),
          .key = key_};
}

void MasterCandidate::review() {
  reactor_.after(kReviewInterval, [this] { review(); });
  if (!election_.has_valid_lease()) election_.resign();
  agents_asking_ = agent_probes_.count_since(
      lease_clock() - std::clamp(options_.timeout / 2, kAgentProbeLifeMin, kAgentProbeLifeMax));
  const CandidateReport report = own_report();
  election_.report(report);
  if (!leader().empty()) defers_since_.reset();
  if (report.leads) consider_handover(report);
}

std::vector<MasterFitness> MasterCandidate::standbys() const {
  std::vector<MasterFitness> found;
  for (const CandidateReport& report : election_.others()) {
    if (report.current && !report.leads) found.push_back(fitness_in(report));
  }
  return found;
}

void MasterCandidate::consider_handover(const CandidateReport& own) {
  const Time now = lease_clock();
  if (std::exchange(epoch_, master_.epoch()) != master_.epoch()) handover_.elected(now);
  MasterFitness fitness = fitness_in(own);
  fitness.agents = master_.agents_reached();
  auto reason = handover_.decide(fitness, master_.agents_known(), standbys(), now);
  // After a failed write, a remote store accepts no further writes until the next election. So the
  // master resigns even if there is no standby.
  if (options_.remote_store && writes_->has_failed()) reason = Handover::Reason::CannotWrite;
  if (!reason) {
    no_reason_at_ = now;
    return;
  }
  // Wait a second before resigning, so that all standbys have read which master has a valid
  // certificate.
  if (reason == Handover::Reason::CertificateEnded && now - no_reason_at_ < seconds(1)) return;
  const std::string why =
      std::string(describe(*reason)) + (own.can_write ? "" : ": " + own.wait_reason);
  log_.write(LogLevel::Warning, "handing_over", {{"why", why}});
  election_.resign();
}

// Returns true if this master should let a fitter master lead first. It defers only for a limited
// time, because the other master may never manage to become the leader.
bool MasterCandidate::should_defer() {
  if (!Handover::should_defer(fitness_in(own_report()), standbys())) return false;
  if (!defers_since_) defers_since_ = lease_clock();
  return lease_clock() - *defers_since_ < options_.timeout * kDeferredTimeoutsMax;
}

std::string MasterCandidate::leader() const {
  if (master_.leading()) return options_.address;
  for (const CandidateReport& report : election_.others()) {
    if (report.address == other_leader_ && report.current && !report.leads) return "";
  }
  return other_leader_;
}

std::string MasterCandidate::why_no_leader() const {
  if (!leader().empty()) return "";
  if (std::string own = election_.wait_reason(); !own.empty() && other_leader_.empty()) return own;
  for (const CandidateReport& report : election_.others()) {
    if (report.current && !report.wait_reason.empty())
      return report.address + ": " + report.wait_reason;
  }
  const std::string trouble = writes_->problem();
  return trouble.empty() ? "an election is in progress" : trouble;
}

std::string MasterCandidate::key_problem() const {
  if (alone()) return "";
  if (key_ == 0) return "the leader has no key for secrets";
  for (const CandidateReport& report : election_.others()) {
    if (report.key == key_) continue;
    return "the master " + report.address +
           (report.key == 0 ? " reports no key for secrets" : " has a different key for secrets");
  }
  return "";
}

HttpResponse MasterCandidate::page() const {
  std::vector<CandidateReport> masters = election_.others();
  masters.push_back(own_report());
  return masters_page(std::move(masters), leader(), why_no_leader());
}

}  // namespace meseta
