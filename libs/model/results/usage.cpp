#include "model/results/usage.hpp"

#include <algorithm>

#include "engine/base/int128.hpp"
#include "engine/base/prefetch.hpp"

namespace meseta {

namespace {

Usage::Amounts amounts_of_tasks(const Resources& each, std::uint32_t tasks) {
  Usage::Amounts amounts = Usage::amounts_of(each);
  for (std::int64_t& amount : amounts) amount *= tasks;
  return amounts;
}

}  // namespace

Usage::Amounts Usage::amounts_of(const Resources& resources) {
  return {resources.cpus().milli, resources.mem().milli, resources.gpus().milli};
}

Usage::Amounts Usage::amounts_of(const Quantities& quantities) {
  return {quantities.get(KnownName::Cpus).milli, quantities.get(KnownName::Mem).milli,
          quantities.get(KnownName::Gpus).milli};
}

void Usage::open(Account& account, const Amounts& amounts, Time start) {
  for (std::size_t i = 0; i < kNames; ++i) {
    account.held[i] += amounts[i];
    account.started[i] += Int128{amounts[i]} * start.ns;
  }
}

void Usage::close(Account& account, const Amounts& amounts, Time start, Time end) {
  for (std::size_t i = 0; i < kNames; ++i) {
    account.held[i] -= amounts[i];
    account.started[i] -= Int128{amounts[i]} * start.ns;
    account.ended[i] += Int128{amounts[i]} * (end - start).ns;
  }
}

Usage::Integrals Usage::sums(const Account& account, Time now) {
  Integrals sums = account.ended;
  for (std::size_t i = 0; i < kNames; ++i) {
    sums[i] += Int128{account.held[i]} * now.ns - account.started[i];
  }
  return sums;
}

void Usage::count_share(Framework& framework, Time now) {
  const Name name = framework.dominant;
  framework.while_dominant[name] +=
      Int128{framework.account.held[name]} * (now - framework.since).ns;
  framework.since = now;
}

Usage::Name Usage::dominant(const Amounts& held) const {
  Name most = Cpus;
  for (const Name name : {Mem, Gpus}) {
    if (total_[name] == 0) continue;
    const bool more = Int128{held[name]} * total_[most] > Int128{held[most]} * total_[name];
    if (total_[most] == 0 || more) most = name;
  }
  return most;
}

void Usage::begin(FrameworkId id, const Resources& held, Time start, Time now,
                  std::uint32_t tasks) {
  if (!slots_.contains(id)) {
    slots_.insert(id, static_cast<std::uint32_t>(frameworks_.size()));
    frameworks_.push_back({.since = now});
  }
  Framework& framework = frameworks_[*slots_.find(id)];
  const Amounts amounts = amounts_of_tasks(held, tasks);
  running_.grow(tasks);
  framework.running.grow(tasks);
  count_share(framework, now);
  open(all_, amounts, start);
  open(framework.account, amounts, start);
  framework.dominant = dominant(framework.account.held);
}

void Usage::end(FrameworkId id, const Resources& held, Time start, Time now, std::uint32_t tasks) {
  Framework& framework = frameworks_[*slots_.find(id)];
  const Amounts amounts = amounts_of_tasks(held, tasks);
  // A task that is killed before its start time has used nothing.
  const Time end = std::max(start, now);
  running_.now -= tasks;
  framework.running.now -= tasks;
  count_share(framework, now);
  close(all_, amounts, start, end);
  close(framework.account, amounts, start, end);
  framework.dominant = dominant(framework.account.held);
}

const Usage::Framework* Usage::find(FrameworkId id) const {
  const std::uint32_t* const slot = slots_.find(id);
  return slot == nullptr ? nullptr : &frameworks_[*slot];
}

void Usage::prefetch(FrameworkId id) const {
  if (const Framework* const framework = find(id)) prefetch_lines(framework, sizeof(Framework));
}

std::uint64_t Usage::running(FrameworkId id) const {
  const Framework* const framework = find(id);
  return framework == nullptr ? 0 : framework->running.now;
}

std::uint64_t Usage::running_max(FrameworkId id) const {
  const Framework* const framework = find(id);
  return framework == nullptr ? 0 : framework->running.peak;
}

Usage::Amounts Usage::held(FrameworkId id) const {
  const Framework* const framework = find(id);
  return framework == nullptr ? Amounts{} : framework->account.held;
}

Usage::Integrals Usage::integrals(FrameworkId id, Time now) const {
  const Framework* const framework = find(id);
  return framework == nullptr ? Integrals{} : sums(framework->account, now);
}

Int128 Usage::share_integral(FrameworkId id, Time now) const {
  const Framework* const found = find(id);
  if (found == nullptr) return 0;
  Framework counted = *found;
  count_share(counted, now);
  Int128 sum = 0;
  for (std::size_t i = 0; i < kNames; ++i) {
    if (total_[i] == 0) continue;
    // Scale the quotient and the remainder separately, so that the product fits in 128 bits.
    const Int128 whole = counted.while_dominant[i] / total_[i];
    const Int128 rest = counted.while_dominant[i] % total_[i];
    sum += whole * kShareUnits + rest * kShareUnits / total_[i];
  }
  return sum;
}

}  // namespace meseta
