// Locks in the store of images' layers (backends/linux/containers/pull/layer_store.hpp).
//
// Each lock is a byte of the file STORE/layers/lock, and ends when its descriptor is closed.
#pragma once

#include <sys/types.h>

#include <string>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

enum class LayerLock { Exclusive, Shared, IfFree };

// The lock for STORE/uses.
inline constexpr off_t kUsesLock = off_t{1} << 61U;
// Held by the process that makes room.
inline constexpr off_t kRemovalLock = kUsesLock + 1;

// `name`: of the layer's folder, 64 hexadecimal digits.
[[nodiscard]] off_t unpack_lock(const std::string& name);
// `name`: 64 hexadecimal digits that stand for where a layer is fetched from.
[[nodiscard]] off_t fetch_lock(const std::string& name);

// Waits for the lock, unless `how` is IfFree. That one is exclusive, too.
[[nodiscard]] Result<Descriptor> lock_layers(const std::string& store, off_t lock, LayerLock how);

}  // namespace meseta
