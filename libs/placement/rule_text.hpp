// These functions parse and format the parts of placement rules, as they are written in files. Each
// parser accepts what the corresponding to_string() writes.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/constraints/text_matchers.hpp"
#include "placement/rules.hpp"

namespace meseta::placement {

// Parses a condition such as `rack`, `!rack`, `rack == a`, `rack != a`, `rack =~ a[0-9]`, `rack !~
// a[0-9]`, `rack in (a, b)`, `rack notin (a, b)`, `cores > 4` or `cores < 4`.
[[nodiscard]] Result<Condition> parse_condition(std::string_view text, TextMatchers& matchers);
// Parses a taint of the form `KEY` or `KEY=VALUE`, optionally followed by `:NoSchedule`,
// `:NoExecute` or `:PreferNoSchedule`.
[[nodiscard]] Result<Taint> parse_taint(std::string_view text);
// Parses a toleration, which has the same form as a taint. The key `*` matches every key.
[[nodiscard]] Result<Toleration> parse_toleration(std::string_view text);
// Parses a host port such as `80`, `53/udp` or `10.0.0.1:80`.
[[nodiscard]] Result<HostPort> parse_host_port(std::string_view text);

[[nodiscard]] std::string to_string(const Taint& taint);
[[nodiscard]] std::string to_string(const Toleration& toleration);
[[nodiscard]] std::string to_string(const HostPort& port);

// Formats a selector for people to read, such as `app == web and tier`.
[[nodiscard]] std::string describe(const Selector& selector);

}  // namespace meseta::placement
