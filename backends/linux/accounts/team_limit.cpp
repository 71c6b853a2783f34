#include "backends/linux/accounts/team_limit.hpp"

#include <set>
#include <sstream>
#include <vector>

#include "engine/allocator/quota_check.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/readable.hpp"

namespace meseta::accounts {

Result<TeamLimit> changed_limit(TeamLimit limit, std::string_view text) {
  if (text == "none") return TeamLimit();
  static const std::map<std::string_view, std::string> kMisnamed{
      {"cpu", "cpus"}, {"memory", "mem"}, {"ram", "mem"}, {"gpu", "gpus"}};
  std::set<std::string> named;
  std::istringstream entries{std::string(text)};
  for (std::string entry; std::getline(entries >> std::ws, entry, ';');) {
    std::erase(entry, ' ');
    const std::size_t colon = entry.find(':');
    const std::string value = colon == std::string::npos ? "" : entry.substr(colon + 1);
    const auto name = parse_resource_name(entry.substr(0, colon));
    const auto amount = parse_quantity(value);
    if (!name || (!amount && value != "none")) {
      return refuse(
          quote_input(entry) +
          ": expected NAME:NUMBER or NAME:none, as in 'cpus:4;mem:8192', with mem and disk in MB");
    }
    if (const auto meant = kMisnamed.find(name->view()); meant != kMisnamed.end())
      return refuse(quote_input(meant->first) + " would limit nothing; expected " + meant->second);
    if (!named.emplace(name->view()).second)
      return refuse(quote_input(name->view()) + " is listed twice; list each resource only once");
    if (amount) {
      limit[std::string(name->view())] = *amount;
    } else {
      limit.erase(std::string(name->view()));
    }
  }
  if (named.empty()) return refuse("expected amounts such as 'cpus:4;mem:8192', or none");
  TRY(validate_amounts(amounts_of(limit)));
  return limit;
}

std::vector<Quantities::Amount> amounts_of(const TeamLimit& limit) {
  std::vector<Quantities::Amount> amounts;
  for (const auto& [text, amount] : limit) {
    if (const auto name = parse_resource_name(text)) amounts.push_back({*name, amount});
  }
  return amounts;
}

std::string limit_text(const TeamLimit& limit) {
  std::vector<std::string> parts;
  for (const auto& [name, amount] : limit) parts.push_back(name + ":" + to_string(amount));
  return parts.empty() ? "none" : join_texts(parts, ";");
}

}  // namespace meseta::accounts
