// pointers() converts a list of strings to the array of pointers that exec(3) and posix_spawn(3)
// take.
//
// This code is part of meseta-init, so it may use only the standard library.
#pragma once

#include <string>
#include <vector>

namespace meseta {

// Returns a pointer to each string, followed by a null pointer. The pointers stay valid as long as
// `texts` does not change.
[[nodiscard]] inline std::vector<char*> pointers(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

}  // namespace meseta
