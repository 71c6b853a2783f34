// PulledImages are the images that an agent has made the Docker engine pull. Only these are removed
// when the engine's disk fills up, the least recently used first.
//
//     WORK/pulled-images/ID     has the names under which the image was pulled, one on each line.
//                               Its time of change is the start of the image's latest container.
//
//   1. An image that a container uses stays, because the engine refuses to remove it.
//   2. An image that has a tag which the agent has not pulled belongs to the user, and stays.
//   3. An image stays between its pull and its container, while the keeper has a lock on its file.
//
// Part of meseta-docker, so it links little.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::docker {

class PulledImages {
 public:
  static constexpr std::int64_t kAll = 1'000;  // For make_room(): no disk is ever as free as that.

  // `work` is the folder of an agent.
  PulledImages(const std::string& work, DockerEngine& engine)
      : folder_(work + "/pulled-images"), engine_(engine) {}

  // Returns the engine's list of its images, or nothing if it does not tell.
  [[nodiscard]] std::optional<std::string> list() const;
  // Records that a pull has brought the image with this name, unless the engine has had it from
  // somebody else in the list `before`. It is not removed while the returned descriptor is open.
  [[nodiscard]] Descriptor note_pulled(const std::string& name,
                                       const std::optional<std::string>& before) const;
  // `id` is as the engine tells it.
  void note_used(const std::string& id) const;

  // Removes images until `free_milli` thousandths of the engine's disk are free. Returns true if it
  // has removed one.
  bool make_room(std::int64_t free_milli) const;

 private:
  [[nodiscard]] bool remove(const std::string& id) const;

  std::string folder_;
  DockerEngine& engine_;
};

}  // namespace meseta::docker
