#include "engine/allocator/exclusions.hpp"

#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/digest.hpp"

namespace meseta {

std::string_view to_string(Exclusion exclusion) {
  switch (exclusion) {
    case Exclusion::NotWhitelisted:
      return "not whitelisted";
    case Exclusion::GpuAgent:
      return "GPU agent";
    case Exclusion::RemoteRegion:
      return "remote region";
    case Exclusion::Constraints:
      return "offer constraints";
    case Exclusion::Policy:
      return "allocation policy";
  }
  return "unknown";
}

// The hash omits fields that rarely differ. This is safe because the hash table also compares keys
// for equality.
std::size_t Exclusions::Hash::operator()(const Kind& kind) const {
  Digest digest;
  digest.fold(std::uint64_t{kind.gpus} << 1U | std::uint64_t{kind.whitelisted});
  if (kind.facts.region) digest.fold(kind.facts.region->hash());
  if (kind.facts.zone) digest.fold(kind.facts.zone->hash());
  for (const Attribute& attribute : kind.facts.attributes.list) {
    digest.fold(attribute.name.hash());
    digest.fold(attribute.text.hash());
    digest.fold(static_cast<std::uint64_t>(attribute.scalar.milli));
  }
  return static_cast<std::size_t>(digest.low());
}

bool Exclusions::restricts(const Terms& terms) const {
  return (rules_.filter_gpu_resources && !terms.capabilities.gpu_resources) ||
         (!rules_.region.empty() && !terms.capabilities.region_aware) ||
         (terms.constraints && terms.constraints->constrains(terms.role));
}

bool Exclusions::whitelisted(const Text& hostname) const {
  return !whitelist_ || whitelist_->contains(hostname);
}

std::optional<Exclusion> Exclusions::rule_exclusion(const Terms& terms, const Kind& kind) const {
  if (!kind.whitelisted) return Exclusion::NotWhitelisted;
  if (rules_.filter_gpu_resources && kind.gpus && !terms.capabilities.gpu_resources) {
    return Exclusion::GpuAgent;
  }
  const bool remote =
      !rules_.region.empty() && kind.facts.region.value_or(rules_.region) != rules_.region;
  if (remote && !terms.capabilities.region_aware) return Exclusion::RemoteRegion;
  return std::nullopt;
}

bool Exclusions::excludes(ClientSlot client, const Kind& kind) const {
  const Terms& terms = terms_[client];
  if (rule_exclusion(terms, kind)) return true;
  return terms.constraints && !host_constrained_.test(client) &&
         terms.constraints->excludes(terms.role, kind.facts);
}

Slot Exclusions::acquire(Kind kind) {
  if (const Slot* const known = classes_by_kind_.find(kind)) {
    ++classes_[*known].agents;
    return *known;
  }
  if (spare_.empty()) {
    spare_.push_back(static_cast<Slot>(classes_.size()));
    classes_.emplace_back();
  }
  const Slot slot = spare_.back();
  spare_.pop_back();
  classes_by_kind_.insert(kind, slot);
  Class& new_class = classes_[slot];
  new_class.kind = std::move(kind);
  new_class.agents = 1;
  if (!new_class.kind.whitelisted) return slot;
  restricted_.for_each([&](ClientSlot client) {
    if (excludes(client, new_class.kind)) new_class.excluded.set(client);
  });
  return slot;
}

void Exclusions::release(Slot slot) {
  Class& left = classes_[slot];
  if (--left.agents > 0) return;
  left.kind.facts.hostname = Text();
  classes_by_kind_.erase(left.kind);
  left = Class{};
  spare_.push_back(slot);
}

void Exclusions::move(AgentSlot slot, Kind kind) {
  kind.facts.hostname = Text();
  const Slot next = acquire(std::move(kind));
  Agent& agent = agents_[slot];
  if (agent.class_index != kNoSlot) release(agent.class_index);
  agent.class_index = next;
  agent.version = 0;
}

void Exclusions::set_agent(AgentSlot slot, const AgentFacts& facts, bool gpus) {
  if (slot >= agents_.size()) agents_.resize(slot + 1);
  agents_[slot].hostname = facts.hostname;
  by_hostname_.reset();
  admissions_.forget_agent(slot);
  move(slot, {facts, gpus, whitelisted(facts.hostname)});
}

void Exclusions::set_gpus(AgentSlot slot, bool gpus) {
  const Kind& known = classes_[agents_[slot].class_index].kind;
  if (known.gpus == gpus) return;
  Kind kind = known;
  kind.gpus = gpus;
  move(slot, std::move(kind));
}

void Exclusions::remove_agent(AgentSlot slot) {
  release(agents_[slot].class_index);
  agents_[slot] = Agent{};
  by_hostname_.reset();
}

std::optional<AgentSlot> Exclusions::only_agent_called(const Text& hostname) {
  if (!by_hostname_) {
    by_hostname_.emplace();
    for (AgentSlot slot = 0; slot < agents_.size(); ++slot) {
      if (agents_[slot].class_index == kNoSlot) continue;
      const auto [known, fresh] = by_hostname_->insert(agents_[slot].hostname, slot);
      if (!fresh) known->reset();
    }
  }
  const std::optional<AgentSlot>* const found = by_hostname_->find(hostname);
  return found == nullptr ? kNoSlot : *found;
}

const AgentFacts& Exclusions::facts(AgentSlot slot) {
  AgentFacts& shared = classes_[agents_[slot].class_index].kind.facts;
  shared.hostname = agents_[slot].hostname;
  return shared;
}

bool Exclusions::set_client(ClientSlot client, const Terms& terms) {
  if (clients_.test(client) && terms_[client] == terms) return false;
  if (client >= terms_.size()) terms_.resize(client + 1);
  terms_[client] = terms;
  clients_.set(client);
  const bool was_restricted = restricted_.test(client);
  const bool is_restricted = restricts(terms);
  if (!was_restricted && !is_restricted) return false;
  ++terms_version_;
  // With constraints on hostnames, the client may have been excluded from single agents. This is
  // not tracked, so assume that the client gains an agent.
  bool more = host_constrained_.test(client);
  host_constrained_.clear(client);
  restricted_.clear(client);
  if (is_restricted) restricted_.set(client);
  if (terms.constraints && terms.constraints->asks_hostname(terms.role))
    host_constrained_.set(client);
  for (Class& known : classes_) {
    if (known.agents == 0 || !known.kind.whitelisted) continue;
    if (excludes(client, known.kind)) {
      known.excluded.set(client);
    } else if (known.excluded.test(client)) {
      known.excluded.clear(client);
      more = true;
    }
  }
  return more;
}

void Exclusions::drop_client(ClientSlot client) {
  clients_.clear(client);
  admissions_.drop_client(client);
  if (client >= terms_.size()) return;
  terms_[client] = Terms{};
  if (!restricted_.test(client)) return;
  ++terms_version_;
  restricted_.clear(client);
  host_constrained_.clear(client);
  for (Class& known : classes_) known.excluded.clear(client);
}

std::vector<AgentSlot> Exclusions::set_whitelist(
    const std::optional<std::vector<Text>>& hostnames) {
  CHECK(!hostnames || hostnames->size() <= kWhitelistMax);
  if (hostnames) {
    Lookup<Text, bool> listed;
    for (const Text& hostname : *hostnames) listed.insert(hostname, true);
    whitelist_ = std::move(listed);
  } else {
    whitelist_.reset();
  }
  std::vector<AgentSlot> admitted;
  for (AgentSlot slot = 0; slot < agents_.size(); ++slot) {
    if (agents_[slot].class_index == kNoSlot) continue;
    Kind kind = classes_[agents_[slot].class_index].kind;
    const bool now = whitelisted(agents_[slot].hostname);
    if (kind.whitelisted == now) continue;
    kind.whitelisted = now;
    move(slot, std::move(kind));
    if (now) admitted.push_back(slot);
  }
  return admitted;
}

const Bits& Exclusions::excluded(AgentSlot slot) {
  if (!admissions_.any()) return excluded_by_terms(slot);
  excluded_ = excluded_by_terms(slot);
  return excluded_ |= admissions_.refused(slot, facts(slot));
}

const Bits& Exclusions::excluded_by_terms(AgentSlot slot) {
  Agent& agent = agents_[slot];
  const Class& known = classes_[agent.class_index];
  if (!known.kind.whitelisted) return clients_;
  if (host_constrained_.empty()) return known.excluded;
  if (agent.version == terms_version_) return agent.excluded;
  agent.version = terms_version_;
  agent.excluded = known.excluded;
  const AgentFacts& about = facts(slot);
  host_constrained_.for_each([&](ClientSlot client) {
    const Terms& terms = terms_[client];
    if (terms.constraints->excludes(terms.role, about)) agent.excluded.set(client);
  });
  return agent.excluded;
}

std::optional<Exclusion> Exclusions::why(ClientSlot client, AgentSlot slot) {
  if (client >= terms_.size() || !clients_.test(client)) return std::nullopt;
  const Terms& terms = terms_[client];
  const AgentFacts& about = facts(slot);
  if (const auto rule = rule_exclusion(terms, classes_[agents_[slot].class_index].kind))
    return rule;
  if (terms.constraints && terms.constraints->excludes(terms.role, about))
    return Exclusion::Constraints;
  if (admissions_.any() && admissions_.refused(slot, about).test(client)) return Exclusion::Policy;
  return std::nullopt;
}

}  // namespace meseta
