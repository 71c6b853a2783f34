#include "model/workload/slurm_limit_book.hpp"

#include <algorithm>

namespace meseta {

const SlurmLimitBook::Counter* SlurmLimitBook::Claim::blocking_limit(
    std::span<const JobQueue::Share> shares) const {
  for (const Counter* const counter : enforced) {
    std::int64_t more = amounts[counter->kind];
    if (counter->kind == SlurmLimits::Nodes) {
      more = 0;
      for (const auto& share : shares) more += counter->jobs_by_node.contains(share.agent) ? 0 : 1;
    }
    if (counter->used + more > counter->most) return counter;
  }
  return nullptr;
}

const SlurmLimitBook::Counter* SlurmLimitBook::Claim::permanent_limit() const {
  for (const Counter* const counter : enforced) {
    if (amounts[counter->kind] > counter->most) return counter;
  }
  return nullptr;
}

void SlurmLimitBook::Claim::count(std::span<const JobQueue::Share> shares,
                                  std::int64_t sign) const {
  for (Counter* const counter : counted) {
    if (counter->kind != SlurmLimits::Nodes) {
      counter->used += sign * amounts[counter->kind];
      continue;
    }
    for (const JobQueue::Share& share : shares) {
      std::int64_t& jobs = counter->jobs_by_node[share.agent];
      jobs += sign;
      if (jobs == 0) counter->jobs_by_node.erase(share.agent);
    }
    counter->used = std::ssize(counter->jobs_by_node);
  }
}

SlurmLimitBook::Kinds SlurmLimitBook::add(const SlurmLimits& limits, const std::string& owner,
                                          Kinds replaced, Claim& to) {
  for (std::size_t kind = 0; kind < replaced.size(); ++kind) {
    if (!limits.most[kind] || to.amounts[kind] == 0) continue;
    const Counter fresh{.name = SlurmLimits::kNames[kind] + (" of " + owner),
                        .kind = static_cast<SlurmLimits::Kind>(kind),
                        .most = limits.most[kind].value_or(0)};
    to.counted.push_back(&counters_.try_emplace(fresh.name, fresh).first->second);
    if (!replaced[kind]) to.enforced.push_back(to.counted.back());
    replaced[kind] = true;
  }
  return replaced;
}

SlurmLimitBook::Claim SlurmLimitBook::claim(const TraceJob& job,
                                            std::span<const SlurmQos* const> qos,
                                            std::span<const SlurmAssociation* const> associations) {
  const std::int64_t tasks = job.tasks;
  Claim job_claim{.amounts = {1, (job.cpus_milli * tasks + 999) / 1000, job.mem_mib * tasks,
                              job.cards * tasks, std::max(job.accounting.nodes, 1U)}};
  const std::string user = "user " + job.accounting.user.str() + " in ";
  const std::string account = "account " + job.accounting.account.str();
  Kinds of_group{};
  Kinds of_user{};
  Kinds of_account{};
  for (const SlurmQos* const one : qos) {
    const std::string name = "QOS " + one->name;
    of_group = add(one->limits, name, of_group, job_claim);
    of_user = add(one->per_user, user + name, of_user, job_claim);
    of_account = add(one->per_account, (account + " in ") += name, of_account, job_claim);
  }
  for (const SlurmAssociation* const one : associations) {
    add(one->limits, one->user ? user + account : "account " + one->name, of_group, job_claim);
    if (!one->jobs_max) continue;
    add({{one->jobs_max}}, user + account + " (MaxJobs)",
        {of_user[SlurmLimits::Jobs] || of_account[SlurmLimits::Jobs]}, job_claim);
  }
  return job_claim;
}

}  // namespace meseta
