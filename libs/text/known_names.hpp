// known_names is the end of an error about an unknown name: which names are there?
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace meseta {

// ` (did you mean 'web'?); expected one of web, batch`. The question is left out if no name is
// similar, and the end of a long list, too. Without names: `; expected ` and `otherwise`.
[[nodiscard]] std::string known_names(std::string_view unknown,
                                      const std::vector<std::string>& names,
                                      std::string_view otherwise);

}  // namespace meseta
