// rule_text.hpp has the texts by which files give the parts of rules. Each parser reads what
// to_string() writes.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/constraints/text_matchers.hpp"
#include "placement/rules.hpp"

namespace meseta::placement {

// `rack`, `!rack`, `rack == a`, `rack != a`, `rack =~ a[0-9]`, `rack !~ a[0-9]`, `rack in (a, b)`,
// `rack notin (a, b)`, `cores > 4` or `cores < 4`.
[[nodiscard]] Result<Condition> parse_condition(std::string_view text, TextMatchers& matchers);
// `KEY`, `KEY=VALUE`, and both with `:NoSchedule` or `:NoExecute`.
[[nodiscard]] Result<Taint> parse_taint(std::string_view text);
// As a taint. The key `*` fits each.
[[nodiscard]] Result<Toleration> parse_toleration(std::string_view text);
// `80`, `53/udp` or `10.0.0.1:80`.
[[nodiscard]] Result<HostPort> parse_host_port(std::string_view text);

[[nodiscard]] std::string to_string(const Taint& taint);
[[nodiscard]] std::string to_string(const Toleration& toleration);
[[nodiscard]] std::string to_string(const HostPort& port);

// For people: `app == web and tier`.
[[nodiscard]] std::string describe(const Selector& selector);

}  // namespace meseta::placement
