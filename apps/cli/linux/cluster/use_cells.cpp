#include "cli/linux/cluster/use_cells.hpp"

#include <algorithm>

#include "text/readable.hpp"

namespace meseta::cli {

namespace {

std::string cpus_cell(const UseFigures::Number& thousandths, const char* otherwise = "-") {
  return thousandths ? readable_number(static_cast<double>(*thousandths) / 1000) : otherwise;
}

std::string bytes_cell(const UseFigures::Number& bytes, const char* otherwise = "-") {
  return bytes ? readable_bytes(static_cast<double>(*bytes)) : otherwise;
}

}  // namespace

Result<std::vector<ServiceUse>> ask_for_use(MasterQuery& master, const std::string& query) {
  const auto answer = master.get(kUseRoute, query);
  if (answer) return uses_from(*answer);
  // An older master either rejects the `-` in the route as an invalid namespace name (400), or does
  // not have the route at all (404).
  const bool lacks_route =
      master.status() == 400 ||
      (master.status() == 404 && query.find("namespace=") == std::string::npos);
  return refuse(lacks_route ? "the master does not measure the resource usage of services; this "
                              "requires a newer version of Meseta"
                            : answer.error().message);
}

void add_use_headings(std::vector<std::string>& row) {
  row.insert(row.end(), {"CPUS", "REQUEST", "LIMIT", "THROTTLED", "MEM", "REQUEST", "LIMIT"});
}

void add_use_cells(const std::optional<UseFigures>& figures, std::vector<std::string>& row) {
  constexpr std::size_t kColumns = 7;
  if (!figures) return row.resize(row.size() + kColumns, "-");
  const UseFigures& usage = *figures;
  row.insert(row.end(), {cpus_cell(usage.cpus), cpus_cell(usage.cpus_request),
                         cpus_cell(usage.cpus_limit, "none"),
                         usage.throttled ? std::to_string((*usage.throttled + 5) / 10) + "%" : "-",
                         bytes_cell(usage.memory), bytes_cell(usage.memory_request),
                         bytes_cell(usage.memory_limit, "none")});
}

std::string fill_cell(const VolumeUse* volume) {
  if (volume == nullptr) return "-";
  return bytes_cell(volume->used) + "/" + bytes_cell(volume->size) + " " +
         std::to_string(volume->used * 100 / std::max<std::uint64_t>(volume->size, 1)) + "%";
}

}  // namespace meseta::cli
