// read_scalar() sets one field of a protobuf message from one value of the YAML tree, and checks
// the value against the field's rule in scenario.proto.
#pragma once

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <string>

#include "api/meseta/scenario.pb.h"
#include "text/place.hpp"
#include "text/yaml.hpp"

namespace meseta {

const scenario::Rule& rule_of(const google::protobuf::FieldDescriptor& field);

// Returns a description of the values that the field accepts, such as "an integer from 1 to 9", for
// error messages.
std::string expected(const google::protobuf::FieldDescriptor& field);

// Sets the field to the value of `node`, or appends the value if the field is repeated. Error
// messages call the field `name`.
void read_scalar(const YamlNode& node, google::protobuf::Message& message,
                 const google::protobuf::FieldDescriptor& field, const std::string& name,
                 Findings& findings);

}  // namespace meseta
