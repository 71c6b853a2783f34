#include "planning/sweep/row_folder.hpp"

#include "text/output_file.hpp"

namespace meseta::planning {

std::string RowFolder::name_of(std::size_t run) const {
  return plan_.cells[plan_.cell_of(run)].key + "-" + std::to_string(plan_.seed_of(run));
}

std::optional<Row> RowFolder::row(std::size_t run) const {
  auto row = read_row(bytes_of_file(path_ + "/" + name_of(run)));
  if (row && row->values.size() != plan_.cells[plan_.cell_of(run)].columns.size()) row.reset();
  return row;
}

Result<void> RowFolder::keep(std::size_t run, const std::string& bytes) const {
  auto written = write_file(path_ + "/" + name_of(run), bytes);
  // A failed write is not an error if the result exists, because a process that took over the run
  // may have written it at the same time.
  return written || row(run) ? Result<void>() : written;
}

}  // namespace meseta::planning
