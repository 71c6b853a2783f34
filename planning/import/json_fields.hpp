// JSON fields are what the readers of snapshots need beside text/page_values.hpp.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "planning/import/cluster_snapshot.hpp"
#include "text/page_values.hpp"

namespace meseta::cli {

// `key` is as in page_values.hpp.
[[nodiscard]] std::optional<Json> json_at(Json object, std::string_view key);
[[nodiscard]] bool has_list(Json object, std::string_view key);
// A text without its quotes, or any other value as JSON.
[[nodiscard]] std::string value_text(Json value);

// The number in thousandths. Another value, or one out of bounds, is an error of the snapshot that
// names `owner` and `field`.
[[nodiscard]] std::int64_t json_milli(Json value, const std::string& owner,
                                      const std::string& field, ClusterSnapshot& snapshot);

}  // namespace meseta::cli
