#include "backends/linux/containers/private_network/forward_chain.hpp"

#include <algorithm>
#include <iomanip>
#include <iterator>
#include <map>
#include <sstream>

namespace meseta::private_network {

namespace {

// An iptables rule, as the words that follow the name of its chain.
using FilterRule = std::vector<std::string>;
using FilterChains = std::map<std::string, std::vector<FilterRule>>;

// Parses the output of `iptables -S`. The rules are returned without their `-m comment --comment`
// options.
FilterChains read_filter_chains(const std::string& listing) {
  FilterChains chains;
  std::istringstream lines(listing);
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::string verb;
    std::string chain;
    if (!(words >> verb >> chain) || verb != "-A") continue;
    FilterRule& rule = chains[chain].emplace_back();
    for (std::string word; words >> std::quoted(word);) {
      if (word == "--comment" && rule.size() >= 2 && rule.back() == "comment") {
        rule.resize(rule.size() - 2);
        words >> std::quoted(word);
      } else {
        rule.push_back(word);
      }
    }
  }
  return chains;
}

// Returns the target of `rule` if the rule matches every packet, and an empty string otherwise.
std::string target_for_all(const FilterRule& rule) {
  return rule.size() >= 2 && (rule[0] == "-j" || rule[0] == "-g") ? rule[1] : "";
}

bool refuses_directly(const FilterRule& rule) {
  return target_for_all(rule) == "DROP" || target_for_all(rule) == "REJECT";
}

// Returns true if `rule` refuses every packet, either directly or by jumping to a chain that does.
// ufw uses such a chain for its default policy.
bool refuses_all(const FilterRule& rule, const FilterChains& chains) {
  const auto inner = chains.find(target_for_all(rule));
  if (inner == chains.end()) return refuses_directly(rule);
  const auto first = std::ranges::find_if(
      inner->second, [](const FilterRule& one) { return std::ranges::count(one, "LOG") == 0; });
  return first != inner->second.end() && refuses_directly(*first);
}

// Returns true if `rule` is an accept rule that this agent, or another agent on the same machine,
// added for its router.
bool accepts_a_router(const FilterRule& rule) {
  return rule.size() == 4 && rule[1].starts_with(kRouterLinkPrefix) && rule[3] == "ACCEPT";
}

}  // namespace

std::vector<std::string> next_forward_change(const std::string& listing, const std::string& link) {
  FilterChains chains = read_filter_chains(listing);
  const std::vector<FilterRule> rules = chains["FORWARD"];
  const auto end =
      std::ranges::find_if(rules, [&](const FilterRule& one) { return refuses_all(one, chains); });
  const auto begin =
      std::find_if_not(std::make_reverse_iterator(end), rules.rend(), accepts_a_router).base();
  for (const char* const side : {"-i", "-o"}) {
    const FilterRule own{side, link, "-j", "ACCEPT"};
    const auto with_own = [&](std::vector<std::string> words) {
      words.insert(words.end(), own.begin(), own.end());
      return words;
    };
    // A rule that is in effect is deleted only after its replacement has been added. The order
    // matters, because iptables deletes the first of several identical rules.
    const bool is_placed = std::find(begin, end, own) != end;
    const bool is_early = std::find(rules.begin(), begin, own) != begin;
    const bool is_late = std::find(end, rules.end(), own) != rules.end();
    if (is_placed ? is_early : is_late && !is_early) return with_own({"-D", "FORWARD"});
    if (is_placed) continue;
    if (end == rules.end()) return with_own({"-A", "FORWARD"});
    return with_own({"-I", "FORWARD", std::to_string(end - rules.begin() + 1)});
  }
  return {};
}

}  // namespace meseta::private_network
