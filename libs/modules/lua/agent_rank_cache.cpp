#include "modules/lua/agent_rank_cache.hpp"

#include <bit>

namespace meseta::lua {

namespace {

// A visitor that hashes the fields of a value. It is much cheaper than a Digest, and collisions are
// harmless, because keys are also compared for equality.
struct FieldHash {
  void operator()(const char* /*name*/, std::uint64_t word) {
    sum = std::rotl(sum, 23) + word * 0x9e3779b97f4a7c15U;
  }
  void operator()(const char* name, Quantity amount) {
    (*this)(name, static_cast<std::uint64_t>(amount.milli));
  }
  void operator()(const char* name, const Quantities::Amount& amount) {
    (*this)(name, amount.quantity);
  }
  template <class Item>
  void operator()(const char* name, const Ref<std::vector<Item>>& items) {
    if (!items) return;
    for (const Item& item : *items) (*this)(name, item);
  }

  std::uint64_t sum = 0;
};

template <class Key, class Hash>
std::uint32_t number_in(Lookup<Key, std::uint32_t, Hash>& numbers, const Key& key) {
  return *numbers.insert(key, static_cast<std::uint32_t>(numbers.size() + 1)).first;
}

}  // namespace

std::size_t AgentRankCache::Hash::operator()(const AgentFacts& facts) const {
  return LookupHash{}(facts.hostname);
}

std::size_t AgentRankCache::Hash::operator()(const Agent& agent) const {
  FieldHash hash{agent.facts};
  Quantities::visit_fields(agent.total, hash);
  Quantities::visit_fields(agent.free, hash);
  Cards::visit_fields(agent.cards, hash);
  return LookupHash::mix(hash.sum);
}

std::size_t AgentRankCache::Hash::operator()(const Task& task) const {
  FieldHash hash{task.cards};
  const Quantities needs = task.resources.scalars();
  Quantities::visit_fields(needs, hash);
  return LookupHash::mix(hash.sum);
}

std::uint32_t AgentRankCache::number_of(const PolicyTask* task) {
  if (task == nullptr) return 0;
  if (latest_task_number_ == 0 || latest_task_.resources != task->resources ||
      latest_task_.cards != task->cards) {
    latest_task_ = {task->resources, task->cards};
    latest_task_number_ = number_in(tasks_, latest_task_);
  }
  return latest_task_number_;
}

std::uint64_t AgentRankCache::key_of(const Inputs& question) {
  const Agent agent{question.total, question.free.scalars(), question.free.cards(),
                    question.facts == nullptr ? 0 : number_in(facts_, *question.facts)};
  if (latest_agent_number_ == 0 || latest_agent_ != agent) {
    latest_agent_ = agent;
    latest_agent_number_ = number_in(agents_, agent);
  }
  return std::uint64_t{latest_agent_number_} << 32U | number_of(question.task);
}

const Rank* AgentRankCache::find(const Inputs& question) {
  const std::uint32_t* const place = rank_indexes_.find(key_of(question));
  return place == nullptr ? nullptr : &ranks_[*place];
}

void AgentRankCache::add(const Inputs& question, const Rank& rank) {
  if (ranks_.size() == ranks_max_) *this = AgentRankCache(ranks_max_);
  rank_indexes_.insert(key_of(question), static_cast<std::uint32_t>(ranks_.size()));
  ranks_.push_back(rank);
}

}  // namespace meseta::lua
