#include "backends/linux/containers/init/output_writer.hpp"

#include <fcntl.h>

#include <vector>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/io/os/long_output.hpp"

namespace meseta::init {

std::size_t OutputWriter::write(std::string_view text) {
  if (text.empty()) return 0;
  if (bytes_max_ > 0) trim_output(file_, bytes_max_);
  times_.record_write(text.size());
  return write_all(file_, text);
}

OutputWriters writers_for_check(const std::string& init, std::string_view timeout) {
  constexpr std::int64_t kCheckBytesMax = 65'536;
  OutputWriter::Options options;
  if (timeout.ends_with(init_protocol::kOwnOutput)) {
    options.bytes_max = kCheckBytesMax;
  } else {
    const auto open_its = [&](int file) {
      return open((init + "/fd/" + std::to_string(file)).c_str(), O_WRONLY | O_APPEND | O_CLOEXEC);
    };
    const int errors = open_its(STDERR_FILENO);
    for (const int output : {STDOUT_FILENO, STDERR_FILENO}) dup2(errors, output);
    const std::string line = text_of(init + "/cmdline");
    const std::vector<std::string_view> words = parts_of(line, '\0');
    if (words.size() > 4 && words[4].ends_with(init_protocol::kWithTimes))
      options.times = open_its(init_protocol::kErrorTimes);
  }
  return {{STDOUT_FILENO, options}, {STDERR_FILENO, options}};
}

}  // namespace meseta::init
