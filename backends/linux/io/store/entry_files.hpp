// EntryFiles makes one change to the files `acls.saved` and `whitelist.saved`. Masters of earlier
// releases keep these two registry entries in these files.
//
//     a leader           prepare() --> checks that it still leads --> publish()
//     the next leader    deposes the old leader --> cancel_all() --> reads the files
//
// Each change is prepared in its own folder, and is published by renaming files out of or into that
// folder. cancel_all() removes all such folders. So a leader that hangs after its check cannot
// publish anything once the next leader has taken over.
#pragma once

#include <array>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "backends/linux/io/store/registry_store.hpp"

namespace meseta {

class EntryFiles {
 public:
  static constexpr std::array kNames{"acls", "whitelist"};

  [[nodiscard]] static bool has_file(const std::string& name);
  // Returns the content of the file for the entry `name`, or nothing if the file does not exist.
  [[nodiscard]] static Result<std::optional<std::string>> read(const std::string& folder,
                                                               const std::string& name);
  [[nodiscard]] static Result<void> cancel_all(const std::string& folder);

  explicit EntryFiles(std::string folder);
  EntryFiles(const EntryFiles&) = delete;
  EntryFiles& operator=(const EntryFiles&) = delete;
  ~EntryFiles();

  // Writes the new files for `changes` into this change's folder. Skips entries that are not kept
  // in files, and files that already have the right content.
  [[nodiscard]] Result<void> prepare(std::span<const EntryChange> changes);
  [[nodiscard]] Result<void> publish() const;

 private:
  std::string folder_;
  std::string own_;
  std::vector<EntryChange> prepared_;
};

}  // namespace meseta
