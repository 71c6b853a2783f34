// A ServicesFile is the text of a services file, with what the command line adds to it.
//
// parse_stack() is safe for a text from anybody: it opens no file except the system's time zones,
// loads no module and no trace, and its time and memory are bounded. The parts that only a
// simulation uses are not read. Files that the text names are left in NamedText::source.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/stack.hpp"

namespace meseta {

struct ServicesFile {
  std::string name;  // For errors.
  std::string text;
  std::vector<std::string> overrides;  // `path=value`
  std::string space;                   // Replaces the file's `namespace`, unless it is empty.
  std::string default_space;           // For a file that has no namespace otherwise.
  bool trusted = false;           // It is the user's own, and has only the limits of any scenario.
  bool listings_suffice = false;  // It need not have services or jobs.
};

[[nodiscard]] Result<services::Stack> parse_stack(const ServicesFile& file);
// This form also lists the keys of the file that only simulations use.
[[nodiscard]] Result<services::Stack> parse_stack(const ServicesFile& file,
                                                  std::vector<std::string>& ignored);

// Up to 63 lower-case letters, digits and `-`, which is neither the first nor the last.
[[nodiscard]] Result<void> check_namespace(const std::string& name);

}  // namespace meseta
