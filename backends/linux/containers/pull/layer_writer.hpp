// LayerWriter writes the files of an image's layer into a folder, in the form that overlayfs
// expects.
//
// Paths and links are resolved as if the folder were the root, so nothing outside of it can be
// reached. The entries with which a layer removes files of lower layers (whiteouts) are converted
// as follows:
//
//     .wh.NAME         a character device 0/0 called NAME
//     .wh..wh..opq     an attribute on its folder that hides the folder's files in lower layers
//
// Device nodes and hard links to them are skipped. A container gets its devices from the host, and
// other device nodes do not work in it.
#pragma once

#include <archive.h>
#include <archive_entry.h>

#include <ctime>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/containers/pull/disk_space.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class LayerWriter {
 public:
  // `root` is a descriptor of the layer's folder, and must stay open.
  explicit LayerWriter(int root) : root_(root), space_(root) {}

  // Writes `entry`, which is the current entry of `reader`.
  [[nodiscard]] Result<void> add(archive* reader, archive_entry* entry);
  // Sets the times of the folders. Call it after all entries have been added.
  [[nodiscard]] Result<void> finish();

 private:
  struct Place {
    int folder = -1;   // A descriptor of the parent folder. The LayerWriter owns it.
    std::string name;  // The entry's name in `folder`, or empty for the layer's root.
  };

  // Returns the parent folder and the name for `path`, and creates missing parent folders.
  [[nodiscard]] Result<Place> place_of(std::string_view path);
  [[nodiscard]] Result<void> open_parent(const std::string& path);
  [[nodiscard]] Result<void> write_whiteout(const Place& place, const std::string& name) const;
  [[nodiscard]] Result<void> make(const Place& place, archive* reader, archive_entry* entry);
  [[nodiscard]] Result<void> make_folder(const Place& place, archive_entry* entry);
  [[nodiscard]] Result<void> make_link(const Place& place, const std::string& target);
  // Records that the entry at `path`, which is relative to the root, has been skipped.
  [[nodiscard]] Result<void> skip(std::string path);
  [[nodiscard]] Result<void> count_path_bytes(const std::string& path);
  void remove(const Place& place);

  int root_;
  DiskSpace space_;
  // The path of `parent_`, the folder of the latest entry. It stays open because consecutive
  // entries are usually in the same folder.
  std::string parent_path_;
  Descriptor parent_;
  // The path and modification time of each folder. finish() applies the times.
  std::vector<std::pair<std::string, timespec>> folders_;
  // The paths of the skipped devices, and of the hard links to them.
  std::set<std::string> skipped_;
  // The total length of the paths in `folders_` and `skipped_`, which kNamesMax limits.
  std::size_t path_bytes_ = 0;
};

}  // namespace meseta
