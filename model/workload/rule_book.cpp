#include "model/workload/rule_book.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

constexpr std::size_t kNamedAgentsMax = 256;

// A task of each agent that was lost waits for that agent, as all others have theirs.
placement::Layout with_one_on_each(placement::Layout layout) {
  for (placement::Rules& rules : layout.kinds) {
    if (!rules.every_agent) continue;
    rules.labels.push_back({"(rules)", rules.name});
    rules.anti_affinity.push_back(
        {{{"(rules)", placement::Condition::Kind::Equals, false, rules.name}}, "hostname"});
  }
  return layout;
}

}  // namespace

RuleBook::RuleBook(placement::Layout layout, std::shared_ptr<TextMatchers> matchers)
    : board_(with_one_on_each(std::move(layout)), std::move(matchers)),
      first_sites_(board_.layout().classes.size() + 1) {
  const placement::Layout& all = board_.layout();
  for (std::uint32_t i = 0; i < all.kinds.size(); ++i) kinds_.insert(Text(all.kinds[i].name), i);
  for (std::uint32_t i = 0; i < all.agents.size(); ++i) {
    named_sites_.insert(Text(all.agents[i].name), i);
    ++first_sites_[all.agents[i].of_class + 1];
  }
  std::partial_sum(first_sites_.begin(), first_sites_.end(), first_sites_.begin());
}

std::uint32_t RuleBook::kind(const Text& rules) const {
  const std::uint32_t* const found = kinds_.find(rules);
  return found == nullptr ? 0 : *found;
}

std::uint32_t RuleBook::site(AgentId agent, const Text& hostname) {
  if (const std::uint32_t* const known = sites_.find(agent)) return *known;
  const std::uint32_t* const named = named_sites_.find(hostname);
  CHECK(named != nullptr);
  return sites_[agent] = *named;
}

void RuleBook::add(std::uint32_t kind, std::uint32_t site) {
  board_.add(kind, site);
  ++changes_;
}

void RuleBook::remove(std::uint32_t kind, std::uint32_t site) {
  board_.remove(kind, site);
  ++changes_;
}

bool RuleBook::excludes_class(std::uint32_t kind, std::uint32_t of_class) const {
  const auto [excluded, added] =
      excluded_.insert(std::uint64_t{board_.filter_of(kind)} << 32U | of_class, true);
  for (std::uint32_t at = first_sites_[of_class];
       added && *excluded && at < first_sites_[of_class + 1]; ++at) {
    *excluded = most(kind, at) == 0;
  }
  return *excluded;
}

bool RuleBook::can_open(std::uint32_t kind) const {
  return !rules(kind).spread.empty() || !rules(kind).affinity.empty();
}

bool RuleBook::goes_singly(std::uint32_t kind) const {
  return !rules(kind).host_ports.empty() || board_.selects_itself(kind);
}

RuleBook::Choice RuleBook::choice(std::uint32_t kind, const std::vector<bool>& classes,
                                  std::uint64_t turn) const {
  std::vector<std::uint32_t> open;
  std::vector<std::uint32_t> closed;
  for (std::uint32_t at = 0; at < sites(); ++at) {
    (classes[class_of(at)] && allows(kind, at) ? open : closed).push_back(at);
  }
  if (open.empty()) return {};
  const auto test = [&](AttributePredicate::Kind is, std::uint32_t at) {
    return AttributeConstraint{{AttributeSelector::Kind::Hostname},
                               {is, Text(board_.layout().agents[at].name)}};
  };
  std::vector<ConstraintGroup> groups;
  if (closed.size() <= std::min(open.size(), kNamedAgentsMax)) {
    if (!closed.empty()) groups.emplace_back();
    for (const std::uint32_t at : closed) {
      groups[0].constraints.push_back(test(AttributePredicate::Kind::TextNotEquals, at));
    }
    return {std::move(groups)};
  }
  const std::size_t named = std::min(open.size(), kNamedAgentsMax);
  for (std::size_t i = 0; i < named; ++i) {
    groups.push_back(
        {{test(AttributePredicate::Kind::TextEquals, open[(turn * named + i) % open.size()])}});
  }
  return {std::move(groups), named < open.size()};
}

}  // namespace meseta
