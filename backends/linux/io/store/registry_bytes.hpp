// These functions serialize a registry as a sequence of records and entry changes, in the order in
// which they were written. An item is a record (r), puts an entry (p) or deletes an entry (d):
//
//     r SIZE record        p SIZE name SIZE value        d SIZE name
//
// Each SIZE is a four-byte little-endian number.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "backends/linux/io/store/registry_store.hpp"

namespace meseta {

[[nodiscard]] std::string registry_bytes(std::span<const std::string> encoded_records);
[[nodiscard]] std::string registry_bytes(std::span<const EntryChange> changes);
[[nodiscard]] std::string registry_bytes(const RegistryContent& content);

// Parses `bytes` and applies its records and entry changes to `content`. `content.encoding` must be
// the encoding of the records in `bytes`.
[[nodiscard]] Result<void> read_registry_bytes(std::string_view bytes, RegistryContent& content);

}  // namespace meseta
