// Shares records, over time, the resources that frameworks or roles use and the number of their
// waiting tasks.
//
// Each member (a framework or a role) belongs to one track, and a track records the sum over its
// members. The number of tracks is limited, so members that are added after the limit is reached
// share the last track. The report draws even fewer lines: one for each of the tracks that use or
// wait the most, and one for the sum of all other tracks.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/results/usage.hpp"
#include "planning/report/timeline.hpp"

namespace meseta::planning {

class Shares {
 public:
  static constexpr std::size_t kLinesMax = 12;

  // The quantities that are recorded for each track. Cpus, Mem, Gpus and Dominant are fractions of
  // the cluster, and Waiting is a number of tasks.
  enum Figure : std::uint8_t { Cpus, Mem, Gpus, Dominant, Waiting };
  static constexpr std::size_t kFigures = 5;

  struct Line {
    // The name of the line's track. It is empty for the line that sums up all other tracks.
    std::string name;
    std::uint32_t members = 0;
    std::vector<std::size_t> tracks;
  };

  // `timeline` must outlive this object. `tracks_max` must be at least kLinesMax.
  Shares(Timeline& timeline, const Usage::Amounts& total, std::size_t tracks_max)
      : timeline_(timeline), total_(total), tracks_max_(tracks_max) {}

  // Adds a framework or role to the track with the given name, and returns its member index. The
  // indices count up from 0.
  std::uint32_t add_member(const std::string& track);
  // Records that a member takes `amounts` if `sign` is 1, or releases them if `sign` is -1.
  void hold(std::uint32_t member, const Usage::Amounts& amounts, int sign, Duration now);
  void wait(std::uint32_t member, double more_tasks, Duration now);

  [[nodiscard]] std::size_t members() const { return members_.size(); }
  [[nodiscard]] std::size_t track_of(std::uint32_t member) const { return members_[member].track; }

  // Returns the lines that the chart draws. Call this only after the timeline is closed.
  [[nodiscard]] std::vector<Line> lines() const;
  [[nodiscard]] std::vector<double> means(const Line& line, Figure figure) const;
  // Returns, for each member, the index of the entry in `lines` that includes the member.
  [[nodiscard]] std::vector<std::uint32_t> places_in(const std::vector<Line>& lines) const;

 private:
  struct Member {
    std::size_t track = 0;
    Usage::Amounts held{};
    double dominant = 0;
  };
  struct Track {
    std::string name;
    std::uint32_t members = 0;
    std::array<Timeline::Gauge, kFigures> gauges{};
  };

  [[nodiscard]] std::vector<double> importance() const;

  Timeline& timeline_;
  Usage::Amounts total_;
  std::size_t tracks_max_;
  std::vector<Member> members_;
  std::vector<Track> tracks_;
  std::map<std::string, std::size_t> named_;
};

}  // namespace meseta::planning
