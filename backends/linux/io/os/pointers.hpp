// pointers() is a list of texts as exec(3) and posix_spawn(3) take it.
//
// Part of meseta-init: standard library only.
#pragma once

#include <string>
#include <vector>

namespace meseta {

// Valid as long as the texts do not change. Ends with a null pointer.
[[nodiscard]] inline std::vector<char*> pointers(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

}  // namespace meseta
