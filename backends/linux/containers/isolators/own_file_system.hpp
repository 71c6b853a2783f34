// The isolator `filesystem/linux` gives a container its requested image as its root, and mounts its
// volumes.
//
// An image can be a folder in --images-dir, or a text file there that lists such folders, one per
// line, with the topmost layer first. Any other image is a Docker image, which meseta-pull
// downloads before the container's root is mounted. Files that the task writes outside of its
// sandbox and volumes are stored in the folder `RUN.root` next to the sandbox, and are removed with
// the sandbox.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/isolator.hpp"
#include "backends/linux/containers/isolators/shared_file_system.hpp"

namespace meseta {

struct ImageOptions {
  std::string folder;  // The agent's --images-dir. IsolationOptions describes all three fields.
  std::string registry;
  std::string logins;
};

class OwnFileSystem final : public Isolator {
 public:
  explicit OwnFileSystem(const ImageOptions& images);

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;

 private:
  // Returns the layer folders of an image that is a folder or a text file in --images-dir. Returns
  // nothing for any other image, which has to be pulled.
  [[nodiscard]] Result<std::optional<std::vector<std::string>>> layers_of(
      const std::string& image) const;
  [[nodiscard]] Result<void> plan_pull(const api::Container& wants, ContainerPlan& plan) const;

  ImageOptions images_;
  SharedFileSystem shared_;
};

}  // namespace meseta
