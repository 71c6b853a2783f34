// WatchedField is a node in the tree of those fields that some containerizer refuses or warns of.
//
// It is the field table by the numbers of the wire, so that a request can be searched as bytes.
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
  std::optional<std::uint64_t> value;  // The row is only about this one.
  const Row* row = nullptr;            // Null: only some of its parts are watched.
  std::string path;                    // From the root; `executor.` leads those of executors.
  std::vector<WatchedField> parts;
};

// Made at the first call for the subject. Any thread may call it.
[[nodiscard]] const std::vector<WatchedField>& watched_fields(Subject subject);

}  // namespace meseta::api::fields
