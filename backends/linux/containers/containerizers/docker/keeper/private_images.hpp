// PrivateImages records which frameworks may use the Docker images that were pulled with a private
// login. The agent must track this, because the Docker engine lets everybody use its local images.
//
//     WORK/private-images/ID/FRAMEWORK     this framework has pulled the image with this id
//                           /all           the image was also pulled without a private login
//                        /pulls/ANY        the image name of an unfinished private pull, and the
//                                          ids of the images that the engine had before that pull
//
// An image is "closed" to a framework that may not use it, and "open" otherwise.
//
//   1. An image is closed from the start of its private pull, even if the pull is interrupted.
//   2. An image that the engine already had before a private pull stays open.
//   3. A framework gains access to a closed image by pulling the image itself.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

class PrivateImages {
 public:
  enum class Access : std::uint8_t { Missing, Denied, Allowed };

  // All functions of this object refer to the image and the framework of `container`.
  PrivateImages(const ContainerPlan::Docker& container, DockerEngine& engine);

  // Returns false if no private pull has ever begun on this agent.
  [[nodiscard]] bool has_private_pulls() const;
  // Returns whether the image is missing, or whether the framework may use it (Open) or not
  // (Closed). A private pull that this object has begun does not close the image.
  [[nodiscard]] Result<Access> access() const;

  // Records the start of a private pull. It must be called before every pull with a private login.
  [[nodiscard]] Result<void> begin_private_pull(const ImageReference& image);
  // Records who may use the image. It must be called after every successful pull or load of the
  // image.
  [[nodiscard]] Result<void> note_pulled() const;
  // Removes the record of the private pull. It may be called once the Docker engine has reported
  // that the pull failed.
  void note_failed() const;

 private:
  struct Inspected {
    std::string id;  // The image's id, or empty if the Docker engine does not have the image.
    std::set<std::string> names;
  };

  [[nodiscard]] Result<Inspected> inspect() const;
  [[nodiscard]] bool is_restricted(const Inspected& image) const;

  std::string name_;
  std::string framework_;
  std::string folder_;
  DockerEngine& engine_;
  // The path of this pull's file in the folder `pulls`, or empty if the pull is not private.
  std::string pull_;
  // True if this object has created the file `pull_`, and false if an interrupted pull had left
  // that file behind.
  bool wrote_pull_ = false;
  std::set<std::string> ids_before_pull_;  // The ids of the engine's images before this pull.
};

}  // namespace meseta::docker
