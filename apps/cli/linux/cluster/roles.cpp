#include <algorithm>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

// Formats the nonzero resource amounts in `object`, such as `cpus:4 mem:1GB`. Returns `-` if there
// are none.
std::string amounts_in(Json object) {
  std::string text;
  for (const char* const name : {"cpus", "gpus", "mem", "disk"}) {
    const double amount = number_in(object, name);
    if (amount == 0) continue;
    text += (text.empty() ? "" : " ") + std::string(name) + ":" + readable_amount(name, amount);
  }
  return text.empty() ? "-" : text;
}

std::string quota_in(Json role, const char* field) {
  const auto quota = json_at(role, "quota");
  return quota ? amounts_in(object_in(*quota, field)) : "-";
}

TableRows rows_of_roles(Json page) {
  TableRows rows;
  for (const Json role : list_in(page, "roles")) {
    rows.push_back({text_in(role, "name"), amounts_in(object_in(role, "allocated")),
                    amounts_in(object_in(role, "reserved")), quota_in(role, "guarantee"),
                    quota_in(role, "limit"), readable_number(number_in(role, "weight")),
                    std::to_string(list_in(role, "frameworks").size())});
  }
  std::sort(rows.begin(), rows.end());
  rows.insert(rows.begin(),
              {"ROLE", "USED", "RESERVED", "GUARANTEE", "LIMIT", "WEIGHT", "FRAMEWORKS"});
  return rows;
}

int roles(const Flags& flags) { return print_page(flags, "/roles", "", 5, rows_of_roles); }

}  // namespace

Command roles_command() {
  static const CommandLine kLine = MasterQuery::with_query_flags(
      {.command = "roles", .summary = "List roles with their weights, quotas and used resources."});
  return {Purpose::Inspect, &kLine, roles};
}

}  // namespace meseta::cli
