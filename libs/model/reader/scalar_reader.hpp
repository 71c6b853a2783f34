// read_scalar() sets one field of a message from one value of the YAML tree, and checks it against
// the rule of the field.
#pragma once

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <string>

#include "api/meseta/scenario.pb.h"
#include "text/place.hpp"
#include "text/yaml.hpp"

namespace meseta {

const scenario::Rule& rule_of(const google::protobuf::FieldDescriptor& field);

// What the field accepts, for errors: "an integer from 1 to 9".
std::string expected(const google::protobuf::FieldDescriptor& field);

// Sets the field, or adds a value if it is repeated. `name` is its name in errors.
void read_scalar(const YamlNode& node, google::protobuf::Message& message,
                 const google::protobuf::FieldDescriptor& field, const std::string& name,
                 Findings& findings);

}  // namespace meseta
