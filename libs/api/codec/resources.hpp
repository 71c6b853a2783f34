// resources() reads resources of a client for the engine. write() is the other direction.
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

// Reads reservations in both forms: the list `reservations`, and the older `role` and
// `reservation`. Errors name the resource.
[[nodiscard]] Result<Resources> resources(const Repeated<mesos::v1::Resource>& wire);

// How resources are written for a framework.
struct ResourceForm {
  Text role;             // The role they are allocated to. Empty: it is not written.
  bool refined = false;  // Write `reservations` instead of `role` and `reservation`.
};
void write(const Resources& resources, const ResourceForm& form,
           Repeated<mesos::v1::Resource>& wire);

void write(const Attributes& attributes, Repeated<mesos::v1::Attribute>& wire);

}  // namespace meseta::api
