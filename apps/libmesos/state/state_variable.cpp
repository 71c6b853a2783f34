#include "libmesos/state/state_variable.hpp"

#include <google/protobuf/unknown_field_set.h>

#include <boost/uuid/random_generator.hpp>
#include <map>

#include "engine/base/utf8.hpp"

namespace meseta::libmesos {

namespace {

constexpr int kNodeNameField = 1;
constexpr int kNodeUuidField = 2;
constexpr int kNodeValueField = 3;
constexpr std::size_t kNodeNameBytesMax = 4096;

bool zookeeper_allows(char32_t c) {
  return (0x20 <= c && c < 0x7f) || (0xa0 <= c && c < 0xd800) || (0xf900 <= c && c < 0xfff0);
}

}  // namespace

// The uuid must be a valid UUID, not just 16 random bytes. Mesos aborts if it reads a UUID of an
// unknown version, and users may switch back to Mesos.
SharedVariable new_variable(const std::string& name, const std::string& value) {
  const boost::uuids::uuid uuid = boost::uuids::random_generator()();
  return std::make_shared<StateVariable>(
      StateVariable{.name = name, .uuid = std::string(uuid.begin(), uuid.end()), .value = value});
}

std::string node_of_variable(const StateVariable& variable) {
  google::protobuf::UnknownFieldSet fields;
  fields.AddLengthDelimited(kNodeNameField, variable.name);
  fields.AddLengthDelimited(kNodeUuidField, variable.uuid);
  fields.AddLengthDelimited(kNodeValueField, variable.value);
  std::string node;
  fields.SerializeToString(&node);
  return node;
}

Result<SharedVariable> variable_of_node(const std::string& name, const std::string& node) {
  google::protobuf::UnknownFieldSet fields;
  const bool parses = fields.ParseFromString(node);
  std::map<int, std::string> found;
  for (int index = 0; parses && index < fields.field_count(); ++index) {
    const google::protobuf::UnknownField& field = fields.field(index);
    if (field.type() != google::protobuf::UnknownField::TYPE_LENGTH_DELIMITED) continue;
    found[field.number()] = field.length_delimited();
  }
  for (const int required : {kNodeNameField, kNodeUuidField, kNodeValueField}) {
    if (!found.contains(required)) return refuse("the node is not a ZooKeeperState variable");
  }
  return std::make_shared<const StateVariable>(StateVariable{
      .name = name, .uuid = found[kNodeUuidField], .value = std::move(found[kNodeValueField])});
}

Result<void> check_node_name(std::string_view name) {
  bool valid = name.size() <= kNodeNameBytesMax;
  for (const char* const part : {"//", "/./", "/../"}) {
    valid = valid && ("/" + std::string(name) + "/").find(part) == std::string::npos;
  }
  for (auto next = name.begin(); valid && next != name.end();) {
    valid = zookeeper_allows(Utf8::decode(next, name.end()));
  }
  if (valid) return {};
  return refuse("expected a name of 1 to " + std::to_string(kNodeNameBytesMax) +
                " bytes, with no character that ZooKeeper forbids, and no path segment that is "
                "empty, '.' or '..'");
}

}  // namespace meseta::libmesos
