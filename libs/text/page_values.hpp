// Page values are the fields in the JSON of a daemon, and the texts that commands make of them.
//
// A `key` is the name of a field, a path such as `/drain_info/state`, or empty for the value
// itself.
#pragma once

#include <simdjson.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace meseta {

using Json = simdjson::dom::element;

// Nullopt if the field is missing or null.
[[nodiscard]] std::optional<Json> json_at(Json object, std::string_view key);
[[nodiscard]] bool has_list(Json object, std::string_view key);
// A text without its quotes, or any other value as JSON.
[[nodiscard]] std::string value_text(Json value);

// The value of a field. Empty, 0, false, or no items if it is missing or of another type.
[[nodiscard]] std::string text_in(Json object, std::string_view key);
[[nodiscard]] double number_in(Json object, std::string_view key);
[[nodiscard]] std::optional<std::int64_t> integer_in(Json object, std::string_view key);
[[nodiscard]] bool is_set(Json object, std::string_view key);
[[nodiscard]] std::vector<Json> list_in(Json object, std::string_view key);
[[nodiscard]] std::vector<std::string> texts_in(Json object, std::string_view key);
[[nodiscard]] std::vector<std::pair<std::string, Json>> members_in(Json object,
                                                                   std::string_view key);
// The object in this field. If there is none, `object` itself.
[[nodiscard]] Json object_in(Json object, std::string_view key);
// The field with the content of a call or an event: `task_added` for TASK_ADDED.
[[nodiscard]] std::string content_key(std::string type);

// The seconds since the time in this field. Negative: the field is missing.
[[nodiscard]] double age_in(Json object, std::string_view key);
// The amounts of a resource in this field of all objects together.
[[nodiscard]] double sum_over(const std::vector<Json>& objects, std::string_view key,
                              std::string_view resource);
// `1.5` for cpus, `512MB` for mem.
[[nodiscard]] std::string readable_amount(std::string_view resource, double amount);
// `1.5/8`, `512MB/16GB`: how much of a resource is used, and the total.
[[nodiscard]] std::string share_in(Json object, const std::string& resource);

[[nodiscard]] std::string separated(const std::vector<std::string>& texts,
                                    std::string_view separator);

// A table without characters that a terminal would take as commands. Its first `left` columns are
// aligned left.
using TableRows = std::vector<std::vector<std::string>>;
[[nodiscard]] std::string shown_table(TableRows rows, std::size_t left);
[[nodiscard]] std::string sorted_table(std::vector<std::string> headings, TableRows rows,
                                       std::size_t left);
// JSON for stdout: unchanged, but on a terminal without such characters.
[[nodiscard]] std::string shown_json(const std::string& json);

}  // namespace meseta
