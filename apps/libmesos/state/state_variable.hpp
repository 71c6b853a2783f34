// A StateVariable is a named value that a framework stores, together with the version (a uuid) at
// which the value was read.
//
// Its ZooKeeper node has the same format as in Mesos: a protobuf message with the required fields
// name (1), uuid (2) and value (3).
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta::libmesos {

struct StateVariable {
  std::string name;
  std::string uuid;  // The version of the value. Each write generates a new uuid.
  std::string value;
};
using SharedVariable = std::shared_ptr<const StateVariable>;

// Returns a variable with the given name and value, and a new random uuid.
[[nodiscard]] SharedVariable new_variable(const std::string& name, const std::string& value);
[[nodiscard]] std::string node_of_variable(const StateVariable& variable);
// Parses the content of a ZooKeeper node. The result gets `name`, not the name that is stored in
// the node, so that storing a variable from a copied node does not overwrite the original node.
[[nodiscard]] Result<SharedVariable> variable_of_node(const std::string& name,
                                                      const std::string& node);
// Fails unless `name` is a valid relative ZooKeeper path.
[[nodiscard]] Result<void> check_node_name(std::string_view name);

}  // namespace meseta::libmesos
