// This file defines the locks of the store of image layers
// (backends/linux/containers/pull/layer_store.hpp).
//
// Each lock is one byte of the file STORE/layers/lock, and is released when its descriptor is
// closed.
#pragma once

#include <sys/types.h>

#include <string>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

enum class LayerLock { Exclusive, Shared, IfFree };

// The lock that protects the folder STORE/uses, which lists the layers that each container uses.
inline constexpr off_t kUsesLock = off_t{1} << 61U;
// The lock that a process holds while it removes unused layers to free disk space.
inline constexpr off_t kRemovalLock = kUsesLock + 1;

// Returns the lock that is held while a layer is unpacked. `name` is the name of the layer's
// folder, which has 64 hexadecimal digits.
[[nodiscard]] off_t unpack_lock(const std::string& name);
// Returns the lock that is held while a layer is downloaded. `name` is a hash of the layer's
// source, as 64 hexadecimal digits.
[[nodiscard]] off_t fetch_lock(const std::string& name);

// Takes `lock` and returns the descriptor that holds it. Exclusive and Shared wait for the lock.
// IfFree takes the lock exclusively, and returns an error instead of waiting.
[[nodiscard]] Result<Descriptor> lock_layers(const std::string& store, off_t lock, LayerLock how);

}  // namespace meseta
