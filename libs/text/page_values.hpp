// These functions read fields from the JSON that a daemon's endpoints return, and format them for
// the output of commands.
//
// A `key` is either the name of a field, a JSON pointer such as `/drain_info/state`, or empty to
// select the value itself.
#pragma once

#include <simdjson.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace meseta {

using Json = simdjson::dom::element;

// Returns the value of the field, or nothing if the field is missing or null.
[[nodiscard]] std::optional<Json> json_at(Json object, std::string_view key);
[[nodiscard]] bool has_list(Json object, std::string_view key);
// Returns a string value without its quotes, and any other value as JSON text.
[[nodiscard]] std::string value_text(Json value);

// These functions return the value of a field. If the field is missing or has another type, they
// return an empty value, 0 or false.
[[nodiscard]] std::string text_in(Json object, std::string_view key);
[[nodiscard]] double number_in(Json object, std::string_view key);
[[nodiscard]] std::optional<std::int64_t> integer_in(Json object, std::string_view key);
[[nodiscard]] bool is_set(Json object, std::string_view key);
[[nodiscard]] std::vector<Json> list_in(Json object, std::string_view key);
[[nodiscard]] std::vector<std::string> texts_in(Json object, std::string_view key);
[[nodiscard]] std::vector<std::pair<std::string, Json>> members_in(Json object,
                                                                   std::string_view key);
// Returns the value of the field, or `object` itself if the field is missing.
[[nodiscard]] Json object_in(Json object, std::string_view key);
// Returns the name of the field that holds the content of a call or an event of this type, such as
// `task_added` for TASK_ADDED.
[[nodiscard]] std::string content_key(std::string type);

// Returns the seconds that have passed since the timestamp in the field, or a negative number if
// the field is missing.
[[nodiscard]] double age_in(Json object, std::string_view key);
// Returns the total amount of `resource` in the field `key` of all objects.
[[nodiscard]] double sum_over(const std::vector<Json>& objects, std::string_view key,
                              std::string_view resource);
// Formats an amount of a resource, such as `1.5` for cpus or `512MB` for mem.
[[nodiscard]] std::string readable_amount(std::string_view resource, double amount);
// Formats the used and the total amount of a resource, such as `1.5/8` or `512MB/16GB`.
[[nodiscard]] std::string share_in(Json object, const std::string& resource);

[[nodiscard]] std::string join_texts(const std::vector<std::string>& texts,
                                     std::string_view separator);

// The rows of a table. shown_table() formats them with the first `left` columns aligned left, and
// replaces the characters that a terminal would interpret as commands.
using TableRows = std::vector<std::vector<std::string>>;
[[nodiscard]] std::string shown_table(TableRows rows, std::size_t left);
[[nodiscard]] std::string sorted_table(std::vector<std::string> headings, TableRows rows,
                                       std::size_t left);
// Returns the JSON for printing to stdout, with a final newline. If stdout is a terminal,
// characters that it would interpret as commands are replaced.
[[nodiscard]] std::string shown_json(const std::string& json);

}  // namespace meseta
