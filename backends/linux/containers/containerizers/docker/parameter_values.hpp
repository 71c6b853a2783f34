// These functions parse the values of `docker run` flags in the same way as Docker's client.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/containers/containerizers/docker/json_object.hpp"
#include "engine/base/result.hpp"

namespace meseta::docker {

using Pair = std::pair<std::string, std::string>;

// Returns the parts of `text` before and after the first `mark`. If `text` has no `mark`, the
// second part is empty.
[[nodiscard]] Pair cut_at(std::string_view text, char mark);
[[nodiscard]] std::vector<std::string> split_at(std::string_view text, char mark);
[[nodiscard]] std::string in_lower_case(std::string text);

[[nodiscard]] Result<std::int64_t> read_number(std::string_view text);
// Parses a size such as `64m` or `1.5GiB` and returns it in bytes. The text `-1` is returned as -1.
[[nodiscard]] Result<std::int64_t> read_bytes(std::string_view text);
// Parses a duration such as `1m30s` and returns it in nanoseconds.
[[nodiscard]] Result<std::int64_t> read_duration(std::string_view text);
// Parses a boolean. An empty text means true, like a flag without a value.
[[nodiscard]] Result<bool> read_bool(std::string_view text);
[[nodiscard]] Result<void> set_bool(const std::string& field, const std::string& value,
                                    JsonObject& to);
// Parses comma-separated fields such as `a=1,b,"c=2,3"` into pairs of key and value. The keys are
// returned in lower case.
[[nodiscard]] Result<std::vector<Pair>> read_fields(std::string_view text);

// Returns `applied`. If it is an error, its message is prefixed with the parameter's `name`.
[[nodiscard]] Result<void> prefix_error(const std::string& name, Result<void> applied);

}  // namespace meseta::docker
