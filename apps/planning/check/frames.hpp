// Frames: encoded values in a pipe. Each frame begins with its size, in four bytes.
#pragma once

#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "engine/event/decoder.hpp"
#include "engine/event/encoder.hpp"

namespace meseta::planning {

// The largest size of a frame.
inline constexpr std::size_t kFrameBytesMax = std::size_t{1} << 30U;
// Both ends are the same program, so all fields are sent. Scenarios have some that kEncoding lacks.
inline constexpr std::uint32_t kFrameEncoding = UINT32_MAX;

// Waits while the pipe is full. False: the other end is closed.
[[nodiscard]] bool write_all(int file, std::string_view bytes);

// Waits for a whole frame. None: the other end is closed, or sent an invalid size.
[[nodiscard]] std::optional<std::string> read_frame(int file);

// The content of the frame at the beginning of these bytes, if it is complete.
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
