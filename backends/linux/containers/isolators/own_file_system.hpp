// `filesystem/linux` gives a container the image that it asks for as its root, and volumes.
//
// An image is a folder in --images-dir, or a text file there with the names of such folders, one a
// line, the topmost layer first. Any other is an image of Docker, which meseta-pull gets before the
// container's root is mounted. What the task writes outside of its sandbox and its volumes is kept
// in a folder beside the sandbox, `RUN.root`, and is removed with it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/isolator.hpp"
#include "backends/linux/containers/isolators/shared_file_system.hpp"

namespace meseta {

struct ImageOptions {
  std::string folder;  // See IsolationOptions for these.
  std::string registry;
  std::string logins;
};

class OwnFileSystem final : public Isolator {
 public:
  explicit OwnFileSystem(const ImageOptions& images);

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;

 private:
  // None: there is no such folder or text file.
  [[nodiscard]] Result<std::optional<std::vector<std::string>>> layers_of(
      const std::string& image) const;
  [[nodiscard]] Result<void> plan_pull(const api::Container& wants, ContainerPlan& plan) const;

  ImageOptions images_;
  SharedFileSystem shared_;
};

}  // namespace meseta
