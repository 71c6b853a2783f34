// unknown_fields finds fields that the API does not have, in JSON that a person wrote. The API
// ignores them, so a misspelt one would be left out without notice.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace meseta::api {

// Each has the form `column 3: unknown field 'comand'; did you mean 'command'?`. The column is that
// of its value, counted in bytes from the start of the text. Empty for invalid JSON.
[[nodiscard]] std::vector<std::string> unknown_task_fields(std::string_view json);
[[nodiscard]] std::vector<std::string> unknown_container_fields(std::string_view json);

}  // namespace meseta::api
