#include "cli/linux/cluster/top_services.hpp"

#include <algorithm>
#include <functional>

#include "cli/linux/cluster/use_cells.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

Result<std::string> top_services_text(MasterQuery& master) {
  auto all = ask_for_use(master, "instances=false");
  TRY(all);
  // Skip services outside namespaces that have no current measurement, because they may have been
  // removed from their state folder.
  std::erase_if(*all, [](const ServiceUse& one) { return one.space.empty() && !one.total; });
  std::ranges::stable_sort(*all, std::greater(), [](const ServiceUse& one) {
    const UseFigures total = one.total.value_or(UseFigures());
    return std::pair(total.cpus, total.memory);
  });
  TableRows rows{{"NAMESPACE", "SERVICE", "MEASURED"}};
  add_use_headings(rows.front());
  rows.front().emplace_back("VOLUME");
  for (const ServiceUse& one : *all) {
    rows.push_back({one.space.empty() ? "(" + one.framework + ")" : one.space, one.name,
                    std::to_string(one.measured)});
    add_use_cells(one.total, rows.back());
    const auto fullest = std::ranges::max_element(one.volumes, {}, [](const VolumeUse& volume) {
      return static_cast<double>(volume.used) / static_cast<double>(volume.size + 1);
    });
    rows.back().push_back(fill_cell(fullest == one.volumes.end() ? nullptr : &*fullest));
  }
  return shown_table(std::move(rows), 2);
}

}  // namespace meseta::cli
