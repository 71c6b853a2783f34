// Secret is a value that only one task may see, or a reference that the agent resolves to such a
// value.
#pragma once

#include <cstdint>
#include <string>

namespace mesos::v1 {
class Secret;
}

namespace meseta::api {

struct Secret {
  enum class Kind : std::uint8_t {
    None,
    Value,
    Reference,
    Invalid,  // The fields of the protobuf message contradict each other.
  };
  Kind kind = Kind::None;
  std::string value;
  std::string name;  // For a reference, the name of the secret.
  // For a reference, the key within the secret. If empty, the whole secret is used.
  std::string key;
};

[[nodiscard]] Secret secret_from(const mesos::v1::Secret& wire);

}  // namespace meseta::api
