// HandoverFolder changes a state folder while its services are handed over to the cluster. Each of
// these steps can be repeated:
//
//     freeze    `state.new` becomes a folder, so that no scheduler can replace `state`, and
//               `state` is copied to `state.handover`
//     seal      `state` is overwritten with a format that no program can read
//     (the master takes over the state)
//     finish    the HandoverMark is written, and the copy, which has secrets, is removed
//
// A scheduler stores its state before it acts, and exits if it cannot store the state. These steps
// therefore stop the schedulers of all releases on all machines, and keep them from starting again.
#pragma once

#include "backends/linux/services/folder/state_folder.hpp"
#include "cli/linux/services/handover_mark.hpp"

namespace meseta::cli {

class HandoverFolder {
 public:
  // Locks the folder for a handover. Fails if another handover is in progress.
  [[nodiscard]] static Result<HandoverFolder> lock(StateFolder folder);

  [[nodiscard]] const std::string& path() const { return folder_.path(); }
  [[nodiscard]] bool begun() const;
  [[nodiscard]] Result<StoredServices> load() const;

  [[nodiscard]] Result<void> freeze() const;
  // Makes the folder's schedulers exit, and waits up to `wait` for that. Returns false if a
  // scheduler is still running. After freeze(), such a scheduler cannot change anything.
  [[nodiscard]] bool end_schedulers(Duration wait) const;
  [[nodiscard]] Result<void> seal() const;
  [[nodiscard]] Result<void> finish(const HandoverMark& mark) const;
  // Undoes freeze() and seal().
  [[nodiscard]] Result<void> thaw() const;

 private:
  HandoverFolder(StateFolder folder, Descriptor lock)
      : folder_(std::move(folder)), lock_(std::move(lock)) {}
  [[nodiscard]] bool has(const std::string& name) const;

  StateFolder folder_;
  Descriptor lock_;
};

}  // namespace meseta::cli
