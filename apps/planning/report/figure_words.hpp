// This file turns the identifiers of metrics and settings, such as `waiting.mean`, into plain
// English for readers who do not know the syntax of goals.
#pragma once

#include <string>
#include <string_view>

namespace meseta::planning {

// Converts a metric or a whole goal expression to words. For example, `waiting.mean for web`
// becomes `mean wait of tasks for web`. A text that does not begin with a known metric is returned
// unchanged.
[[nodiscard]] std::string figure_phrase(std::string_view figure);
// Returns figure_phrase(figure) with a capital first letter, for use as a title.
[[nodiscard]] std::string figure_words(std::string_view figure);

// Converts the path of a scenario setting to words. For example, `cluster.gpu.count` becomes
// `agents in gpu`, and `network.latency` becomes `latency of network`. `system` names the imported
// system whose word for an agent is used.
[[nodiscard]] std::string setting_phrase(std::string_view path, std::string_view system = "");

[[nodiscard]] std::string with_capital(std::string text);

}  // namespace meseta::planning
