#include "planning/questions/packing.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>
#include <set>
#include <tuple>

#include "engine/allocator/options.hpp"
#include "engine/base/choices.hpp"
#include "engine/demand/copy.hpp"
#include "model/components/unwrap.hpp"

namespace meseta::cli::planning {

namespace {

constexpr Site kMixedOrder{"plan.mixed_order"};
// A task that needs more than this share of a mean agent does not fit into the gaps of others.
constexpr double kDifficultShare = 0.25;

// Without ports and other resources that no task wants, as these make each step much slower.
std::vector<Resources> wanted_free(const ClusterState& state) {
  std::set<ResourceName> wanted;
  for (const ClusterState::Shape& shape : state.shapes) {
    if (shape.needs.resources.simple()) continue;
    shape.needs.resources.for_each([&](const Resource& entry) { wanted.insert(entry.name); });
  }
  wanted.insert({KnownName::Cpus, KnownName::Mem, KnownName::Disk, KnownName::Gpus});
  std::vector<Resources> free;
  free.reserve(state.agents.size());
  for (const ClusterState::Host& host : state.agents) {
    free.push_back(
        host.free.filter([&](const Resource& one) { return wanted.contains(one.name); }));
  }
  return free;
}

}  // namespace

Packing::Packing(const ClusterState& state)
    : state_(state),
      books_(state),
      max_offer_(unwrap(parse_max_offer(state.scenario.policy.max_offer))),
      first_free_(wanted_free(state)),
      free_(first_free_),
      touched_(state.agents.size()),
      seats_(state.agents.size()),
      tasks_of_(state.agents.size()) {
  for (const ClusterState::Host& host : state.agents) open_.push_back(host.up && host.offered);
  for (std::uint32_t i = 0; i < state.tasks.size(); ++i) {
    const std::uint32_t agent = state.tasks[i].agent;
    (agent == kNowhere ? unplaced_ : tasks_of_[agent]).push_back(i);
  }
  add_rows();
  add_searches();
}

void Packing::add_rows() {
  std::vector<std::uint32_t> all(free_.size());
  std::iota(all.begin(), all.end(), 0U);
  std::vector<std::uint32_t> reserving;
  for (const std::uint32_t agent : all) {
    if (!free_[agent].simple() && !free_[agent].reserved().empty()) reserving.push_back(agent);
  }
  add_row(std::string(kEverybody), std::move(all));
  std::map<std::string, std::uint32_t> rows;
  for (const ClusterState::Tenant& tenant : state_.tenants) {
    const auto [row, added] = rows.try_emplace(tenant.role, kNowhere);
    if (added) {
      std::vector<std::uint32_t> agents = reserving;
      std::erase_if(agents, [&](std::uint32_t agent) {
        return free_[agent].allocatable_to(tenant.role).reserved().empty();
      });
      if (!agents.empty()) {
        row->second = static_cast<std::uint32_t>(rows_.size());
        add_row(tenant.role, std::move(agents));
      }
    }
    row_of_.push_back(row->second);
  }
  for (std::uint32_t agent = 0; agent < free_.size(); ++agent) show(agent);
}

void Packing::add_row(const std::string& role, std::vector<std::uint32_t> agents) {
  std::vector<std::tuple<bool, Quantity, Quantity, Quantity, std::uint32_t>> keys;
  for (const std::uint32_t agent : agents) {
    const Resources free = usable_by(free_[agent], role);
    keys.emplace_back(state_.agents[agent].total.gpus() > Quantity{}, free.gpus(), free.cpus(),
                      free.mem(), agent);
  }
  std::sort(keys.begin(), keys.end());
  for (std::uint32_t place = 0; place < agents.size(); ++place) {
    agents[place] = std::get<4>(keys[place]);
    seats_[agents[place]].push_back({static_cast<std::uint32_t>(rows_.size()), place});
  }
  rows_.push_back({role, std::move(agents), FreeTree(keys.size())});
}

void Packing::add_searches() {
  std::array<double, 4> sums{};
  for (const ClusterState::Host& host : state_.agents) {
    const FreeTree::Amounts total = FreeTree::amounts_of(host.total);
    for (std::size_t i = 0; i < sums.size(); ++i) sums[i] += static_cast<double>(total[i]);
  }
  // Tasks with fewer agents to choose from go first, then the larger ones.
  std::vector<std::tuple<bool, bool, double, std::uint32_t>> sizes;
  for (std::uint32_t index = 0; index < state_.shapes.size(); ++index) {
    const ClusterState::Shape& shape = state_.shapes[index];
    Search& search = searches_.emplace_back(Search{.needs = FreeTree::amounts_of(shape.needs)});
    double share = 0;
    for (std::size_t i = 0; i < sums.size(); ++i) {
      share = std::max(share, static_cast<double>(search.needs[i]) / std::max(sums[i], 1.0));
    }
    const bool constrained =
        !shape.models.empty() || !state_.tenants[shape.tenant].excluded.empty();
    const bool cards = shape.needs.resources.gpus() > Quantity{};
    search.difficult =
        constrained || cards || share * static_cast<double>(free_.size()) > kDifficultShare;
    sizes.emplace_back(constrained, cards, share, index);
    const auto rows = rows_of(shape);
    for (std::size_t i = 0; i < rows.size(); ++i) {
      // What a quota forbids in the state, it can allow after a removal.
      if (rows[i] == kNowhere || (i == 0 && books_.any())) continue;
      find(index, rows_[rows[i]], search.first[i]);
    }
  }
  std::sort(sizes.begin(), sizes.end(), std::greater<>());
  for (std::uint32_t i = 0; i < sizes.size(); ++i) searches_[std::get<3>(sizes[i])].rank = i;
}

std::array<std::uint32_t, 2> Packing::rows_of(const ClusterState::Shape& shape) const {
  return {row_of_[shape.tenant], 0};
}

void Packing::show(std::uint32_t agent) {
  for (const Seat& seat : seats_[agent]) {
    Row& row = rows_[seat.row];
    row.tree.set(seat.place, open_[agent] ? FreeTree::amounts_of(usable_by(free_[agent], row.role))
                                          : FreeTree::kClosed);
  }
}

void Packing::touch(std::uint32_t agent) {
  if (!touched_[agent]) changed_.push_back(agent);
  touched_[agent] = true;
  show(agent);
}

void Packing::undo() {
  for (const std::uint32_t agent : changed_) {
    free_[agent] = first_free_[agent];
    open_[agent] = state_.agents[agent].up && state_.agents[agent].offered;
    touched_[agent] = false;
    show(agent);
  }
  changed_.clear();
  books_.undo();
  ++removals_;
}

Packing::Moves Packing::remove(std::span<const std::uint32_t> agents, std::uint64_t tolerated) {
  const auto sorted_by = [&](const auto& key_of) {
    std::vector<std::pair<std::uint64_t, std::uint32_t>> keys;
    const auto add = [&](const std::vector<std::uint32_t>& some) {
      for (const std::uint32_t task : some) {
        keys.emplace_back(key_of(task, searches_[state_.tasks[task].shape]), task);
      }
    };
    add(unplaced_);
    for (const std::uint32_t agent : agents) add(tasks_of_[agent]);
    std::sort(keys.begin(), keys.end());
    std::vector<std::uint32_t> tasks;
    tasks.reserve(keys.size());
    for (const auto& [key, task] : keys) tasks.push_back(task);
    return tasks;
  };
  const auto by_size = sorted_by([](std::uint32_t, const Search& of) { return of.rank; });
  Moves first = attempt(agents, by_size);
  if (first.unplaced <= tolerated) return first;
  const auto mixed = sorted_by([](std::uint32_t task, const Search& of) -> std::uint64_t {
    return of.difficult ? of.rank : Choices(0).choose(kMixedOrder, task, 0) | (1ULL << 63U);
  });
  if (mixed == by_size) return first;
  Moves second = attempt(agents, mixed);
  return second.unplaced <= first.unplaced ? second : attempt(agents, by_size);
}

Packing::Moves Packing::attempt(std::span<const std::uint32_t> agents,
                                const std::vector<std::uint32_t>& tasks) {
  undo();
  for (const std::uint32_t agent : agents) {
    open_[agent] = false;
    touch(agent);
    books_.remove_agent(agent);
  }
  for (const std::uint32_t task : tasks) books_.remove_task(state_.tasks[task]);
  Moves moves;
  moves.all.reserve(tasks.size());
  for (const std::uint32_t task : tasks) {
    moves.all.push_back(place(task));
    if (moves.all.back().agent == kNowhere) ++moves.unplaced;
  }
  return moves;
}

Packing::Move Packing::place(std::uint32_t task) {
  const std::uint32_t index = state_.tasks[task].shape;
  const ClusterState::Shape& shape = state_.shapes[index];
  Search& search = searches_[index];
  if (std::exchange(search.removal, removals_) != removals_) search.next = search.first;
  const auto rows = rows_of(shape);
  std::string_view forbidden;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (rows[i] == kNowhere) continue;
    const Row& row = rows_[rows[i]];
    const auto taken = find(index, row, search.next[i]);
    if (taken && rows[i] == 0) forbidden = forbids(shape.tenant, *taken);
    if (!taken || !forbidden.empty()) continue;
    const std::uint32_t agent = row.agents[search.next[i]];
    free_[agent] -= *taken;
    touch(agent);
    books_.add_task(shape.tenant, *taken);
    return {task, agent, {}};
  }
  if (!forbidden.empty()) return {task, kNowhere, forbidden};
  constexpr std::array<std::string_view, 5> kLacks{"no-cpus", "no-mem", "no-disk", "no-gpu-card",
                                                   "no-gpu-card"};
  const FreeTree::Amounts& own = rows_[rows[0] == kNowhere ? 0 : rows[0]].tree.largest();
  for (std::size_t i = 0; i < kLacks.size(); ++i) {
    const std::int64_t most = std::max({own[i], rows_[0].tree.largest()[i], std::int64_t{0}});
    if (most < search.needs[i]) return {task, kNowhere, kLacks[i]};
  }
  return {task, kNowhere, "no-agent"};
}

// With reservations it depends on the agent how much of a task counts for its quota.
std::optional<Resources> Packing::find(std::uint32_t shape, const Row& row,
                                       std::size_t& next) const {
  const ClusterState::Shape& wanted = state_.shapes[shape];
  for (; (next = row.tree.first_with(searches_[shape].needs, next)) < row.tree.size(); ++next) {
    const std::uint32_t agent = row.agents[next];
    if (!state_.suits(wanted, agent)) continue;
    auto taken = copy_of(wanted.needs, usable_by(free_[agent], row.role), 0);
    if (taken && (row.role == kEverybody || forbids(wanted.tenant, *taken).empty())) return taken;
  }
  return std::nullopt;
}

std::string_view Packing::forbids(std::uint32_t tenant, const Resources& taken) const {
  if (!books_.any() && state_.scenario.policy.max_offer.empty()) return {};
  const Quantities amounts = taken.ordinary();
  if (max_offer_.cap(amounts) != amounts) return "max-offer";
  const QuotaBooks::Allowance allowed = books_.allowance(tenant);
  if (allowed.by_limit.cap(amounts) != amounts) return "quota-limit";
  if (allowed.by_guarantees.cap(amounts) != amounts) return "quota-guarantee";
  return {};
}

}  // namespace meseta::cli::planning
