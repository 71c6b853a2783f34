// EntryFiles is one change of `acls.saved` and `whitelist.saved`, the files in which masters of
// earlier releases keep these two entries of the registry.
//
//     a leader         prepare() --> checks that it still leads --> publish()
//     the next one     deposes it --> cancel_all() --> reads
//
// A change is prepared in a folder of its own, and published by renames from or into that folder.
// So a leader that hangs after its check can publish nothing once the next one has removed it.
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
  // None: the file does not exist.
  [[nodiscard]] static Result<std::optional<std::string>> read(const std::string& folder,
                                                               const std::string& name);
  [[nodiscard]] static Result<void> cancel_all(const std::string& folder);

  explicit EntryFiles(std::string folder);
  EntryFiles(const EntryFiles&) = delete;
  EntryFiles& operator=(const EntryFiles&) = delete;
  ~EntryFiles();

  // It passes over other entries, and over files that are right already.
  [[nodiscard]] Result<void> prepare(std::span<const EntryChange> changes);
  [[nodiscard]] Result<void> publish() const;

 private:
  std::string folder_;
  std::string own_;
  std::vector<EntryChange> prepared_;
};

}  // namespace meseta
