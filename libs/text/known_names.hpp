// known_names() builds the end of an error message about an unknown name, which lists the valid
// names.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace meseta {

// Returns a text such as ` (did you mean 'web'?); expected one of web, batch`. The suggestion is
// omitted if no name is similar to `unknown`, and a long list is truncated. If `names` is empty,
// returns `; expected ` followed by `otherwise`.
[[nodiscard]] std::string known_names(std::string_view unknown,
                                      const std::vector<std::string>& names,
                                      std::string_view otherwise);

}  // namespace meseta
