// Claims let processes that share nothing but a folder divide pieces of work among themselves.
//
// The process that creates the file `NAME.claim0` does the piece. If it dies, the one that creates
// `NAME.claim1` takes over, and so on. Creating a file succeeds only once, also with NFS.
//
// An owner is dead if it ran on this computer and its lock on the file is gone, or if it has not
// changed the file for some time. Each observer measures that with its own clock, so clocks can
// differ. An owner that was only slow does its piece in vain: results must not depend on the owner.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "engine/base/result.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::planning {

class Claims {
 public:
  // How often owners must call beat().
  static constexpr Duration kBeat = milliseconds(500);

  Claims(std::string folder, Duration silence_max);
  Claims(const Claims&) = delete;
  Claims& operator=(const Claims&) = delete;
  ~Claims();  // Releases all.

  // False: a process that seems alive has the piece, perhaps this one.
  [[nodiscard]] Result<bool> take(const std::string& name);
  // Removes the claim, and those of its dead owners.
  void release(const std::string& name);
  // Shows others that this process lives. More frequent calls do nothing.
  void beat();

 private:
  struct Owned {
    int descriptor;
    unsigned number;
  };
  struct Seen {
    std::string text;
    Duration since;
  };

  [[nodiscard]] std::string path(const std::string& name, unsigned number) const;
  [[nodiscard]] bool owner_is_dead(const std::string& file);
  void sign(const Owned& claim) const;

  std::string folder_;
  Duration silence_max_;
  std::string computer_;  // Differs after each boot.
  Stopwatch clock_;
  Duration next_beat_;
  std::uint64_t beats_ = 0;
  std::map<std::string, Owned> owned_;  // By name.
  std::map<std::string, Seen> seen_;    // By path.
};

}  // namespace meseta::planning
