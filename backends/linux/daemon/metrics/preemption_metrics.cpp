#include "backends/linux/daemon/metrics/preemption_metrics.hpp"

#include "engine/allocator/preemption_access.hpp"
#include "engine/master/loans.hpp"

namespace meseta {

void write_preemption_metrics(const Master& master, MetricWriter& out) {
  if (!master.options().preemption.enabled) return;
  const MasterStats& stats = master.stats();
  constexpr Metric kVictims{"master/preemptions/{cause}", "master_preemptions_total",
                            "Tasks that were preempted to free capacity."};
  out.add(kVictims, {"priority"}, stats.tasks_preempted - stats.tasks_preempted_for_loans);
  out.add(kVictims, {"loan"}, stats.tasks_preempted_for_loans);
  constexpr Metric kLost{"master/lost_work_secs/{resource}", "master_lost_work_seconds_total",
                         "Resources of preempted tasks, multiplied by their run time."};
  out.add(kLost, {"cpus"}, Quantity{static_cast<std::int64_t>(stats.lost_cpu_ms)});
  out.add(kLost, {"gpus"}, Quantity{static_cast<std::int64_t>(stats.lost_gpu_ms)});
  if (!master.leading()) return;
  const Allocator& allocator = *master.allocator();
  out.add({"allocator/holds", "allocator_holds", "Tasks for which capacity is being freed."}, {},
          Allocator::PreemptionAccess::holds_of(allocator).count);
  constexpr Metric kEnded{"allocator/holds/{outcome}", "allocator_holds_ended_total",
                          "Holds that have ended since the election."};
  out.add(kEnded, {"granted"}, allocator.stats().holds_granted);
  out.add(kEnded, {"dropped"}, allocator.stats().holds_dropped);
}

void write_loan_metrics(const Master& leader, const View& view, MetricWriter& out) {
  if (!leader.options().preemption.enabled) return;
  for (const auto& entry : loans_of(leader)) {
    const Text& role = entry.first;
    const RoleLoans& loans = entry.second;
    if (!view.sees_role(role)) continue;
    loans.borrowed.for_each([&](const ResourceName& name, Quantity amount) {
      out.add({"allocator/loans/roles/{role}/resources/{resource}/borrowed", "quota_borrowed",
               "Amount that the role borrows from other roles' guarantees."},
              {role.view(), name.view()}, amount);
    });
    const Quota* const quota = view.quota(role);
    if (quota == nullptr || !quota->lend) continue;
    quota->guarantee.for_each([&](const ResourceName& name, Quantity) {
      out.add({"allocator/loans/roles/{role}/resources/{resource}/lent", "quota_lent",
               "Amount of the role's guarantee that others use."},
              {role.view(), name.view()}, loans.lent.get(name));
    });
    out.add({"allocator/loans/roles/{role}/paused", "quota_lending_paused",
             "1 while a framework in the role receives offers without declaring a demand, else 0."},
            {role.view()}, std::uint64_t{loans.paused_by.empty() ? 0U : 1U});
  }
}

}  // namespace meseta
