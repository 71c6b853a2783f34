#include "services/offers/unfit_reasons.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace meseta::services {

namespace {

constexpr std::size_t kUnfitReasonsMax = 1'000;
constexpr std::size_t kReasonsMax = 4;

}  // namespace

void note_unfit_reason(Service& service, const std::string& name, UnfitReason reason) {
  if (service.unfit_reasons.size() < kUnfitReasonsMax || service.unfit_reasons.contains(name)) {
    service.unfit_reasons[name] = std::move(reason);
  }
}

bool has_unfit_reason(const Service& service, UnfitReason::Kind kind) {
  return std::ranges::any_of(service.unfit_reasons,
                             [&](const auto& one) { return one.second.kind == kind; });
}

void summarize_unfit_reasons(Service& service) {
  std::map<std::string, std::pair<std::string, std::size_t>> reasons;
  for (const auto& [name, unfit] : service.unfit_reasons) {
    ++reasons.try_emplace(unfit.why, name, 0).first->second.second;
  }
  const std::string each =
      service.unfit_reasons.size() < kUnfitReasonsMax ? "each of " : "each of at least ";
  service.obstacle.clear();
  std::size_t reported = 0;
  for (const auto& [reason, who] : reasons) {
    if (reported > 0) service.obstacle += ", ";
    if (++reported > kReasonsMax) {
      service.obstacle += "and more";
      return;
    }
    const bool are_places =
        service.unfit_reasons.at(who.first).kind == UnfitReason::Kind::FullPlace;
    const char* const kind = are_places ? " places" : " agents";
    service.obstacle +=
        (who.second == 1 ? who.first : each + std::to_string(who.second) + kind) + " " + reason;
  }
}

void clear_unfit_reasons(Service& service) {
  service.unfit_reasons.clear();
  service.obstacle.clear();
}

}  // namespace meseta::services
