// Shares is what frameworks, or roles, use and wait for over time.
//
// Each member is on one track, and a track is the sum of its members. The number of tracks is
// limited: members that come later share the last one. A page draws still fewer lines: the tracks
// that use or wait most, and the sum of the others.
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

  // The first four are fractions of the cluster, and the last is a number of tasks.
  enum Figure : std::uint8_t { Cpus, Mem, Gpus, Dominant, Waiting };
  static constexpr std::size_t kFigures = 5;

  struct Line {
    std::string name;  // Empty: the others.
    std::uint32_t members = 0;
    std::vector<std::size_t> tracks;
  };

  // The timeline must outlive this. `tracks_max` is at least kLinesMax.
  Shares(Timeline& timeline, const Usage::Amounts& total, std::size_t tracks_max)
      : timeline_(timeline), total_(total), tracks_max_(tracks_max) {}

  // Members are numbered from 0.
  std::uint32_t add_member(const std::string& track);
  // `sign` is 1 if the member takes the amounts, and -1 if it releases them.
  void hold(std::uint32_t member, const Usage::Amounts& amounts, int sign, Duration now);
  void wait(std::uint32_t member, double more_tasks, Duration now);

  [[nodiscard]] std::size_t members() const { return members_.size(); }
  [[nodiscard]] std::size_t track_of(std::uint32_t member) const { return members_[member].track; }

  // After the timeline is closed.
  [[nodiscard]] std::vector<Line> lines() const;
  [[nodiscard]] std::vector<double> means(const Line& line, Figure figure) const;
  // By member.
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
