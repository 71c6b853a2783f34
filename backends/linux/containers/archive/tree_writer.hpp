// A TreeWriter creates entries below a folder, in any order. It never writes outside of that
// folder.
//
// It opens a path one component at a time and follows no symbolic link. Only the parent folders of
// the latest entry are kept open. Each folder passes through two states:
//
//     entered: open to this user, without a default ACL  -->  left: gets its owner, mode and times
//
// The writer's memory use therefore depends on the depth of the tree, not on its size. A later
// entry replaces an earlier entry with the same path. The owners of entries are set only if the
// process runs as root.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "backends/linux/containers/archive/tree_entry.hpp"
#include "backends/linux/containers/archive/tree_reader.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

class TreeWriter {
 public:
  using ReadData = std::function<Result<void>(const FileData::Take&)>;

  // `bytes_max` is the most disk space that the entries may take, and it also limits the number of
  // entries. 0 means no limit.
  explicit TreeWriter(std::uint64_t bytes_max) : bytes_max_(bytes_max) {}

  [[nodiscard]] Result<void> begin(int top);
  [[nodiscard]] Result<void> add(TreeEntry entry, const ReadData& read);
  // Reads the data of `entry` without writing anything. The entry still counts against the limits,
  // because reading it takes time.
  [[nodiscard]] Result<void> skip(const TreeEntry& entry, const ReadData& read);
  // Sets the owner, mode and times of the folders that are still open, and syncs the file system.
  [[nodiscard]] Result<void> finish();

 private:
  struct Level {
    std::string name;
    Descriptor folder;
    // The metadata that the folder gets when the writer leaves it. The path is empty, and the only
    // attributes are ACLs.
    TreeEntry wanted;
    std::uint64_t bytes = 0;  // The disk space of the folder itself that has been counted so far.
  };

  [[nodiscard]] Result<void> change_folder(const std::vector<std::string>& names,
                                           bool replaces_last);
  [[nodiscard]] Result<void> enter(int above, const std::string& name, bool is_new);
  [[nodiscard]] Result<void> leave();
  [[nodiscard]] Result<void> add_folder(TreeEntry entry);
  [[nodiscard]] Result<void> add_file(const char* name, const TreeEntry& entry,
                                      const ReadData& read);
  [[nodiscard]] Result<void> add_hard_link(const char* name, const TreeEntry& entry,
                                           const ReadData& read);
  [[nodiscard]] Result<void> add_symbolic_link(const char* name, const TreeEntry& entry);
  [[nodiscard]] Result<void> add_pipe(const char* name, const TreeEntry& entry);
  [[nodiscard]] Result<void> fill(int file, const TreeEntry& entry, const ReadData& read);
  [[nodiscard]] bool create_or_replace(const char* name, const std::function<bool()>& create) const;
  [[nodiscard]] Result<void> add_usage(std::uint64_t bytes, std::uint64_t entries);
  [[nodiscard]] Result<void> count_blocks_of(const char* name, std::uint64_t counted);
  [[nodiscard]] std::string current_path() const;
  [[nodiscard]] int current_folder() const { return levels_.back().folder.get(); }

  std::uint64_t bytes_max_;
  std::uint64_t bytes_ = 0;
  std::uint64_t entries_ = 0;
  std::vector<Level> levels_;  // The open folders, from the top folder down to the current folder.
  std::string path_;           // The path of the entry that is being written.
};

}  // namespace meseta
