// A HandoverFolder is a state folder on its way to the cluster. Each step can be repeated.
//
//     freeze    `state.new` becomes a folder, so no scheduler can replace `state` any more
//               `state` is copied to `state.handover`
//     seal      `state` gets a format that no program reads
//     (the master takes the state)
//     finish    the mark is written, and the copy with its secrets is removed
//
// A scheduler stores its state before it acts, and ends if it cannot store it. So this ends
// schedulers of all releases, on all computers, and none starts again.
#pragma once

#include "backends/linux/services/folder/state_folder.hpp"
#include "cli/linux/services/handover_mark.hpp"

namespace meseta::cli {

class HandoverFolder {
 public:
  // Refuses a folder that another handover works on.
  [[nodiscard]] static Result<HandoverFolder> lock(StateFolder folder);

  [[nodiscard]] const std::string& path() const { return folder_.path(); }
  [[nodiscard]] bool begun() const;
  [[nodiscard]] Result<StoredServices> load() const;

  [[nodiscard]] Result<void> freeze() const;
  // False if one is left after this time, which can change nothing.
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
