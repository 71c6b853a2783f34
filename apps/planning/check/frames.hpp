// This file sends encoded values through a pipe as frames. A frame is a four-byte size followed by
// that many bytes of payload.
#pragma once

#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "engine/event/decoder.hpp"
#include "engine/event/encoder.hpp"

namespace meseta::planning {

// The maximum size of a frame's payload.
inline constexpr std::size_t kFrameBytesMax = std::size_t{1} << 30U;
// The encoding version for frames. Both ends of the pipe run the same program, so the highest
// version is used and all fields are sent. The usual version, kEncoding, would omit some fields of
// a scenario.
inline constexpr std::uint32_t kFrameEncoding = UINT32_MAX;

// Writes all bytes to `file`, and blocks while the pipe is full. Returns false if a write fails,
// for example because the other end is closed.
[[nodiscard]] bool write_all(int file, std::string_view bytes);

// Blocks until a whole frame has arrived, and returns its payload. Returns nullopt if the other end
// is closed or has sent an invalid size.
[[nodiscard]] std::optional<std::string> read_frame(int file);

// Returns the payload of the frame at the beginning of `bytes`, or nullopt if the frame is not
// complete yet.
[[nodiscard]] std::optional<std::string_view> whole_frame(std::string_view bytes);

template <class... T>
[[nodiscard]] bool write_frame(int file, const T&... values) {
  std::string bytes(sizeof(std::uint32_t), '\0');
  Encoder encoder(bytes, kFrameEncoding);
  (encoder.encode(values), ...);
  const auto size = static_cast<std::uint32_t>(bytes.size() - sizeof(std::uint32_t));
  std::memcpy(bytes.data(), &size, sizeof(size));
  return write_all(file, bytes);
}

template <class... T>
[[nodiscard]] bool decode_frame(std::string_view payload, T&... values) {
  Decoder decoder(kFrameEncoding);
  decoder.feed(payload);
  (decoder.decode(values), ...);
  return decoder.done();
}

}  // namespace meseta::planning
