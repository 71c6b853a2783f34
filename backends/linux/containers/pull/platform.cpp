#include "backends/linux/containers/pull/platform.hpp"

#include <sys/utsname.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <iterator>
#include <set>
#include <sstream>
#include <string_view>
#include <utility>

namespace meseta {

namespace {

// Converts the kernel's name for an architecture, such as `x86_64`, to the name that images use. It
// is also applied to images, because some tools write the kernel's names into them.
std::string architecture_of(const std::string& machine) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kNames{
      {{"x86_64", "amd64"},
       {"aarch64", "arm64"},
       {"i386", "386"},
       {"i686", "386"},
       {"loongarch64", "loong64"}}};
  for (const auto& [kernels, name] : kNames) {
    if (kernels == machine) return std::string(name);
  }
  return machine.starts_with("armv") ? "arm" : machine;
}

std::set<std::string> words_of(const std::string& line) {
  std::istringstream words(line);
  return {std::istream_iterator<std::string>(words), {}};
}

// Returns the processor's x86-64 level, from 1 to 4. It reads /proc/cpuinfo, which omits the
// features that the kernel has disabled.
int amd64_level() {
  constexpr std::array kFromSecondLevel{"cx16 lahf_lm popcnt pni sse4_1 sse4_2 ssse3",
                                        "abm avx avx2 bmi1 bmi2 f16c fma movbe xsave",
                                        "avx512bw avx512cd avx512dq avx512f avx512vl"};
  std::ifstream about("/proc/cpuinfo");
  std::string line;
  while (std::getline(about, line) && !line.starts_with("flags")) continue;
  const std::set<std::string> has = words_of(line);
  int level = 1;
  for (const char* const features : kFromSecondLevel) {
    const std::set<std::string> needs = words_of(features);
    if (!std::includes(has.begin(), has.end(), needs.begin(), needs.end())) break;
    ++level;
  }
  return level;
}

Platform find_platform() {
  utsname about{};
  uname(&about);
  Platform own{.os = "linux", .architecture = architecture_of(about.machine), .variant = {}};
  if (own.architecture == "amd64") own.variant = "v" + std::to_string(amd64_level());
  if (own.architecture == "arm") own.variant = std::string(about.machine).substr(3, 2);
  return own;
}

}  // namespace

std::string to_string(const Platform& platform) {
  const std::string both = platform.os + "/" + platform.architecture;
  return platform.variant.empty() ? both : both + "/" + platform.variant;
}

const Platform& own_platform() {
  static const Platform kOwn = find_platform();
  return kOwn;
}

std::optional<int> rank_of(const Platform& platform) {
  enum Rank : int { Unstated, Narrower, UnknownVariant, Baseline };
  const Platform& own = own_platform();
  const std::string architecture = architecture_of(platform.architecture);
  const std::string& variant = platform.variant;
  if (!platform.os.empty() && platform.os != own.os) return std::nullopt;
  if (architecture.empty()) return Unstated;
  if (own.architecture == "amd64" && architecture == "386") return Narrower;
  if (architecture != own.architecture) return std::nullopt;
  if (variant.empty() || (architecture == "arm64" && variant == "v8")) return Baseline;
  const bool is_level = variant.size() == 2 && "v1" <= variant && variant <= "v9";
  if (own.variant.empty() || !is_level) return UnknownVariant;
  return variant <= own.variant ? std::optional(Baseline + variant[1] - '1') : std::nullopt;
}

}  // namespace meseta
