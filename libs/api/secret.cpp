#include "api/secret.hpp"

#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

Secret secret_from(const mesos::v1::Secret& wire) {
  const bool value = wire.has_value() || wire.type() == mesos::v1::Secret::VALUE;
  const bool reference = wire.has_reference() || wire.type() == mesos::v1::Secret::REFERENCE;
  if (!value && !reference) return {};
  if (wire.has_value() && !reference) {
    return {.kind = Secret::Kind::Value, .value = wire.value().data()};
  }
  if (!wire.has_reference() || value) return {.kind = Secret::Kind::Invalid};
  return {.kind = Secret::Kind::Reference,
          .name = wire.reference().name(),
          .key = wire.reference().key()};
}

}  // namespace meseta::api
