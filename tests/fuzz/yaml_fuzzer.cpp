// Fuzzes the reader of YAML, which scenarios and configuration files share, and that of scenarios.
#include <string>
#include <tuple>
#include <vector>

#include "model/reader/reader.hpp"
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
}

}  // namespace meseta
