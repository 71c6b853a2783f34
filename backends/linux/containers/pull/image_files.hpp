// ImageFiles are the files of an image that is in a folder or in a tar archive.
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

  // `name`: a path below the folder or in the archive.
  [[nodiscard]] virtual Result<NextBytes> open(const std::string& name) const = 0;
  [[nodiscard]] Result<std::string> read(const std::string& name, std::size_t bytes_max) const;
};

// Null: there is neither an OCI layout nor an archive at that path.
[[nodiscard]] std::shared_ptr<const ImageFiles> open_image_files(const std::string& path);

}  // namespace meseta
