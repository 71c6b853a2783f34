#include "backends/linux/containers/pull/image_names.hpp"

#include <cstdio>

namespace meseta {

// A private name cannot collide with an image's name, because image names contain no spaces.
std::string ImageNames::private_name(const ImageReference& name) const {
  return to_string(name) + " " + framework_;
}

std::optional<std::string> ImageNames::find(const ImageReference& name) const {
  auto own = store_.find_image(private_name(name));
  return own ? own : store_.find_image(to_string(name));
}

void ImageNames::save(const ImageReference& name, const std::string& config,
                      bool is_private) const {
  const auto keep_as = [&](const std::string& entry) {
    if (store_.find_image(entry) == config) return;
    if (const auto kept = store_.save_image(entry, config); !kept) {
      std::fprintf(stderr, "%s: not cached: %s\n", to_string(name).c_str(),
                   kept.error().message.c_str());
    }
  };
  // Also update an existing private entry, because it would otherwise hide the new image.
  if (is_private || store_.find_image(private_name(name))) keep_as(private_name(name));
  if (!is_private) keep_as(to_string(name));
}

}  // namespace meseta
