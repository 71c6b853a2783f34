// The bytes of a registry are its records and the changes of its entries, in the order of writing.
//
//     r SIZE record        p SIZE name SIZE value        d SIZE name
//
// A SIZE has four bytes, the lowest first.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "backends/linux/io/store/registry_store.hpp"

namespace meseta {

[[nodiscard]] std::string registry_bytes(std::span<const std::string> encoded_records);
[[nodiscard]] std::string registry_bytes(std::span<const EntryChange> changes);
[[nodiscard]] std::string registry_bytes(const RegistryContent& content);

// Adds to `content`, whose encoding must be that of the bytes.
[[nodiscard]] Result<void> read_registry_bytes(std::string_view bytes, RegistryContent& content);

}  // namespace meseta
