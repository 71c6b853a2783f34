// Secret is a value that only its task may see, or a reference that the agent resolves to one.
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
    Invalid,  // Its fields contradict each other.
  };
  Kind kind = Kind::None;
  std::string value;
  std::string name;  // Of a reference.
  std::string key;   // Of a reference. Empty: the whole secret.
};

[[nodiscard]] Secret secret_from(const mesos::v1::Secret& wire);

}  // namespace meseta::api
