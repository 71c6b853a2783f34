#include "services/offers/offer_ranking.hpp"

namespace meseta::services {

OfferRanking::OfferRanking(const std::vector<std::uint32_t>& places, RankOf rank_of)
    : rank_of_(std::move(rank_of)) {
  std::vector<std::vector<Rank>> by_place;
  for (std::size_t candidate = 0; candidate < places.size(); ++candidate) {
    if (by_place.size() <= places[candidate]) by_place.resize(places[candidate] + 1);
    by_place[places[candidate]].push_back(within_place(candidate));
  }
  queue(std::move(by_place));
}

OfferRanking::Rank OfferRanking::within_place(std::size_t candidate) const {
  Rank rank = rank_of_(candidate);
  rank.in_place = 0;
  return rank;
}

void OfferRanking::queue(std::vector<std::vector<Rank>> by_place) {
  offers_.clear();
  places_ = {};
  for (std::vector<Rank>& ranks : by_place) {
    if (ranks.empty()) continue;
    const Queue<Rank>& offers = offers_.emplace_back(std::greater<>(), std::move(ranks));
    places_.emplace(rank_of_(offers.top().candidate), offers_.size() - 1);
  }
}

std::optional<std::size_t> OfferRanking::best() {
  while (!places_.empty()) {
    const auto [known, place] = places_.top();
    Queue<Rank>& offers = offers_[place];
    if (offers.empty()) {
      places_.pop();
      continue;
    }
    const std::size_t first = offers.top().candidate;
    if (const Rank own = within_place(first); own != offers.top()) {
      offers.pop();
      offers.push(own);
    } else if (const Rank whole = rank_of_(first); whole != known) {
      places_.pop();
      places_.emplace(whole, place);
    } else {
      return first;
    }
  }
  return std::nullopt;
}

void OfferRanking::drop_best() { offers_[places_.top().second].pop(); }

void OfferRanking::rank_again() {
  std::vector<std::vector<Rank>> by_place;
  for (Queue<Rank>& offers : offers_) {
    std::vector<Rank>& ranks = by_place.emplace_back();
    for (; !offers.empty(); offers.pop()) ranks.push_back(within_place(offers.top().candidate));
  }
  queue(std::move(by_place));
}

}  // namespace meseta::services
