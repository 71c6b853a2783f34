// Fuzzes the reader of YAML, which scenarios and configuration files share, and those of scenarios,
// services files and the files of other programs.
#include <string>
#include <tuple>
#include <vector>

#include "model/convert/conversion.hpp"
#include "model/reader/reader.hpp"
#include "model/reader/services_file.hpp"
#include "tests/fuzz/fuzzer.hpp"

namespace meseta {

namespace {

// The input must not choose files to read.
class NoFiles final : public FileReader {
 public:
  Result<std::string> read(const std::string&) override { return refuse("no such file"); }
};

}  // namespace

void fuzz(std::string_view input) {
  NoFiles files;
  std::vector<std::string> warnings;
  std::ignore = parse_scenario(input, "input", {}, files, &warnings);
  std::ignore = parse_stack({.text = std::string(input)});
  const auto any_content = [](const std::string& path) {
    return static_cast<convert::PathContent>(path.size() % 4);
  };
  std::ignore = convert::convert_file({.text = std::string(input),
                                       .files = files,
                                       .private_network = input.size() % 2 == 0,
                                       .content_of = any_content});
}

}  // namespace meseta
