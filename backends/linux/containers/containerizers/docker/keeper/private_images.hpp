// PrivateImages are the images of the engine that were pulled with a private login. The engine
// gives its images to everybody, so the agent remembers which frameworks may use these.
//
//     WORK/private-images/ID/FRAMEWORK     the framework has pulled the image with this id
//                           /all           a pull without a private login has got the image too
//                        /pulls/ANY        the name of a private pull that has not ended, and the
//                                          ids of the images that the engine had before
//
//   1. An image is closed from the moment at which it can arrive, also if the pull is interrupted.
//   2. An image that the engine had before a private pull stays open.
//   3. A framework opens a closed image for itself by pulling it.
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
  enum class Access : std::uint8_t { Missing, Closed, Open };

  // All functions are about the image and the framework of this container.
  PrivateImages(const ContainerPlan::Docker& container, DockerEngine& engine);

  // Returns false if no private pull has ever begun on this agent.
  [[nodiscard]] bool any() const;
  // The private pull that this object has begun does not count.
  [[nodiscard]] Result<Access> access() const;

  // Must be called before a pull with a private login.
  [[nodiscard]] Result<void> begin_private_pull(const ImageReference& image);
  // Must be called after any pull or load that has brought the image.
  [[nodiscard]] Result<void> note_pulled() const;
  // May be called when the engine has said that the pull has failed.
  void note_failed() const;

 private:
  struct Inspected {
    std::string id;  // Empty if the engine does not have the image.
    std::set<std::string> names;
  };

  [[nodiscard]] Result<Inspected> inspect() const;
  [[nodiscard]] bool is_restricted(const Inspected& image) const;

  std::string name_;
  std::string framework_;
  std::string folder_;
  DockerEngine& engine_;
  std::string pull_;              // The file of this pull in `pulls`. Empty if it is not private.
  bool wrote_pull_ = false;       // False if an interrupted pull had left that file.
  std::set<std::string> before_;  // The ids of the engine's images before this pull.
};

}  // namespace meseta::docker
