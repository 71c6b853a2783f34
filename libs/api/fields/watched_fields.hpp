// WatchedField is a node in the tree of fields that at least one containerizer refuses or warns
// about.
//
// The tree indexes the field table by protobuf field numbers, so that a request can be searched
// without parsing it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/fields/field_table.hpp"

namespace google::protobuf {
class FieldDescriptor;
}

namespace meseta::api::fields {

struct WatchedField {
  const google::protobuf::FieldDescriptor* field = nullptr;
  std::optional<std::uint64_t> value;  // If set, the node matches only if the field has this value.
  // The field's row in the table. Null if only some of the field's subfields are watched.
  const Row* row = nullptr;
  // The field's path from the root message. For the fields of an executor, it begins with
  // `executor.`.
  std::string path;
  std::vector<WatchedField> parts;
};

// Returns the tree of watched fields for `subject`, which is built at the first call. Thread-safe.
[[nodiscard]] const std::vector<WatchedField>& watched_fields(Subject subject);

}  // namespace meseta::api::fields
