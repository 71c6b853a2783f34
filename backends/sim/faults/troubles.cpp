#include "backends/sim/faults/troubles.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

const Troubles& Troubles::none() {
  static const Troubles kNone;
  return kNone;
}

void Troubles::begin(std::uint32_t fault, Trouble kind, std::vector<Place> places,
                     std::int64_t size, Time until) {
  std::sort(places.begin(), places.end());
  active_.push_back({fault, kind, std::move(places), size, until});
  update_kinds();
}

void Troubles::end(std::uint32_t fault) {
  std::erase_if(active_, [fault](const Entry& trouble) { return trouble.fault == fault; });
  update_kinds();
}

void Troubles::update_kinds() {
  kinds_.reset();
  for (const Entry& trouble : active_) kinds_.set(static_cast<std::uint8_t>(trouble.kind));
}

std::int64_t Troubles::greatest(Place place, Trouble kind) const {
  std::int64_t size = 0;
  for (const Entry& trouble : active_) {
    if (trouble.kind != kind || trouble.size <= size) continue;
    if (std::binary_search(trouble.places.begin(), trouble.places.end(), place)) {
      size = trouble.size;
    }
  }
  return size;
}

Time Troubles::last(Place place, Trouble kind) const {
  Time until;
  for (const Entry& trouble : active_) {
    if (trouble.kind != kind || trouble.until <= until) continue;
    if (std::binary_search(trouble.places.begin(), trouble.places.end(), place)) {
      until = trouble.until;
    }
  }
  return until;
}

}  // namespace meseta
