// A TreeWriter makes entries below a folder, in any order, and nothing outside of it.
//
// It opens a path name by name, and follows no link. The folders above the last entry are open:
//
//     entered: open to this user, without a default ACL  -->  left: gets its owner, mode and times
//
// So its memory depends on the depth of the tree, and not on its size. A later entry replaces an
// earlier one with the same path. Only root gives files to other users.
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

  // `bytes_max`: of the disk, which also limits the number of entries. 0: no limit.
  explicit TreeWriter(std::uint64_t bytes_max) : bytes_max_(bytes_max) {}

  [[nodiscard]] Result<void> begin(int top);
  [[nodiscard]] Result<void> add(TreeEntry entry, const ReadData& read);
  // It counts for the limits nevertheless, as reading it takes time.
  [[nodiscard]] Result<void> skip(const TreeEntry& entry, const ReadData& read);
  // Makes all durable.
  [[nodiscard]] Result<void> finish();

 private:
  struct Level {
    std::string name;
    Descriptor folder;
    TreeEntry wanted;         // Without a path, and with no other attributes than access lists.
    std::uint64_t bytes = 0;  // Of the folder itself, as they are counted so far.
  };

  [[nodiscard]] Result<void> go_to(const std::vector<std::string>& names, bool replaces_last);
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
  [[nodiscard]] bool make(const char* name, const std::function<bool()>& create) const;
  [[nodiscard]] Result<void> count(std::uint64_t bytes, std::uint64_t entries);
  [[nodiscard]] Result<void> count_blocks_of(const char* name, std::uint64_t counted);
  [[nodiscard]] std::string path_here() const;
  [[nodiscard]] int here() const { return levels_.back().folder.get(); }

  std::uint64_t bytes_max_;
  std::uint64_t bytes_ = 0;
  std::uint64_t entries_ = 0;
  std::vector<Level> levels_;  // The top folder is the first.
  std::string path_;           // Of the present entry.
};

}  // namespace meseta
