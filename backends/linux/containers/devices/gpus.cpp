#include "backends/linux/containers/devices/gpus.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "backends/linux/containers/devices/device_rules.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr const char* kDamagedDevicePlan = "gpus: the container's launch plan is damaged";
constexpr const char* kFixedCards =
    ", but Docker cannot change the cards of a running executor; use a separate executor for each "
    "task, or the Mesos containerizer";

template <class Item>
void add_new_edits(const std::vector<Item>& items, std::vector<Item>& to) {
  for (const Item& item : items) {
    if (std::find(to.begin(), to.end(), item) == to.end()) to.push_back(item);
  }
}

// Adds the group that is needed to open `node` to `groups`. AMD's CDI files list no groups,
// although only one group may use each node.
void add_node_group(const DeviceNode& node, std::vector<std::uint32_t>& groups) {
  constexpr mode_t kForAll = S_IROTH | S_IWOTH;
  const auto add = [&](std::uint32_t group, mode_t mode) {
    const bool needed = (mode & kForAll) != kForAll && group != DeviceNode::kTaskOwner;
    if (needed && group != 0 && !node.number.block) add_new_edits({group}, groups);
  };
  add(node.gid, node.mode);
  struct stat about {};
  if (stat(node.source.c_str(), &about) == 0) add(about.st_gid, about.st_mode);
}

void add_edits(const DeviceEdits& edits, DeviceEdits& to) {
  add_new_edits(edits.nodes, to.nodes);
  add_new_edits(edits.mounts, to.mounts);
  add_new_edits(edits.hooks, to.hooks);
  add_new_edits(edits.variables, to.variables);
  add_new_edits(edits.groups, to.groups);
  add_new_edits(edits.engine_only_edits, to.engine_only_edits);
  for (const DeviceNode& node : edits.nodes) add_node_group(node, to.groups);
}

// Removes the prefix `KIND=` from `options.names`, and stores that kind in `options.search`.
Result<void> extract_kind(Gpus::Options& options) {
  for (std::string& name : options.names) {
    const std::size_t sign = name.find('=');
    if (sign == std::string::npos) continue;
    std::string& kind = options.search.kind;
    if (name.find('/') > sign || (!kind.empty() && kind != name.substr(0, sign))) {
      return refuse("--gpu-devices: '" + name + "': expected a card of the kind " +
                    (kind.empty() ? "VENDOR/CLASS" : kind));
    }
    kind = name.substr(0, sign);
    name.erase(0, sign + 1);
  }
  return {};
}

Result<void> keep_named_cards(const std::vector<std::string>& names,
                              const std::vector<CdiCard>& unusable, std::vector<CdiCard>& cards) {
  std::set<std::string> kept;
  for (const std::string& name : names) {
    std::string known = "all";
    bool found = std::any_of(unusable.begin(), unusable.end(),
                             [&](const CdiCard& card) { return card.has_name(name); });
    for (const CdiCard& card : cards) {
      known.append(", ").append(card.names.front());
      if (name != "all" && !card.has_name(name)) continue;
      kept.insert(card.names.front());
      found = true;
    }
    if (!found) return refuse("--gpu-devices: '" + name + "': expected one or more of " + known);
  }
  if (names.empty()) return {};
  std::erase_if(cards, [&](const CdiCard& card) { return !kept.contains(card.names.front()); });
  return {};
}

}  // namespace

Result<Gpus> Gpus::find(Options options) {
  TRY(extract_kind(options));
  auto found = find_cdi_cards(options.search);
  TRY(found);
  auto known = CardNumbers::read(options.numbers_file);
  TRY(known);
  if (!found->problem.empty() && access(options.numbers_file.c_str(), F_OK) != 0)
    return refuse(found->problem);
  if (!found->cards.empty()) TRY(keep_named_cards(options.names, found->unusable, found->cards));
  Gpus gpus;
  gpus.search_ = {std::move(options.search.folders), found->kind};
  gpus.problem_ = found->problem;
  gpus.numbers_ = known->assign(found->cards, options.in_use || !found->problem.empty());
  if (!gpus.numbers_.empty() && *gpus.numbers_.rbegin() >= Cards::kCountMax) {
    return refuse("--gpu-devices: expected at most " + std::to_string(Cards::kCountMax) + " cards");
  }
  TRY(known->write(options.numbers_file));
  gpus.guarded_ = std::move(found->nodes);
  for (const auto& [card, nodes] : known->nodes()) gpus.guarded_.insert(nodes.begin(), nodes.end());
  gpus.known_ = *std::move(known);
  return gpus;
}

// A card may gain or lose device nodes, so its nodes need not match exactly if the match is
// unambiguous. A part of a card must never be mistaken for the whole card or the reverse, because
// two tasks would then share the card.
CdiCard* Gpus::present_card(std::uint32_t number, std::vector<CdiCard>& cards) const {
  if (!numbers_.contains(number)) return nullptr;
  const std::set<DeviceNumber>& nodes = known_.nodes().at(number);
  const auto is_it = [&](const CdiCard& card) { return card.matches_nodes(nodes); };
  const auto card = std::find_if(cards.begin(), cards.end(), is_it);
  if (card == cards.end()) return nullptr;
  const auto matches = [&](const auto& earlier) { return card->matches_nodes(earlier.second); };
  const bool is_clear = std::count_if(card, cards.end(), is_it) == 1 &&
                        std::count_if(known_.nodes().begin(), known_.nodes().end(), matches) == 1;
  return is_clear || card->nodes == nodes ? &*card : nullptr;
}

Result<DevicePlan> Gpus::plan(const ContainerConfig& container, Reach reach) const {
  if (container.has_gpus && container.cards.empty()) {
    return refuse("gpus: only tasks that are launched through a master can get cards");
  }
  DevicePlan plan{.rules = {.guarded = {guarded_.begin(), guarded_.end()}}};
  const std::set<std::uint32_t> allocated(container.cards.begin(), container.cards.end());
  std::set<std::uint32_t> wanted = allocated;
  if (reach == Reach::AllCards) wanted.insert(numbers_.begin(), numbers_.end());
  if (wanted.empty()) return plan;
  auto now = find_cdi_cards(search_);
  TRY(now);
  add_new_edits({now->nodes.begin(), now->nodes.end()}, plan.rules.guarded);
  for (const std::uint32_t number : wanted) {
    CdiCard* const card = present_card(number, now->cards);
    if (card == nullptr) {
      if (!allocated.contains(number)) continue;
      return refuse("gpus: the CDI files no longer list card " + std::to_string(number) +
                    "; restart the agent" +
                    (now->problem.empty() ? "" : " (" + now->problem + ")"));
    }
    if (reach == Reach::AllCards) card->edits.variables.clear();
    add_edits(card->common, plan.edits);
    add_edits(card->edits, plan.edits);
    // Use the longest name, which is the card's UUID if it has one. A UUID can never refer to
    // another card.
    plan.cards.push_back(
        {number, kind() + "=" + card->names.back(), card->file, card->edits.nodes});
    add_new_edits(card->common.nodes, plan.cards.back().nodes);
  }
  // Sort the mounts, so that a folder is mounted before the files in it.
  std::stable_sort(plan.edits.mounts.begin(), plan.edits.mounts.end(),
                   [](const auto& a, const auto& b) { return a.target < b.target; });
  return plan;
}

DeviceRules rules_with(const DevicePlan& plan, const std::vector<std::uint32_t>& cards) {
  DeviceRules rules = plan.rules;
  for (const DevicePlan::Card& card : plan.cards) {
    if (std::count(cards.begin(), cards.end(), card.number) > 0)
      add_new_edits(card.nodes, rules.granted);
  }
  return rules;
}

Result<void> check_cards(const ContainerPlan& plan, const std::vector<std::uint32_t>& cards) {
  if (plan.devices.empty()) return {};
  const auto devices = parse_device_plan(plan.devices);
  if (!devices) return refuse(kDamagedDevicePlan);
  for (const std::uint32_t number : cards) {
    const auto has_number = [&](const DevicePlan::Card& card) { return card.number == number; };
    if (std::any_of(devices->cards.begin(), devices->cards.end(), has_number)) continue;
    return refuse(
        "gpus: the task was allocated card " + std::to_string(number) +
        (devices->cgroup.empty()
             ? kFixedCards
             : ", which was missing or unusable when the executor started; use a new executor"));
  }
  return {};
}

Result<void> change_cards(const ContainerPlan& plan, const std::vector<std::uint32_t>& cards) {
  if (plan.devices.empty()) return {};
  const auto devices = parse_device_plan(plan.devices);
  if (!devices) return refuse(kDamagedDevicePlan);
  if (!devices->cgroup.empty()) {
    return change_device_rules(rules_with(*devices, cards),
                               static_cast<int>(devices->cgroup_version), devices->cgroup);
  }
  for (const DevicePlan::Card& card : devices->cards) {
    if (std::count(cards.begin(), cards.end(), card.number) > 0) continue;
    return refuse("gpus: the executor's last task that used card " + std::to_string(card.number) +
                  " has ended" + kFixedCards);
  }
  return {};
}

}  // namespace meseta
