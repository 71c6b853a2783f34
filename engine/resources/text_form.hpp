// parse_resources() parses texts such as `cpus:4;ports:[31000-32000];disk(role):100`.
//
//     resources := entry { ";" entry }          entry := name [ "(" role ")" ] ":" value
//     value     := number | ranges | set
//                  such as 0.125, [1-2, 5] and {a, b}
//
// Whitespace and empty entries are ignored. A role in parentheses makes a static reservation.
// Dynamic or refined reservations, special disks, and revocable or shared resources need the JSON
// form, which begins with `[`.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

// The maximum length of the text form, in bytes.
inline constexpr std::size_t kResourcesTextMax = 1U << 20U;

// Parses resources in the text form or in the JSON form. Entries without a role get `default_role`.
// Values of different kinds under one name are an error. An error message begins with `column N: `,
// where N counts the bytes of `text` from 1.
[[nodiscard]] Result<Resources> parse_resources(std::string_view text,
                                                std::string_view default_role = kEverybody);

// These functions format resources as text, with the entries in canonical order. Properties that
// the text form cannot express are printed as in Mesos, such as `disk(reservations:
// [(DYNAMIC,eng,alice)])[volume:data]{REV}<SHARED>:100`.
[[nodiscard]] std::string to_string(const Resource& resource);
[[nodiscard]] std::string to_string(const Resources& resources);

}  // namespace meseta
