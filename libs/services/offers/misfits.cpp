#include "services/offers/misfits.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace meseta::services {

namespace {

constexpr std::size_t kMisfitsMax = 1'000;
constexpr std::size_t kReasonsMax = 4;

}  // namespace

void note_misfit(Service& service, const std::string& name, Misfit misfit) {
  if (service.misfits.size() < kMisfitsMax || service.misfits.contains(name)) {
    service.misfits[name] = std::move(misfit);
  }
}

bool has_misfit(const Service& service, Misfit::Kind kind) {
  return std::ranges::any_of(service.misfits,
                             [&](const auto& one) { return one.second.kind == kind; });
}

void sum_up_misfits(Service& service) {
  std::map<std::string, std::pair<std::string, std::size_t>> reasons;
  for (const auto& [name, misfit] : service.misfits) {
    ++reasons.try_emplace(misfit.why, name, 0).first->second.second;
  }
  const std::string each = service.misfits.size() < kMisfitsMax ? "each of " : "each of at least ";
  service.obstacle.clear();
  std::size_t told = 0;
  for (const auto& [reason, who] : reasons) {
    if (told > 0) service.obstacle += ", ";
    if (++told > kReasonsMax) {
      service.obstacle += "and more";
      return;
    }
    const bool are_places = service.misfits.at(who.first).kind == Misfit::Kind::FullPlace;
    const char* const kind = are_places ? " places" : " agents";
    service.obstacle +=
        (who.second == 1 ? who.first : each + std::to_string(who.second) + kind) + " " + reason;
  }
}

void clear_misfits(Service& service) {
  service.misfits.clear();
  service.obstacle.clear();
}

}  // namespace meseta::services
