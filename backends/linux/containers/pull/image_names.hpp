// ImageNames are the names of a LayerStore that one framework can see.
//
// An image that was pulled with a private login is kept under its name and the id of the framework.
// So another framework does not find it, and has to ask the registry itself.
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

  // Returns the configuration of the image. The framework's own entry counts first.
  [[nodiscard]] std::optional<std::string> find(const ImageReference& name) const;
  // A failure is only reported on the standard error, because the image can be pulled again.
  void keep(const ImageReference& name, const std::string& config, bool is_private) const;

 private:
  [[nodiscard]] std::string private_name(const ImageReference& name) const;

  const LayerStore& store_;
  std::string framework_;
};

}  // namespace meseta
