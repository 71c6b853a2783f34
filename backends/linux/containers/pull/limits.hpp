// Limits of what is taken from an image, which anybody may have made.
#pragma once

#include <cstddef>
#include <cstdint>

namespace meseta {

inline constexpr std::size_t kDocumentMax = std::size_t{1} << 20U;       // Bytes of a manifest.
inline constexpr std::size_t kLayersMax = 125;                           // As for Docker.
inline constexpr std::int64_t kLayerBytesMax = std::int64_t{40} << 30U;  // Packed, and unpacked.
inline constexpr std::int64_t kLayerFilesMax = 4'000'000;
inline constexpr std::size_t kNamesMax = std::size_t{256} << 20U;  // Bytes, of a layer's folders.
inline constexpr long kDocumentSecondsMax = 300;                   // To fetch a manifest.

}  // namespace meseta
