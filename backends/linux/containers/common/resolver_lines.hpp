// Resolver lines are the lines of resolv.conf(5) that a container asks for.
//
// This file is part of meseta-init, so it uses only the standard library.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

// Returns the resolv.conf `text` with `lines` added. Each added line replaces all lines of `text`
// that have the same keyword. As in Docker, the line `search .` removes the search domains and is
// not added itself.
[[nodiscard]] inline std::string with_resolver_lines(std::string_view text,
                                                     const std::vector<std::string>& lines) {
  if (lines.empty()) return std::string(text);
  const auto keyword_of = [](std::string_view line) {
    const std::string_view word = line.substr(0, line.find_first_of(" \t"));
    // `domain` is the older form of `search`.
    return word == "domain" ? std::string_view("search") : word;
  };
  std::string merged;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    const auto replaces = [&](const std::string& own) {
      return keyword_of(own) == keyword_of(line);
    };
    if (std::none_of(lines.begin(), lines.end(), replaces)) merged.append(line) += '\n';
  }
  for (const std::string& line : lines) {
    if (line != "search .") merged += line + "\n";
  }
  return merged;
}

}  // namespace meseta
