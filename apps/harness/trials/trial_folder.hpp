// TrialFolder is the temporary folder for the command of one trial. The destructor removes it.
//
//     state/              {folder}, empty at first
//     tmp/                TMPDIR
//     work/a/b/           the working folder, if the current one is /a/b
//
// Each folder below `work` contains a symbolic link to each entry of the corresponding real folder.
// So relative paths find the existing files, even through `..`, but new files are private to this
// trial.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "backends/linux/io/os/temporary_folder.hpp"
#include "engine/base/result.hpp"

namespace meseta::harness {

struct TrialFolder {
  // Creates the folders and links. If a real folder has very many entries, only the entries that
  // `command` mentions are linked.
  [[nodiscard]] static Result<TrialFolder> make(const std::vector<std::string>& command);

  std::unique_ptr<TemporaryFolder> root;
  std::string state;
  std::string temporary;
  std::string work;
};

}  // namespace meseta::harness
