// A LayerStore holds the unpacked layers of images, with one copy of each layer.
//
//     STORE/layers/HEX        a layer, named by the SHA-256 of its archive
//                 /HEX.new    a layer being unpacked; after a crash, the next attempt removes it
//                 /HEX.old    a layer being removed
//                 /lock       one byte is locked for each layer being fetched or unpacked
//     STORE/names/NAME        the configuration of an image, named by the image's name, or by the
//                             digest of that name if it is too long
//     STORE/uses/CONTAINER    the layers that a container uses, one per line; the agent removes it
//
// A layer gets its final name only when it is completely on the disk. Layers that no container uses
// are removed when their disk space is needed (common/download_caches.hpp). Several processes may
// use the store at the same time.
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
  // Opens the store in `folder`, and creates it if it is missing. Only the store's owner can see
  // the layers. `headroom_milli` is the part of the disk to keep free, in thousandths from 0 to
  // 1,000.
  [[nodiscard]] static Result<LayerStore> open(const std::string& folder,
                                               std::int64_t headroom_milli);

  // Returns the folder of the layer with this digest, or nothing if the layer is not in the store.
  [[nodiscard]] std::optional<std::string> find(const std::string& digest) const;
  // Records that `container` uses these layers, which protects them from removal. If `container` is
  // empty, the layers are protected only from removal by this process.
  [[nodiscard]] Result<void> use(const std::string& container,
                                 const std::vector<std::string>& digests) const;
  // Takes the lock for downloading the layer or image `source`, and waits while another process
  // holds it. Closing the returned descriptor releases the lock.
  [[nodiscard]] Result<Descriptor> lock_source(const std::string& source) const;
  // Returns the folder of the layer with this digest. If the layer is not in the store, `unpack` is
  // called to fill an empty folder. Other processes that want the layer wait meanwhile, so `unpack`
  // must not wait for a server. Otherwise an image, which can list any digest, could block the
  // containers of other users.
  [[nodiscard]] Result<std::string> get(
      const std::string& digest, const std::function<Result<void>(int folder)>& unpack) const;

  [[nodiscard]] std::optional<std::string> find_image(const std::string& name) const;
  [[nodiscard]] Result<void> save_image(const std::string& name, const std::string& config) const;

  // Returns a new, empty file without a name on the store's disk, to hold a download.
  [[nodiscard]] Result<Descriptor> new_file() const;

 private:
  LayerStore(std::string folder, std::int64_t headroom_milli)
      : folder_(std::move(folder)), headroom_milli_(headroom_milli) {}

  [[nodiscard]] Result<std::string> make(
      const std::string& path, const std::function<Result<void>(int folder)>& unpack) const;

  // Removes cached files to restore the headroom, as far as possible. Fails if the disk is still
  // nearly full.
  [[nodiscard]] Result<void> prepare_disk() const;
  [[nodiscard]] std::string path_of_image(const std::string& name) const;

  std::string folder_;
  std::int64_t headroom_milli_;
};

}  // namespace meseta
