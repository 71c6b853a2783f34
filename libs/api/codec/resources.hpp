// resources() translates a client's resources for the engine, and write() translates them back.
#pragma once

#include <google/protobuf/repeated_ptr_field.h>

#include <vector>

#include "engine/base/result.hpp"
#include "engine/resources/attributes.hpp"
#include "engine/resources/resources.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

template <class T>
using Repeated = google::protobuf::RepeatedPtrField<T>;

// Validates and translates resources. Accepts both formats of reservations: the list
// `reservations`, and the older fields `role` and `reservation`. An error message names the invalid
// resource.
[[nodiscard]] Result<Resources> resources(const Repeated<mesos::v1::Resource>& wire);

// The options for writing resources for a framework.
struct ResourceForm {
  // The role that the resources are allocated to. If empty, no allocation role is written.
  Text role;
  // If true, the list `reservations` is written instead of the older fields `role` and
  // `reservation`.
  bool refined = false;
};
void write(const Resources& resources, const ResourceForm& form,
           Repeated<mesos::v1::Resource>& wire);

void write(const Attributes& attributes, Repeated<mesos::v1::Attribute>& wire);

}  // namespace meseta::api
