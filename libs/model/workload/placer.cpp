#include "model/workload/placer.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/int128.hpp"
#include "model/workload/cards_choice.hpp"
#include "model/workload/placement_ledger.hpp"

namespace meseta {

namespace {

constexpr std::uint8_t kUnknown = UINT8_MAX;
constexpr std::uint8_t kFits = UINT8_MAX - 1;

std::uint32_t largest_card(const Resources& left) {
  const Cards free = left.cards();
  std::uint32_t largest = 0;
  for (std::uint32_t card = 0, end = free.end(); card < end; ++card) {
    largest = std::max(largest, free.get(card));
  }
  return largest;
}

}  // namespace

Placer::Amounts Placer::amounts_of(const Resources& resources) {
  return {resources.cpus().milli, resources.mem().milli, resources.gpus().milli};
}

Placer::Amounts Placer::amounts_of(const Demand& demand) {
  Amounts amounts = amounts_of(demand.resources);
  amounts[2] += std::int64_t{demand.cards} * demand.card_milli;
  return amounts;
}

Placer::Placer(Options options, const std::vector<Demand>& demands, AgentClasses& classes)
    : options_(options),
      demands_(demands),
      classes_(classes),
      rules_(classes.rules()),
      demand_states_(demands.size()) {
  CHECK(options.tasks_per_offer_max > 0);
  for (std::size_t i = 0; i < demands.size(); ++i) {
    CHECK((demands[i].cards == 0) == (demands[i].card_milli == 0));
    demand_states_[i].resources = make_ref(demands[i].resources);
    if (rules_ == nullptr) continue;
    demand_states_[i].kind =
        demands[i].rules.empty() ? options.rules : rules_->kind(demands[i].rules);
  }
}

void Placer::begin(std::span<const Offer> offers) {
  bins_.resize(offers.size());
  if (remainders_.size() < offers.size()) remainders_.resize(offers.size());
  for (std::size_t i = 0; i < offers.size(); ++i) {
    bins_[i].left = &offers[i].resources;
    bins_[i].agent = classes_.agent(offers[i].agent, *offers[i].info);
    bins_[i].tasks = 0;
    if (rules_ != nullptr) bins_[i].site = rules_->site(offers[i].agent);
  }
  ++message_;
}

std::uint32_t Placer::first_with(const Amounts& amounts, std::uint32_t offer) const {
  for (; offer < bins_.size(); ++offer) {
    const Resources& left = *bins_[offer].left;
    if (!full(offer) && left.cpus().milli >= amounts[0] && left.mem().milli >= amounts[1] &&
        left.gpus().milli >= amounts[2]) {
      break;
    }
  }
  return offer;
}

std::optional<Placer::Place> Placer::place(std::uint32_t demand) {
  const auto found =
      options_.placement == Placement::FirstFit ? first_fit(demand) : best_fit(demand);
  if (!found) return std::nullopt;
  return take(demand, *found);
}

Placer::Place Placer::place_on(std::uint32_t demand, std::uint32_t offer) {
  // Rebuild the candidates, because this offer may have represented other offers with equal
  // resources.
  listed_ = 0;
  return take(demand, offer);
}

Placer::Place Placer::take(std::uint32_t demand, std::uint32_t offer) {
  Bin& bin = bins_[offer];
  Resources& rest = remainders_[offer];
  if (bin.tasks++ == 0) bin.left = &(rest = *bin.left);
  const Demand& wanted = demands_[demand];
  if (wanted.cards == 0) {
    rest.subtract(wanted.resources);
    return Place{offer, demand_states_[demand].resources};
  }
  const auto choice = choose_cards(bin.left->cards(), wanted.cards, wanted.card_milli);
  CHECK(choice.has_value());
  Resource gpus = Resource::of(KnownName::Gpus, choice->taken.total());
  gpus.cards = choice->taken;
  Resources taken = wanted.resources;
  taken.add(gpus);
  rest.subtract(taken);
  return Place{offer, make_ref(std::move(taken))};
}

std::optional<std::uint32_t> Placer::first_fit(std::uint32_t demand) {
  DemandState& known = demand_states_[demand];
  if (known.message != message_) known.next = 0;
  known.message = message_;
  std::uint32_t& next = known.next;
  const bool again = rules_ != nullptr && next > 0 && rules_->can_open(known.kind);
  for (; next < bins_.size(); ++next) {
    if (!full(next) && suits(demand, bins_[next])) return next;
  }
  if (!again) return std::nullopt;
  for (next = 0; next < bins_.size(); ++next) {
    if (!full(next) && suits(demand, bins_[next])) return next;
  }
  return std::nullopt;
}

// Lists the offers that best fit must score. Agents of one class often have equal offers, and the
// first of equal offers always wins. So only the first is listed, and the others are linked through
// `twin`.
void Placer::list_candidates() {
  candidates_.clear();
  std::vector<std::uint32_t> last_of_class(classes_.classes().size(), UINT32_MAX);
  for (std::uint32_t i = 0; i < bins_.size(); ++i) {
    bins_[i].twin = 0;
    const std::uint32_t before = std::exchange(last_of_class[bins_[i].agent.agent_class], i);
    if (rules_ == nullptr && before < i && !full(before) && *bins_[before].left == *bins_[i].left) {
      bins_[before].twin = i;
    } else {
      candidates_.push_back({amounts_of(*bins_[i].left), i});
    }
  }
}

std::optional<std::uint32_t> Placer::best_fit(std::uint32_t demand) {
  if (std::exchange(listed_, message_) != message_) list_candidates();
  const Amounts wanted = needs(demand);
  const std::uint32_t card_milli = demands_[demand].card_milli;
  std::optional<std::pair<Score, std::uint32_t>> best;
  for (Candidate& one : candidates_) {
    if (one.most[2] < wanted[2] || one.most[0] < wanted[0] || one.most[1] < wanted[1] ||
        one.card_milli < card_milli)
      continue;
    const Bin& bin = bins_[one.offer];
    if (full(one.offer) || !suits(demand, bin)) {
      one.most = amounts_of(*bin.left);
      one.card_milli = largest_card(*bin.left);
      continue;
    }
    const std::pair scored(score(demands_[demand], bin), one.offer);
    if (!best || scored < *best) best = scored;
  }
  if (!best) return std::nullopt;
  if (const std::uint32_t twin = std::exchange(bins_[best->second].twin, 0); twin != 0) {
    candidates_.push_back({amounts_of(*bins_[twin].left), twin});
  }
  return best->second;
}

Placer::Score Placer::score(const Demand& demand, const Bin& bin) const {
  const std::int64_t cpus = bin.left->cpus().milli;
  const std::int64_t cards = bin.left->gpus().milli;
  const std::int64_t cpus_left = cpus - demand.resources.cpus().milli;
  const std::int64_t mem_left = bin.left->mem().milli - demand.resources.mem().milli;
  if (demand.cards == 0) return {cards > 0 ? 1 : 0, cpus_left, mem_left, 0, 0};

  const std::int64_t cards_left = cards - std::int64_t{demand.cards} * demand.card_milli;
  std::int64_t broken = 0;
  if (demand.card_milli < Cards::kMilliMax) {
    broken = choose_cards(bin.left->cards(), demand.cards, demand.card_milli)->broken;
  }
  // This cannot overflow: `cpus` has at most 52 bits, and 1000 has 10.
  const std::int64_t cpus_per_card = cpus * 1000 / cards;
  return {broken, stranded(cpus_left, cards_left) - stranded(cpus, cards), cpus_per_card, cpus_left,
          mem_left};
}

// Returns how many thousandths of `cards` cannot be used for lack of CPUs, given the cluster's
// average number of CPUs per card. The products need 128 bits, because cards can reach 2^32
// thousandths and CPUs 2^52.
std::int64_t Placer::stranded(std::int64_t cpus, std::int64_t cards) const {
  const auto [cpus_all, cards_all] = classes_.per_card();
  if (cpus_all == 0) return 0;
  const Int128 usable = Int128{cpus} * cards_all;  // The usable cards, multiplied by cpus_all.
  if (usable >= Int128{cards} * cpus_all) return 0;
  // Use 64-bit division where possible, because it is several times faster.
  const auto low = static_cast<std::int64_t>(usable);
  return cards - (low == usable ? low / cpus_all : static_cast<std::int64_t>(usable / cpus_all));
}

bool Placer::suits(std::uint32_t demand, const Bin& bin) {
  std::vector<std::uint8_t>& verdicts = demand_states_[demand].verdicts;
  const std::uint32_t of = bin.agent.agent_class;
  if (of >= verdicts.size()) verdicts.resize(classes_.classes().size(), kUnknown);
  if (verdicts[of] == kUnknown) verdicts[of] = check_class(demand, of);
  return verdicts[of] == kFits && holds(demand, *bin.left) &&
         (rules_ == nullptr || rules_->allows(kind(demand), bin.site));
}

bool Placer::holds(std::uint32_t demand, const Resources& left) const {
  const Demand& wanted = demands_[demand];
  if (!left.contains(wanted.resources)) return false;
  if (wanted.cards == 0) return true;
  const Cards free = left.cards();
  std::uint32_t enough = 0;
  for (std::uint32_t card = 0, end = free.end(); card < end && enough < wanted.cards; ++card) {
    if (free.get(card) >= wanted.card_milli) ++enough;
  }
  return enough == wanted.cards;
}

Obstacle Placer::obstacle(std::uint32_t demand, std::uint32_t offer) const {
  const Bin& bin = bins_[offer];
  const auto never = verdict(demand, bin.agent.agent_class);
  return never ? *never : missing(demand, *bin.left);
}

Obstacle Placer::missing(std::uint32_t demand, const Resources& left) const {
  const Demand& wanted = demands_[demand];
  if (left.cpus() < wanted.resources.cpus()) return Obstacle::NoCpus;
  if (left.mem() < wanted.resources.mem()) return Obstacle::NoMem;
  if (rules_ != nullptr && holds(demand, left)) return Obstacle::Rule;
  if (left.contains(wanted.resources)) return Obstacle::NoGpuCard;
  return Obstacle::NoOther;
}

std::optional<Obstacle> Placer::verdict(std::uint32_t demand, std::uint32_t agent_class) const {
  const std::uint8_t seen = check_class(demand, agent_class);
  if (seen == kFits) return std::nullopt;
  return static_cast<Obstacle>(seen);
}

std::uint8_t Placer::check_class(std::uint32_t demand, std::uint32_t agent_class) const {
  const Demand& wanted = demands_[demand];
  if (!holds(demand, classes_.classes()[agent_class].info.resources))
    return static_cast<std::uint8_t>(Obstacle::TooLarge);
  if (rules_ != nullptr && rules_->excludes_class(kind(demand), agent_class)) {
    return static_cast<std::uint8_t>(Obstacle::RuledOut);
  }
  const bool any = wanted.cards == 0 || wanted.models.empty();
  if (any ||
      std::binary_search(wanted.models.begin(), wanted.models.end(), classes_.model(agent_class))) {
    return kFits;
  }
  return static_cast<std::uint8_t>(Obstacle::WrongModel);
}

}  // namespace meseta
