#include "planning/report/shares.hpp"

#include <algorithm>
#include <numeric>

namespace meseta::planning {

std::uint32_t Shares::add_member(const std::string& track) {
  const bool has_room = named_.contains(track) || tracks_.size() < tracks_max_;
  const auto [place, fresh] = named_.try_emplace(has_room ? track : "", tracks_.size());
  if (fresh) {
    Track& added = tracks_.emplace_back(Track{.name = place->first});
    for (Timeline::Gauge& gauge : added.gauges) gauge = timeline_.add();
  }
  ++tracks_[place->second].members;
  members_.push_back({.track = place->second});
  return static_cast<std::uint32_t>(members_.size() - 1);
}

void Shares::hold(std::uint32_t member, const Usage::Amounts& amounts, int sign, Duration now) {
  Member& holder = members_[member];
  const Track& track = tracks_[holder.track];
  double dominant = 0;
  for (std::size_t name = 0; name < Usage::kNames; ++name) {
    if (total_[name] == 0) continue;
    const auto total = static_cast<double>(total_[name]);
    holder.held[name] += sign * amounts[name];
    timeline_.change(track.gauges[name], now, static_cast<double>(sign * amounts[name]) / total);
    dominant = std::max(dominant, static_cast<double>(holder.held[name]) / total);
  }
  timeline_.change(track.gauges[Dominant], now, dominant - holder.dominant);
  holder.dominant = dominant;
}

void Shares::wait(std::uint32_t member, double more_tasks, Duration now) {
  timeline_.change(tracks_[track_of(member)].gauges[Waiting], now, more_tasks);
}

// Returns a score for each track: its fraction of the total dominant share, plus its fraction of
// the total waiting, both summed over the run.
std::vector<double> Shares::importance() const {
  std::vector<double> importance(tracks_.size());
  for (const Figure figure : {Dominant, Waiting}) {
    std::vector<double> sums;
    for (const Track& track : tracks_) {
      const std::vector<double> values = timeline_.means(track.gauges[figure]);
      sums.push_back(std::accumulate(values.begin(), values.end(), 0.0));
    }
    const double all = std::accumulate(sums.begin(), sums.end(), 0.0);
    for (std::size_t i = 0; i < sums.size() && all > 0; ++i) importance[i] += sums[i] / all;
  }
  return importance;
}

std::vector<Shares::Line> Shares::lines() const {
  std::vector<std::size_t> order(tracks_.size());
  std::iota(order.begin(), order.end(), 0);
  std::size_t own = order.size();
  if (own > kLinesMax) {
    own = kLinesMax - 1;
    std::vector<double> rank = importance();
    if (const auto others = named_.find(""); others != named_.end()) rank[others->second] = -1;
    std::stable_sort(order.begin(), order.end(), [&](auto a, auto b) { return rank[a] > rank[b]; });
    std::sort(order.begin(), order.begin() + static_cast<std::ptrdiff_t>(own));
  }
  std::vector<Line> lines;
  for (std::size_t i = 0; i < order.size(); ++i) {
    const Track& track = tracks_[order[i]];
    if (i <= own) lines.push_back({.name = i < own ? track.name : ""});
    lines.back().members += track.members;
    lines.back().tracks.push_back(order[i]);
  }
  return lines;
}

std::vector<double> Shares::means(const Line& line, Figure figure) const {
  std::vector<double> sum(timeline_.points());
  for (const std::size_t track : line.tracks) {
    const std::vector<double> values = timeline_.means(tracks_[track].gauges[figure]);
    for (std::size_t i = 0; i < sum.size(); ++i) sum[i] += values[i];
  }
  return sum;
}

std::vector<std::uint32_t> Shares::places_in(const std::vector<Line>& lines) const {
  std::vector<std::uint32_t> of_track(tracks_.size());
  for (std::uint32_t i = 0; i < lines.size(); ++i) {
    for (const std::size_t track : lines[i].tracks) of_track[track] = i;
  }
  std::vector<std::uint32_t> places;
  places.reserve(members_.size());
  for (const Member& member : members_) places.push_back(of_track[member.track]);
  return places;
}

}  // namespace meseta::planning
