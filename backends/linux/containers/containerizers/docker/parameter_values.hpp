// The values of flags of `docker run`, read as Docker's client reads them.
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

// The texts before and after the first `mark`. Without one, the second is empty.
[[nodiscard]] Pair cut_at(std::string_view text, char mark);
[[nodiscard]] std::vector<std::string> split_at(std::string_view text, char mark);
[[nodiscard]] std::string in_lower_case(std::string text);

[[nodiscard]] Result<std::int64_t> read_number(std::string_view text);
// `64m`, `1.5GiB` or -1.
[[nodiscard]] Result<std::int64_t> read_bytes(std::string_view text);
// `1m30s`, in nanoseconds.
[[nodiscard]] Result<std::int64_t> read_span(std::string_view text);
// An empty text is true, as a flag without a value.
[[nodiscard]] Result<bool> read_switch(std::string_view text);
[[nodiscard]] Result<void> set_switch(const std::string& field, const std::string& value,
                                      JsonObject& to);
// `a=1,b,"c=2,3"`. The keys are returned in lower case.
[[nodiscard]] Result<std::vector<Pair>> read_fields(std::string_view text);

// Adds the parameter's name to a refusal.
[[nodiscard]] Result<void> of_parameter(const std::string& name, Result<void> applied);

}  // namespace meseta::docker
