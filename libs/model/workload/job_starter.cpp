#include "model/workload/job_starter.hpp"

#include <algorithm>

#include "model/workload/placement_ledger.hpp"

namespace meseta {

void JobRunner::JobStarter::hold(std::span<const Offer> offers, Calls&) {
  HeldOffers& all = held();
  for (const Offer& offer : offers) all.add(offer);
}

std::uint64_t JobRunner::JobStarter::inspect_capacity(const JobQueue::Job& job,
                                                      std::vector<Seen>& seen) {
  HeldOffers& offers = held();
  const PlacementLedger* const book = rules();
  const std::span<const JobQueue::Agent> agents = offers.agents();
  const Need& need = need_of(job);
  std::uint64_t copies = 0;
  for (std::uint32_t agent = 0; agent < agents.size(); ++agent) {
    if (!offers.has(agent) || !need.accepts(agents[agent].model)) continue;
    const JobQueue::Agent& on = agents[agent];
    const std::uint32_t fitting = on.free.copies(need, job.tasks);
    std::uint32_t most = fitting;
    if (book != nullptr && fitting > 0)
      most = book->allows(need.kind, on.site) ? book->most(need.kind, on.site) : 0;
    copies += std::min(fitting, most);
    seen.push_back(
        {offers.agent_class(agent), most < fitting ? Obstacle::Rule : on.free.lack(need)});
  }
  return copies;
}

Ref<Resources> JobRunner::JobStarter::resources_of(const Job& job, const JobQueue::Share& share,
                                                   std::uint32_t nth) const {
  const Ref<Resources>& plain = runner_.placer().resources(job.entry.need);
  return share.cards.empty() ? plain : with_cards(*plain, share.cards[nth]);
}

}  // namespace meseta
