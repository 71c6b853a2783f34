// Resolver lines are the lines of resolv.conf(5) that a container asks for.
//
// Part of meseta-init: standard library only.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

// Returns `text` with `lines`, each of which replaces all lines of `text` that have its keyword. As
// in Docker, `search .` only removes.
[[nodiscard]] inline std::string with_resolver_lines(std::string_view text,
                                                     const std::vector<std::string>& lines) {
  if (lines.empty()) return std::string(text);
  const auto keyword_of = [](std::string_view line) {
    const std::string_view word = line.substr(0, line.find_first_of(" \t"));
    return word == "domain" ? std::string_view("search") : word;  // It is the older form.
  };
  std::string made;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    const auto replaces = [&](const std::string& own) {
      return keyword_of(own) == keyword_of(line);
    };
    if (std::none_of(lines.begin(), lines.end(), replaces)) made.append(line) += '\n';
  }
  for (const std::string& line : lines) {
    if (line != "search .") made += line + "\n";
  }
  return made;
}

}  // namespace meseta
