// to_json() writes resources as JSON, with the same field names as Mesos.
//
//     [{"name":"cpus","type":"SCALAR","scalar":{"value":4}},
//      {"name":"ports","type":"RANGES","ranges":{"range":[{"begin":31000,"end":32000}]},
//       "reservations":[{"type":"STATIC","role":"eng"}]}]
//
// The JSON form can express every property of a resource. It has one field that Mesos does not
// have: `"cards":[{"card":0,"milli":1000}]`.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

// Selects how reservations are written. Stack writes only the field `reservations`. Endpoint
// follows the HTTP endpoints of Mesos, which also write the older fields `role` and `reservation`
// if the resource has at most one reservation.
enum class ReservationForm : std::uint8_t { Stack, Endpoint };

[[nodiscard]] std::string to_json(const Resources& resources,
                                  ReservationForm form = ReservationForm::Stack);

// Parses a JSON array of resources. Accepts both the current and the older form of reservations,
// and ignores `allocation_info`. Returns an error for an unknown field, a value of the wrong type,
// or resources that validate() rejects. An error message begins with `column N: `, where N counts
// the bytes of `text` from 1.
[[nodiscard]] Result<Resources> parse_resources_json(std::string_view text,
                                                     std::string_view default_role = kEverybody);

}  // namespace meseta
