#include "backends/linux/io/os/file_name.hpp"

#include "backends/linux/io/os/percent.hpp"
#include "engine/base/digest.hpp"

namespace meseta {

std::string encoded_file_name(std::string_view name) {
  constexpr std::size_t kFileNameMax = 255;
  constexpr std::size_t kBeginning = 200;
  std::string encoded = percent_encoded(name);
  if (encoded.size() <= kFileNameMax) return encoded;
  Digest digest;
  digest.fold_bytes(name.data(), name.size());
  // Percent-encoding never produces `%.`, so a shortened name cannot collide with a name that was
  // not shortened.
  return encoded.substr(0, kBeginning) + "%." + digest.hex();
}

}  // namespace meseta
