// ImageNames looks up and stores image names in a LayerStore on behalf of one framework.
//
// An image that was pulled with a private login is stored under its name together with the
// framework's id. Another framework therefore does not find it, and has to get it from the registry
// itself.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/containers/pull/layer_store.hpp"

namespace meseta {

class ImageNames {
 public:
  ImageNames(const LayerStore& store, std::string framework)
      : store_(store), framework_(std::move(framework)) {}

  // Returns the configuration of the image `name`, or nothing if it is not stored. The framework's
  // private entry takes precedence over the shared entry.
  [[nodiscard]] std::optional<std::string> find(const ImageReference& name) const;
  // Stores `config` under the image's name, only for this framework if `is_private` is true. A
  // failure is only printed to stderr, because the image can be pulled again.
  void save(const ImageReference& name, const std::string& config, bool is_private) const;

 private:
  [[nodiscard]] std::string private_name(const ImageReference& name) const;

  const LayerStore& store_;
  std::string framework_;
};

}  // namespace meseta
