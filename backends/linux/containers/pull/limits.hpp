// These constants limit what is accepted from an image, because anybody may have built the image.
#pragma once

#include <cstddef>
#include <cstdint>

namespace meseta {

// The maximum size of a manifest or another JSON document, in bytes.
inline constexpr std::size_t kDocumentMax = std::size_t{1} << 20U;
// The most layers that an image can have, as in Docker.
inline constexpr std::size_t kLayersMax = 125;
// The maximum size of a layer, both compressed and uncompressed.
inline constexpr std::int64_t kLayerBytesMax = std::int64_t{40} << 30U;
inline constexpr std::int64_t kLayerFilesMax = 4'000'000;
// The maximum total length of the paths of a layer's folders and skipped devices, which are kept in
// memory.
inline constexpr std::size_t kNamesMax = std::size_t{256} << 20U;
// The time limit for fetching a manifest or another document.
inline constexpr long kDocumentSecondsMax = 300;

}  // namespace meseta
