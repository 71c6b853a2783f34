#include "backends/sim/checkers/checkers.hpp"

#include <utility>

#include "backends/sim/checkers/authorization_checker.hpp"
#include "backends/sim/checkers/capacity_checker.hpp"
#include "backends/sim/checkers/conservation_checker.hpp"
#include "backends/sim/checkers/cycle_checker.hpp"
#include "backends/sim/checkers/data_checker.hpp"
#include "backends/sim/checkers/drain_checker.hpp"
#include "backends/sim/checkers/job_checker.hpp"
#include "backends/sim/checkers/loan_checker.hpp"
#include "backends/sim/checkers/memory_checker.hpp"
#include "backends/sim/checkers/minimum_checker.hpp"
#include "backends/sim/checkers/offer_checker.hpp"
#include "backends/sim/checkers/presence_checker.hpp"
#include "backends/sim/checkers/quota_checker.hpp"
#include "backends/sim/checkers/rate_checker.hpp"
#include "backends/sim/checkers/recognition_checker.hpp"
#include "backends/sim/checkers/reconciliation_checker.hpp"
#include "backends/sim/checkers/registry_checker.hpp"
#include "backends/sim/checkers/room_checker.hpp"
#include "backends/sim/checkers/service_checker.hpp"
#include "backends/sim/checkers/shortfall_meter.hpp"
#include "backends/sim/checkers/succession_checker.hpp"
#include "backends/sim/checkers/update_checker.hpp"
#include "backends/sim/checkers/victim_checker.hpp"
#include "model/components/volume_use.hpp"
#include "modules/loader/modules.hpp"

namespace meseta {

Checkers::Checkers(const ScenarioComponents& cast, Place first, Time start)
    : cast_(cast), violations_(start) {
  std::vector<Ref<AgentInfo>> agents;
  for (std::uint32_t i = 0; i < cast.count(Boot::Role::Agent); ++i) {
    agents.push_back(cast.agent(i));
  }
  own(std::make_unique<CapacityChecker>(first, agents));
  own(std::make_unique<ConservationChecker>());
}

void Checkers::own(std::unique_ptr<Checker> checker) {
  add(*checker);
  owned_.push_back(std::move(checker));
}

void Checkers::add(Checker& checker) {
  checker.report_to(violations_);
  checker_list_.add(checker);
}

void Checkers::watch(Dispatcher& dispatcher, const SimClock& clock, const Scenario& scenario,
                     Observer* next) {
  const PolicySpec& policy = scenario.policy;
  clock_ = &clock;
  next_ = next;
  own(std::make_unique<UpdateChecker>());
  own(std::make_unique<RegistryChecker>());
  own(std::make_unique<SuccessionChecker>());
  own(std::make_unique<OfferChecker>());
  auto kept = std::make_unique<LeaderBooks>(policy.rate_limits);
  const LeaderBooks& books = *kept;
  own(std::move(kept));
  own(std::make_unique<ReconciliationChecker>(books));
  own(std::make_unique<MemoryChecker>(books));
  own(std::make_unique<RecognitionChecker>(books));
  own(std::make_unique<QuotaChecker>(books, policy.quotas));
  own(std::make_unique<AuthorizationChecker>(books, policy.acls, process_modules().authorizer()));
  own(std::make_unique<RateChecker>(books, policy.rate_limits));
  own(std::make_unique<PresenceChecker>(
      dispatcher, books,
      PresenceChecker::Options{
          .first = {policy.masters},
          .patience = patience_with(scenario),
          .has_namespace = cast_.services_index() &&
                           !scenario.frameworks.back().changes.front().stack.space.empty()}));
  if (cast_.services_index()) {
    own(std::make_unique<ServiceChecker>(cast_));
    own(std::make_unique<DataChecker>(cast_, moves_data(scenario)));
    own(std::make_unique<DrainChecker>());
    own(std::make_unique<MinimumChecker>(cast_));
    own(std::make_unique<JobChecker>(cast_, policy.agent_reregister_timeout));
    auto meter = std::make_unique<ShortfallMeter>(cast_);
    meter_ = meter.get();
    own(std::move(meter));
  }
  if (policy.preemption.enabled) {
    auto more = std::make_unique<PreemptionBooks>(books, policy);
    const PreemptionBooks& preemption = *more;
    own(std::move(more));
    own(std::make_unique<VictimChecker>(preemption));
    own(std::make_unique<RoomChecker>(preemption));
    own(std::make_unique<CycleChecker>(preemption));
    own(std::make_unique<LoanChecker>(preemption, scenario, clock.now()));
  }
  dispatcher.observe(this);
}

void Checkers::handled(const Handled& what, std::span<const Want> wants) {
  checker_list_.show(what, wants, clock_->now());
  if (next_ != nullptr) next_->handled(what, wants);
}

std::vector<Shortfall> Checkers::shortfalls(Time now) const {
  return meter_ == nullptr ? std::vector<Shortfall>() : meter_->shortfalls(now);
}

void Checkers::launched(const Run& run, Time now) {
  for (Checker* const checker : checker_list_.all()) checker->launched(run, now);
}

void Checkers::preempted(const TaskId& task, const Ref<PreemptionCause>& cause, Time now) {
  for (Checker* const checker : checker_list_.all()) checker->preempted(task, cause, now);
}

void Checkers::ended(const Run& run, TaskState state, Time now) {
  for (Checker* const checker : checker_list_.all()) checker->ended(run, state, now);
}

void Checkers::gone(const Run& run, Time now) {
  for (Checker* const checker : checker_list_.all()) checker->gone(run, now);
}

void Checkers::prefetch(Place place) const {
  static_cast<const CapacityChecker&>(*owned_.front()).prefetch(place);
}

void Checkers::look(const Sight& sight) {
  for (Checker* const checker : checker_list_.all()) checker->look(sight);
}

void Checkers::compacted(Epoch epoch, const std::vector<Record>& written) {
  for (Checker* const checker : checker_list_.all()) checker->compacted(epoch, written);
}

void Checkers::restored(std::size_t records, Time now) {
  for (Checker* const checker : checker_list_.all()) checker->restored(records, now);
}

}  // namespace meseta
