// ImageFiles gives access to the files of an image that is stored in a folder or in a tar archive.
#pragma once

#include <memory>
#include <string>

#include "backends/linux/containers/pull/next_bytes.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class ImageFiles {
 public:
  ImageFiles() = default;
  ImageFiles(const ImageFiles&) = delete;
  ImageFiles& operator=(const ImageFiles&) = delete;
  virtual ~ImageFiles() = default;

  // Opens the file `name`, which is a path relative to the folder or inside the archive.
  [[nodiscard]] virtual Result<NextBytes> open(const std::string& name) const = 0;
  [[nodiscard]] Result<std::string> read(const std::string& name, std::size_t bytes_max) const;
};

// Opens the OCI layout folder or tar archive at `path`. Returns null if `path` is neither.
[[nodiscard]] std::shared_ptr<const ImageFiles> open_image_files(const std::string& path);

}  // namespace meseta
