// PulledImages records the images that the Docker engine has pulled for an agent. When the engine's
// disk fills up, only these images are removed, the least recently used first.
//
//     WORK/pulled-images/ID     lists the names under which the image was pulled, one per line.
//                               Its mtime is the time at which a container last used the image.
//
//   1. An image that a container uses is kept, because the engine refuses to remove it.
//   2. An image with a tag that the agent has not pulled belongs to a user, and is kept.
//   3. An image is kept between its pull and the creation of its container, because meseta-docker
//      holds a lock on the image's file during that time.
//
// This file is linked into meseta-docker, so it has few dependencies.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::docker {

class PulledImages {
 public:
  // Passing this value to make_room() removes every image that can be removed.
  static constexpr std::int64_t kAll = 1'000;

  // `work` is the folder of an agent.
  PulledImages(const std::string& work, DockerEngine& engine)
      : folder_(work + "/pulled-images"), engine_(engine) {}

  // Returns the Docker engine's list of images as JSON, or nullopt if the request fails.
  [[nodiscard]] std::optional<std::string> list() const;
  // Records that the agent has pulled the image `name`. Nothing is recorded if the engine already
  // had the image from another source, according to `before`, the result of list() before the pull.
  // The image is not removed while the returned descriptor is open.
  [[nodiscard]] Descriptor note_pulled(const std::string& name,
                                       const std::optional<std::string>& before) const;
  // Marks an image as just used. `id` is the image id as the Docker engine reports it.
  void note_used(const std::string& id) const;

  // Removes images until `free_milli` thousandths of the Docker engine's disk are free. Returns
  // true if at least one image was removed.
  bool make_room(std::int64_t free_milli) const;

 private:
  [[nodiscard]] bool remove(const std::string& id) const;

  std::string folder_;
  DockerEngine& engine_;
};

}  // namespace meseta::docker
