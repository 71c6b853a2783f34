// A StateVariable is a named value of a framework, with the version in which it was read.
//
// Its node is that of Mesos: the protobuf {1 name, 2 uuid, 3 value}, all of them required.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta::libmesos {

struct StateVariable {
  std::string name;
  std::string uuid;  // Each write makes a new one.
  std::string value;
};
using SharedVariable = std::shared_ptr<const StateVariable>;

// With a new uuid.
[[nodiscard]] SharedVariable new_variable(const std::string& name, const std::string& value);
[[nodiscard]] std::string node_of_variable(const StateVariable& variable);
// The name in the node is ignored, so a copy of a node is not stored over its original.
[[nodiscard]] Result<SharedVariable> variable_of_node(const std::string& name,
                                                      const std::string& node);
// A name is a relative path.
[[nodiscard]] Result<void> check_node_name(std::string_view name);

}  // namespace meseta::libmesos
