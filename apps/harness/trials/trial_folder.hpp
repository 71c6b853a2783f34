// TrialFolder is the files of the command of one trial. The destructor removes them.
//
//     state/              {folder}, empty at first
//     tmp/                TMPDIR
//     work/a/b/           the working folder, if the current one is /a/b
//
// Each folder of `work` has a link to each entry of its original. So relative paths find what
// exists, also through `..`, and new files belong to this trial alone.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "backends/linux/io/os/temporary_folder.hpp"
#include "engine/base/result.hpp"

namespace meseta::harness {

struct TrialFolder {
  // Of a folder with very many entries, only those are linked that the command mentions.
  [[nodiscard]] static Result<TrialFolder> make(const std::vector<std::string>& command);

  std::unique_ptr<TemporaryFolder> root;
  std::string state;
  std::string temporary;
  std::string work;
};

}  // namespace meseta::harness
