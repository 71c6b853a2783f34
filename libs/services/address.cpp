#include "services/address.hpp"

#include <cctype>

namespace meseta::services {

std::string as_variable(std::string name) {
  for (char& letter : name) {
    const auto code = static_cast<unsigned char>(letter);
    letter = std::isalnum(code) != 0 ? static_cast<char>(std::toupper(code)) : '_';
  }
  return name;
}

}  // namespace meseta::services
