// A ServicesFile holds the text of a services file, together with the command-line options that
// affect it.
//
// parse_stack() is safe for untrusted input: it opens no file except the system's time zone files,
// loads no module and no trace, and uses bounded time and memory. It ignores the sections that only
// a simulation uses. It does not read the files that the text refers to, and only stores their
// paths in NamedText::source.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/stack.hpp"

namespace meseta {

struct ServicesFile {
  std::string name;  // The name of the file in error messages.
  std::string text;
  std::vector<std::string> overrides;  // The `--set` options, each of the form `path=value`.
  std::string
      namespace_name;  // If it is not empty, this namespace replaces the `namespace` in the file.
  // The namespace to use if neither the file nor `space` specifies a namespace.
  std::string default_namespace;
  // True if the file is the user's own. It is then subject only to the limits of any scenario, and
  // not to the stricter limits for untrusted input.
  bool trusted = false;
  // True if the file is valid even if it has no services and no jobs.
  bool allows_no_services = false;
};

[[nodiscard]] Result<services::Stack> parse_stack(const ServicesFile& file);
// Parses the services file, and appends to `ignored` the top-level keys that were skipped because
// only simulations use them.
[[nodiscard]] Result<services::Stack> parse_stack(const ServicesFile& file,
                                                  std::vector<std::string>& ignored);

// Fails unless `name` is a valid namespace: up to 63 lower-case letters, digits and `-`, with no
// `-` at the start or the end.
[[nodiscard]] Result<void> check_namespace(const std::string& name);

}  // namespace meseta
