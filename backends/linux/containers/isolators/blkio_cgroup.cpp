#include "backends/linux/containers/isolators/blkio_cgroup.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <system_error>
#include <utility>

#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace {

// Returns the sum, over all disks, of the number that follows `key` in the file at `path`. The file
// has lines such as `8:0 Read 4096` (version 1) or `8:0 rbytes=4096 wbytes=0` (version 2).
ContainerUsage::Number sum_of(const std::string& path, std::string_view key) {
  auto text = read_file(path);
  if (!text) return std::nullopt;
  std::replace(text->begin(), text->end(), '=', ' ');
  std::istringstream words(*text);
  std::uint64_t sum = 0;
  std::uint64_t number = 0;
  for (std::string word; words >> word;) {
    if (word == key && words >> number) sum += number;
  }
  return sum;
}

}  // namespace

// With cgroups version 1, newer kernels count I/O only for disks that have been given a limit. So
// each disk gets the limit 0, which means unlimited.
BlkioCgroup::BlkioCgroup(Cgroups::Controller controller) : controller_(std::move(controller)) {
  if (controller_.version == 2) return;
  std::error_code error;
  for (const auto& disk : std::filesystem::directory_iterator("/sys/block", error)) {
    std::string number;  // The device number, such as `8:0`.
    std::ifstream(disk.path() / "dev") >> number;
    std::ofstream(controller_.folder + "/blkio.throttle.read_bps_device") << number << " 0";
  }
}

Result<void> BlkioCgroup::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  static_cast<void>(cgroup_in(controller_, container.id, plan));
  return {};
}

void BlkioCgroup::measure(const ContainerPlan& plan, ContainerUsage& usage) const {
  const ContainerPlan::Cgroup* const cgroup = find_cgroup(controller_, plan);
  if (cgroup == nullptr) return;
  const std::string folder = cgroup->folder + "/";
  if (controller_.version == 2) {
    usage.blkio_read_bytes = sum_of(folder + "io.stat", "rbytes");
    usage.blkio_write_bytes = sum_of(folder + "io.stat", "wbytes");
    usage.blkio_reads = sum_of(folder + "io.stat", "rios");
    usage.blkio_writes = sum_of(folder + "io.stat", "wios");
    return;
  }
  const std::string bytes = folder + "blkio.throttle.io_service_bytes_recursive";
  const std::string operations = folder + "blkio.throttle.io_serviced_recursive";
  usage.blkio_read_bytes = sum_of(bytes, "Read");
  usage.blkio_write_bytes = sum_of(bytes, "Write");
  usage.blkio_reads = sum_of(operations, "Read");
  usage.blkio_writes = sum_of(operations, "Write");
}

}  // namespace meseta
