// LayerStore is where the layers of images are kept, each once.
//
//     STORE/layers/HEX        a layer, by the SHA-256 of its archive
//                 /HEX.new    one that is being unpacked; after a crash it is removed by the next
//                 /HEX.old    one that is being removed
//                 /lock       has a byte for each layer that is being fetched or unpacked
//     STORE/names/NAME        the configuration of an image, by the image's name, or by the
//                             digest of a name that is too long
//     STORE/uses/CONTAINER    the layers that a container uses, one a line; the agent removes it
//
// A layer gets its name when all of it is on the disk. Layers that no container uses are removed
// when their room is needed (container/kept_files.hpp). Several processes may use the store.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class LayerStore {
 public:
  // Makes the folder if it is missing. Only its owner can see the layers. `headroom_milli`: part
  // of the disk to keep free, 0 to 1,000.
  [[nodiscard]] static Result<LayerStore> open(const std::string& folder,
                                               std::int64_t headroom_milli);

  // The layer's folder. None: it is not in the store.
  [[nodiscard]] std::optional<std::string> find(const std::string& digest) const;
  // From now on these layers stay, if they are there. `container` empty: only for this process.
  [[nodiscard]] Result<void> use(const std::string& container,
                                 const std::vector<std::string>& digests) const;
  // Waits until no other process fetches a layer or an image from there. Closing the descriptor
  // lets the next one do so.
  [[nodiscard]] Result<Descriptor> lock_source(const std::string& source) const;
  // Returns the layer's folder. Unless it is there, `unpack` fills an empty one. Other processes
  // that want the layer wait for that, so `unpack` must not wait for a server: an image chooses the
  // digests of its layers, and could stop the containers of others.
  [[nodiscard]] Result<std::string> get(
      const std::string& digest, const std::function<Result<void>(int folder)>& unpack) const;

  [[nodiscard]] std::optional<std::string> find_image(const std::string& name) const;
  [[nodiscard]] Result<void> keep_image(const std::string& name, const std::string& config) const;

  // An empty file without a name, for what is being fetched.
  [[nodiscard]] Result<Descriptor> new_file() const;

 private:
  LayerStore(std::string folder, std::int64_t headroom_milli)
      : folder_(std::move(folder)), headroom_milli_(headroom_milli) {}

  [[nodiscard]] Result<std::string> make(
      const std::string& path, const std::function<Result<void>(int folder)>& unpack) const;

  // Restores the headroom, if it can. Refused: the disk is nearly full.
  [[nodiscard]] Result<void> prepare_disk() const;
  [[nodiscard]] std::string path_of_image(const std::string& name) const;

  std::string folder_;
  std::int64_t headroom_milli_;
};

}  // namespace meseta
