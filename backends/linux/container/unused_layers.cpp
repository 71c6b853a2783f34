#include "backends/linux/container/unused_layers.hpp"

#include "backends/linux/container/kept_files.hpp"

namespace meseta {

std::string layer_store_of(const std::string& work, const std::string& chosen) {
  return chosen.empty() ? work + "/images" : chosen;
}

void remove_unused_layers(const std::string& store, const std::atomic<bool>& stopped) {
  keep_disk_free({.layers = store, .fetched = {}}, 1'000, stopped);
}

}  // namespace meseta
