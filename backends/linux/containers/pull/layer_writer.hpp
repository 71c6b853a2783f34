// LayerWriter writes the files of an image's layer into a folder, as overlayfs expects a layer.
//
// Paths and links are resolved as if the folder were the root, so nothing outside of it is reached.
// What a layer removes from those below it becomes:
//
//     .wh.NAME         a device 0/0 called NAME
//     .wh..wh..opq     an attribute of its folder: what lower layers have there is hidden
//
// Devices are left out, and so are links to them: a container has those of the host, and no others
// work in it.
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
  // `root`: a descriptor of the folder, which must stay open.
  explicit LayerWriter(int root) : root_(root), space_(root) {}

  // Writes the file that the reader has come to.
  [[nodiscard]] Result<void> add(archive* reader, archive_entry* entry);
  // Call it when all files are there.
  [[nodiscard]] Result<void> finish();

 private:
  struct Place {
    int folder = -1;   // Belongs to this object.
    std::string name;  // Empty: the root itself.
  };

  // Missing folders are made.
  [[nodiscard]] Result<Place> place_of(std::string_view path);
  [[nodiscard]] Result<void> open_parent(const std::string& path);
  [[nodiscard]] Result<void> hide(const Place& place, const std::string& name) const;
  [[nodiscard]] Result<void> make(const Place& place, archive* reader, archive_entry* entry);
  [[nodiscard]] Result<void> make_folder(const Place& place, archive_entry* entry);
  [[nodiscard]] Result<void> make_link(const Place& place, const std::string& target);
  // Leaves out the file at that path below the root.
  [[nodiscard]] Result<void> leave_out(std::string path);
  [[nodiscard]] Result<void> keep_name(const std::string& path);
  void remove(const Place& place);

  int root_;
  DiskSpace space_;
  std::string parent_path_;  // Of the latest file. Most files follow others of their folder.
  Descriptor parent_;
  std::vector<std::pair<std::string, timespec>> folders_;  // Their times, until all is written.
  std::set<std::string> left_out_;                         // Devices, and links to them.
  std::size_t names_ = 0;                                  // Bytes of the names in both.
};

}  // namespace meseta
