// Figure words are the names of figures for readers who do not know the paths of goals.
#pragma once

#include <string>
#include <string_view>

namespace meseta::planning {

// `mean wait of tasks for web` for `waiting.mean for web`, and the same for a whole goal. A text
// that does not begin with a path stays as it is.
[[nodiscard]] std::string figure_phrase(std::string_view figure);
// The same as a title.
[[nodiscard]] std::string figure_words(std::string_view figure);

// `agents in gpu` for `cluster.gpu.count`, and `latency of network` for `network.latency`.
[[nodiscard]] std::string setting_phrase(std::string_view path, std::string_view system = "");

[[nodiscard]] std::string with_capital(std::string text);

}  // namespace meseta::planning
