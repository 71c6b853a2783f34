// Claims lets processes that share only a folder divide pieces of work among themselves.
//
// The process that creates the file `NAME.claim0` owns the piece of work NAME. If that process
// dies, the process that creates `NAME.claim1` takes over, and so on. Only one process can succeed
// in creating a file, even on NFS.
//
// An owner counts as dead if it ran on this computer and no longer holds its lock on the file, or
// if it has not changed the file for some time. Each observer measures that time with its own
// clock, so the clocks need not agree. If an owner was merely slow, the piece is computed twice. So
// the result of a piece must not depend on who computes it.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "engine/base/result.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::planning {

class Claims {
 public:
  // The interval at which an owner of claims must call beat().
  static constexpr Duration kBeat = milliseconds(500);

  Claims(std::string folder, Duration silence_max);
  Claims(const Claims&) = delete;
  Claims& operator=(const Claims&) = delete;
  ~Claims();  // Releases all claims of this process.

  // Tries to claim the piece of work `name`. Returns false if it is already claimed by a process
  // that seems to be alive, which may be this process.
  [[nodiscard]] Result<bool> take(const std::string& name);
  // Removes this process's claim on the piece, and the claim files of its earlier, dead owners.
  void release(const std::string& name);
  // Updates this process's claim files to show that it is alive. Does nothing if less than kBeat
  // has passed since the last update.
  void beat();

 private:
  struct OwnedClaim {
    int descriptor;
    unsigned number;
  };
  struct SeenClaim {
    std::string text;
    Duration since;
  };

  [[nodiscard]] std::string path(const std::string& name, unsigned number) const;
  [[nodiscard]] bool owner_is_dead(const std::string& file);
  void write_heartbeat(const OwnedClaim& claim) const;

  std::string folder_;
  Duration silence_max_;
  // The kernel's boot id, which identifies this computer and changes with every boot.
  std::string boot_id_;
  Stopwatch clock_;
  Duration next_beat_;
  std::uint64_t beats_ = 0;
  // The claims that this process holds, keyed by the name of the piece.
  std::map<std::string, OwnedClaim> owned_;
  // For each path of another process's claim file, its latest content and since when that content
  // is unchanged.
  std::map<std::string, SeenClaim> seen_;
};

}  // namespace meseta::planning
