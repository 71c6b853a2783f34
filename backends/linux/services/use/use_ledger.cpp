#include "backends/linux/services/use/use_ledger.hpp"

#include <algorithm>
#include <tuple>

#include "services/status.hpp"

namespace meseta {

namespace {

// Upper bounds for the figures that agents report. No real machine exceeds them, and sums of such
// numbers do not overflow.
constexpr std::uint64_t kUsedCpusMax = 100'000'000;
constexpr std::uint64_t kUsedBytesMax = std::uint64_t{1} << 47U;

void take_figures(const UseFigures& reported, UseFigures& to) {
  const auto bounded = [](const UseFigures::Number& value, std::uint64_t most) {
    return std::min(value, UseFigures::Number(most));
  };
  to.cpus = bounded(reported.cpus, kUsedCpusMax);
  to.cpus_limit = bounded(reported.cpus_limit, kUsedCpusMax);
  to.restarts = bounded(reported.restarts, UINT32_MAX);
  to.memory_kills = bounded(reported.memory_kills, UINT32_MAX);
  to.throttled = bounded(reported.throttled, 1000);
  to.memory = bounded(reported.memory, kUsedBytesMax);
  to.memory_limit = bounded(reported.memory_limit, kUsedBytesMax);
}

// Removes the items from `expected` that are not in `reported`. Calls `take(reported_item,
// expected_item)` for each item that remains.
template <class Item, class KeyOf, class Take>
void keep_reported(std::vector<Item>& expected, std::vector<Item>& reported, KeyOf key_of,
                   Take take) {
  std::ranges::sort(reported, {}, key_of);
  std::vector<Item> kept;
  kept.reserve(std::min(expected.size(), reported.size()));
  for (Item& one : expected) {
    const auto found = std::ranges::lower_bound(reported, key_of(one), {}, key_of);
    if (found == reported.end() || key_of(*found) != key_of(one)) continue;
    take(*found, kept.emplace_back(std::move(one)));
  }
  expected = std::move(kept);
}

void add_present_use(const UseSnapshot::Service& service, bool with_instances, ServiceUse& to) {
  std::map<std::pair<std::size_t, std::string_view>, std::optional<UseFigures>> by_launch;
  for (const ContainerUse* const one : service.containers) {
    const std::string_view instance = instance_in(one->task);
    add_use(one->figures, by_launch[{instance.size(), instance}]);
  }
  to.total = service.total;
  to.measured = by_launch.size();
  if (!with_instances) return;
  for (const auto& [key, sum] : by_launch)
    to.instances.push_back({std::string(key.second), sum.value_or(UseFigures())});
}

}  // namespace

void UseLedger::add_report(ReceivedUse received) {
  auto report = decoded_use(received.bytes);
  if (!report) return;
  const auto known = std::make_shared<UseReport>(std::move(received.expected));
  keep_reported(
      known->containers, report->containers,
      [](const ContainerUse& one) {
        return std::pair(one.framework.word(), std::string_view(one.task));
      },
      [](const ContainerUse& from, ContainerUse& to) { take_figures(from.figures, to.figures); });
  keep_reported(
      known->volumes, report->volumes,
      [](const VolumeUse& one) { return std::string_view(one.id); },
      [](const VolumeUse& from, VolumeUse& to) {
        to.used = std::min(from.used, kUsedBytesMax * 8);
      });
  agents_[known->agent] = {known, received.at};
}

void UseLedger::advance(Time now) {
  std::erase_if(agents_, [&](const auto& one) { return now - one.second.at > kUseReportLifetime; });
  std::vector<std::shared_ptr<const UseReport>> reports;
  reports.reserve(agents_.size());
  for (const auto& [id, agent] : agents_) reports.push_back(agent.report);
  previous_ = std::exchange(snapshot_, std::make_shared<UseSnapshot>(std::move(reports)));
  const Duration since = now - std::exchange(advanced_, now).value_or(now);
  const Duration span = std::clamp(since, milliseconds(1), kUseReportLifetime);
  std::vector<const UseSnapshot::Services::value_type*> new_ones;
  // The snapshot's services and `histories_` are sorted by the same key, so walk both in one pass.
  auto next = histories_.begin();
  for (const auto& entry : snapshot_->services()) {
    const auto& service = entry.second;
    const auto order = [&entry](const Key& other) {
      return std::pair(other.first, std::string_view(other.second)) <=> entry.first;
    };
    while (next != histories_.end() && order(next->first) < 0) ++next;
    if (next == histories_.end() || order(next->first) != 0) {
      new_ones.push_back(&entry);
    } else {
      next->second.add(service.containers, service.total.value_or(UseFigures()), now, span);
    }
  }
  make_room(new_ones.size(), now);
  for (const auto* const entry : new_ones) {
    if (histories_.size() >= histories_max_) break;
    const auto& [key, service] = *entry;
    histories_[Key(key.first, key.second)].add(
        service.containers, service.total.value_or(UseFigures()), now, milliseconds(1));
  }
}

void UseLedger::make_room(std::size_t wanted, Time now) {
  std::erase_if(histories_,
                [&](const auto& one) { return now - one.second.latest() > UseHistory::kLength; });
  if (histories_.size() + wanted <= histories_max_) return;
  std::multimap<Time, const Key*> idle;
  for (const auto& [key, history] : histories_) {
    if (history.latest() < now) idle.emplace(history.latest(), &key);
  }
  for (const auto& [latest, key] : idle) {
    if (histories_.size() + wanted > histories_max_) histories_.erase(histories_.find(*key));
  }
}

std::map<std::string, ServiceUse> UseLedger::services_of(const UseQuery::Framework& framework,
                                                         const std::string& only) const {
  std::map<std::string, ServiceUse> all;
  const auto is_asked = [&](std::string_view name) { return only.empty() || name == only; };
  for (const auto& status : framework.services) {
    if (!is_asked(status->name)) continue;
    std::vector<VolumeUse>& volumes = all[status->name].volumes;
    for (const services::VolumeStatus& one : status->volumes) {
      if (const VolumeUse* const found = snapshot_->find(one)) volumes.push_back(*found);
    }
  }
  if (!framework.names.space.empty()) return all;
  const auto add_names_of = [&](const auto& known) {
    for (auto next = known.lower_bound({framework.id, ""});
         next != known.end() && next->first.first == framework.id; ++next) {
      if (is_asked(next->first.second)) all.try_emplace(std::string(next->first.second));
    }
  };
  add_names_of(snapshot_->services());
  add_names_of(histories_);
  // The id of a volume is FRAMEWORK.SERVICE.INDEX.
  const std::string prefix = framework.names.framework + ".";
  for (auto next = snapshot_->volumes().lower_bound(prefix);
       next != snapshot_->volumes().end() && next->first.starts_with(prefix); ++next) {
    const std::string_view rest = next->first.substr(prefix.size());
    const std::string name(rest.substr(0, rest.find('.')));
    if (is_asked(name) && next->second->principal == framework.principal)
      all[name].volumes.push_back(*next->second);
  }
  return all;
}

std::vector<ServiceUse> UseLedger::answer(const UseQuery& question, Time now, Time wall) const {
  std::vector<ServiceUse> all;
  for (const UseQuery::Framework& framework : question.frameworks) {
    for (auto& [name, found] : services_of(framework, question.service)) {
      ServiceUse& use = all.emplace_back(framework.names);
      use.name = name;
      use.volumes = std::move(found.volumes);
      if (const auto* const present = snapshot_->find(framework.id, name))
        add_present_use(*present, question.instances, use);
      const auto history = histories_.find({framework.id, name});
      if (history == histories_.end()) continue;
      use.peaks = history->second.peaks(now);
      if (question.history) use.history = history->second.points(now);
      for (UsePeaks& one : use.peaks) one.latest = one.latest + (wall - now);
      for (UsePoint& one : use.history) one.at = one.at + (wall - now);
    }
  }
  return all;
}

}  // namespace meseta
