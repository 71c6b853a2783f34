#include "text/known_names.hpp"

#include "engine/base/closest.hpp"

namespace meseta {

std::string known_names(std::string_view unknown, const std::vector<std::string>& names,
                        std::string_view otherwise) {
  if (names.empty()) return "; expected " + std::string(otherwise);
  const std::string_view near = closest(unknown, names);
  std::string text = near.empty() ? "" : " (did you mean '" + std::string(near) + "'?)";
  const std::size_t bytes_max = near.empty() ? 1000 : 100;
  text += names.size() == 1 ? "; expected " : "; expected one of ";
  const std::size_t begin = text.size();
  for (const std::string& name : names) {
    if (text.size() > begin) text += ", ";
    if (text.size() - begin > bytes_max) return text + "...";
    text += name;
  }
  return text;
}

}  // namespace meseta
