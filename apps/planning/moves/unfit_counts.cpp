#include "planning/moves/unfit_counts.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "engine/demand/copy.hpp"
#include "planning/moves/agent_finder.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

// The names and the descriptions of resource shortages, in the order of FreeTree::Amounts.
constexpr std::array<std::string_view, 5> kShortageNames{"no-cpus", "no-mem", "no-disk",
                                                         "no-gpu-card", "no-gpu-card"};
constexpr std::array<std::string_view, 5> kShortageTexts{
    "too few cpus", "too little mem", "too little disk", "too few gpus", "too few gpus"};
constexpr std::array<std::string_view, 3> kQuotaReasons{"max-offer", "quota-limit",
                                                        "quota-guarantee"};

// Counts agents by the first reason why a task does not fit. Each reason is described only once.
class UnfitTally {
 public:
  UnfitTally(const Arrangement& cluster, std::uint32_t shape, std::vector<UnfitCount> known = {})
      : cluster_(cluster),
        shape_(shape),
        wanted_(cluster.state().shapes[shape]),
        needs_(FreeTree::amounts_of(wanted_.needs)),
        found_(std::move(known)) {}

  void count(std::uint32_t agent) {
    const auto violation = cluster_.violation(shape_, agent);
    if (violation) {
      count(*violation, agent);
    } else if (!cluster_.state().suits(wanted_, agent)) {
      add("no-agent", "wrong GPU model, or not offered to the framework of the task");
    } else if (const auto taken = cluster_.resources_for(shape_, agent)) {
      const std::string_view quota = cluster_.exceeded_limit(shape_, *taken);
      if (!quota.empty()) add(quota, limit_in_words(std::string(quota)));
    } else {
      count_shortage(agent);
    }
  }

  void count(placement::RuleViolation violation, std::uint32_t agent) {
    using enum placement::Rule;
    const bool of_agent = violation.rule == Taint || violation.rule == TasksMax;
    const std::pair key(violation, of_agent ? cluster_.state().agents[agent].of_class : 0);
    const auto [known, added] = violations_.try_emplace(key);
    if (added) {
      known->second = add(name_of(violation.rule),
                          cluster_.rule_index().explain(violation, wanted_.kind, agent));
    } else {
      ++found_[known->second].agents;
    }
  }

  [[nodiscard]] std::vector<UnfitCount> sorted() && {
    std::ranges::stable_sort(found_, std::greater<>(), &UnfitCount::agents);
    return std::move(found_);
  }

 private:
  std::size_t add(std::string_view rule, std::string_view text) {
    std::size_t at = 0;
    while (at < found_.size() && found_[at].text != text) ++at;
    if (at == found_.size()) found_.push_back({std::string(rule), std::string(text)});
    ++found_[at].agents;
    return at;
  }

  void count_shortage(std::uint32_t agent) {
    const Resources free = cluster_.usable(agent, cluster_.state().tenants[wanted_.tenant].role);
    const FreeTree::Amounts has = FreeTree::amounts_of(free);
    for (std::size_t i = 0; i < has.size(); ++i) {
      if (has[i] >= needs_[i]) continue;
      add(kShortageNames[i], kShortageTexts[i]);
      return;
    }
    std::string name = wanted_.needs.cards > 0 ? "gpus" : "ports";
    wanted_.needs.resources.for_each([&](const Resource& need) {
      if (need.name.is(KnownName::Gpus) || free.to_unreserved().contains(Resources(need))) return;
      name = need.name.view();
    });
    name == "gpus" ? add(kShortageNames.back(), kShortageTexts.back())
                   : add("no-resource", "not enough " + name);
  }

  const Arrangement& cluster_;
  std::uint32_t shape_;
  const ClusterState::Shape& wanted_;
  FreeTree::Amounts needs_;
  std::vector<UnfitCount> found_;
  std::map<std::pair<placement::RuleViolation, std::uint32_t>, std::size_t> violations_;
};

std::string_view reason_without_rules(Arrangement& cluster, std::uint32_t shape) {
  if (const std::string_view quota = cluster.finder().refusal(shape); !quota.empty()) return quota;
  const FreeTree::Amounts most = cluster.finder().largest(shape);
  for (std::size_t i = 0; i < kShortageNames.size(); ++i) {
    if (most[i] < cluster.finder().traits(shape).needs[i]) return kShortageNames[i];
  }
  return "no-agent";
}

}  // namespace

std::vector<UnfitCount> UnfitCounter::count(std::uint32_t shape) {
  const std::uint32_t kind = cluster_.state().shapes[shape].kind;
  const auto [found, added] = filters_.try_emplace(cluster_.rule_index().filter_of(kind));
  Filtered& filtered = found->second;
  if (added) {
    UnfitTally lasting(cluster_, shape);
    for (std::uint32_t agent = 0; agent < cluster_.state().agents.size(); ++agent) {
      if (!cluster_.is_open(agent)) continue;
      const auto violation = cluster_.rule_index().static_violation(kind, agent);
      violation ? lasting.count(*violation, agent) : filtered.agents.push_back(agent);
    }
    filtered.unfit_reasons = std::move(lasting).sorted();
  }
  UnfitTally tally(cluster_, shape, filtered.unfit_reasons);
  for (const std::uint32_t agent : filtered.agents) tally.count(agent);
  return std::move(tally).sorted();
}

std::vector<UnfitCount> count_unfit(const Arrangement& cluster, std::uint32_t shape,
                                    std::uint32_t only) {
  if (only == kNowhere) return UnfitCounter(cluster).count(shape);
  UnfitTally tally(cluster, shape);
  if (cluster.is_open(only)) tally.count(only);
  return std::move(tally).sorted();
}

std::string_view reason_of(Arrangement& cluster, std::uint32_t shape,
                           const std::vector<UnfitCount>& reasons) {
  if (!cluster.has_rules()) return reason_without_rules(cluster, shape);
  const auto has = [&](std::string_view rule) {
    return std::ranges::any_of(reasons, [&](const UnfitCount& one) { return one.rule == rule; });
  };
  for (const std::string_view quota : kQuotaReasons) {
    if (has(quota)) return quota;
  }
  for (const UnfitCount& one : reasons) {
    if (one.rule == "no-resource") return "no-resource";
    const auto* const lack = std::find(kShortageNames.begin(), kShortageNames.end(), one.rule);
    if (lack != kShortageNames.end()) return *lack;
  }
  for (auto rule = static_cast<int>(placement::Rule::Affinity); rule > 0; --rule) {
    const std::string_view name = name_of(static_cast<placement::Rule>(rule));
    if (has(name)) return name;
  }
  return "no-agent";
}

std::string limit_in_words(const std::string& limit) {
  using enum placement::Rule;
  if (limit == "quota-limit") return "the role's quota limit";
  if (limit == "quota-guarantee") return "the guarantees of other roles";
  if (limit == "max-offer") return "policy.max_offer";
  if (limit == "protected") return "the protection of other tasks from preemption";
  if (limit == "too-large") return "the size of the agents";
  if (limit == "no-agent") return "a lack of suitable agents";
  if (limit == name_of(TasksMax)) return "the number of tasks on an agent";
  if (limit == name_of(HostPort)) return "host ports";
  if (limit == name_of(OthersAntiAffinity)) return "the anti-affinity of other tasks";
  return limit;
}

std::string unfit_text(const std::vector<UnfitCount>& reasons) {
  std::string text;
  for (const UnfitCount& one : reasons) {
    text += (text.empty() ? "" : ", ") + one.text;
    if (one.agents > 0) text += " (" + counted(one.agents, "agent") + ")";
  }
  return text.empty() ? "no agent accepts tasks" : text;
}

void write_unfit_reasons(JsonWriter& json, const std::vector<UnfitCount>& reasons) {
  json.open_array(JsonWriter::Shape::Flat);
  for (const UnfitCount& one : reasons) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("rule").text(one.rule);
    json.key("text").text(one.text);
    json.key("agents").number(one.agents);
    json.close();
  }
  json.close();
}

}  // namespace meseta::planning
