// This file finds fields that the API does not define in JSON that a user has written. The API
// ignores unknown fields, so a misspelled field would otherwise be dropped silently.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace meseta::api {

// Both functions return one message per unknown field, such as `column 3: unknown field 'comand';
// did you mean 'command'?`. The column is the position of the field's value, in bytes from the
// start of the text. The list is empty if `json` is not valid JSON.
[[nodiscard]] std::vector<std::string> unknown_task_fields(std::string_view json);
[[nodiscard]] std::vector<std::string> unknown_container_fields(std::string_view json);

}  // namespace meseta::api
