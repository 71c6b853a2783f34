// Compares whom the rules and the names of a router let a service reach with the obvious rule.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <sstream>

#include "backends/linux/containers/private_network/router_table.hpp"
#include "backends/linux/containers/private_network/visible_names.hpp"

namespace meseta::private_network::reach_test {
namespace {

using services::ip_text;
using services::JoinedNetwork;
using services::NetworkEntry;
using Entries = std::map<std::string, NetworkEntry>;
using Texts = std::vector<std::string>;

bool has(const Texts& all, const std::string& one) { return std::ranges::count(all, one) > 0; }

std::vector<JoinedNetwork> networks_in(const NetworkEntry& entry) {
  if (!entry.membership.networks.empty()) return entry.membership.networks;
  return {
      {entry.space + "_default"},
      {(entry.membership.project.empty() ? entry.space : entry.membership.project) + "_default"}};
}

bool is_closed_in(const NetworkEntry& entry) {
  return std::ranges::all_of(networks_in(entry), &JoinedNetwork::internal);
}

bool is_of_project(const JoinedNetwork& network, const NetworkEntry& entry) {
  const std::string prefix = network.name.substr(0, network.name.find('_'));
  return !network.external && (prefix == entry.space || prefix == entry.membership.project);
}

// The networks of `to` that it shares with `from`.
std::vector<JoinedNetwork> shared_networks(const NetworkEntry& from, const NetworkEntry& to) {
  std::vector<JoinedNetwork> shared;
  for (const JoinedNetwork& a : networks_in(from)) {
    for (const JoinedNetwork& b : networks_in(to)) {
      const bool by_owner = from.membership.owner && from.membership.owner == to.membership.owner &&
                            !(is_of_project(a, from) && is_of_project(b, to));
      const bool by_agreement = has(a.shared_with, to.space) && has(b.shared_with, from.space);
      if (a.name == b.name && (from.space == to.space || by_owner || by_agreement))
        shared.push_back(b);
    }
  }
  return shared;
}

bool obviously_reaches(const NetworkEntry& from, const NetworkEntry& to) {
  return !shared_networks(from, to).empty() || (has(to.allowed, from.space) && !is_closed_in(from));
}

// Follows the scripts for nft, and fails where nft would.
class Kernel {
 public:
  void load(const std::string& script) {
    std::istringstream lines(script);
    for (std::string line; std::getline(lines, line);) {
      std::string verb;
      std::string noun;
      std::string name;
      std::istringstream words(line);
      words >> verb >> noun >> name >> name >> name >> std::ws;
      std::string rest;
      std::getline(words, rest);
      if (line == "delete table ip meseta") *this = {};
      if (noun == "element") change_elements(verb == "add", sets_[name], rest);
      if (noun == "rule") chains_.at(name).push_back(rest);
      if (noun == "chain") change_chain(verb, name);
    }
    for (const auto& [address, verdict] : sets_["senders"])
      RC_ASSERT(chains_.contains(verdict.substr(verdict.find(' ') + 1)));
  }

  bool passes(Ip from, Ip to) {
    const std::string& verdict = sets_["senders"].at(ip_text(from));
    for (const std::string& rule : chains_.at(verdict.substr(verdict.find(' ') + 1))) {
      std::string mark;
      std::istringstream(rule) >> mark >> mark >> mark >> mark;
      if (rule.ends_with("goto refuse")) return false;
      if (sets_["allowed"].contains(mark + " . " + ip_text(to))) return true;
    }
    RC_FAIL("the chain has no end");
  }
  bool is_internal(Ip from) { return sets_["internal"].contains(ip_text(from)); }
  [[nodiscard]] std::size_t chains() const { return chains_.size(); }

 private:
  static void change_elements(bool adds, std::map<std::string, std::string>& set,
                              const std::string& list) {
    std::istringstream items(list.substr(1, list.size() - 3));
    for (std::string item; std::getline(items, item, ',');) {
      const std::size_t colon = std::min(item.find(" : "), item.size());
      const std::string key = item.substr(1, colon - 1);
      const std::string value = item.substr(std::min(colon + 3, item.size()));
      const bool is_done = adds ? set.try_emplace(key, value).second : set.erase(key) == 1;
      RC_ASSERT(is_done);
    }
  }

  void change_chain(const std::string& verb, const std::string& name) {
    RC_ASSERT(chains_.contains(name) == (verb != "add"));
    chains_[name].clear();
    if (verb == "delete") chains_.erase(name);
  }

  std::map<std::string, std::map<std::string, std::string>> sets_;
  std::map<std::string, Texts> chains_;
};

Texts some_of(Texts all) {
  std::erase_if(all, [](const std::string&) { return *rc::gen::inRange(0, 3) != 0; });
  return all;
}

NetworkEntry any_entry(const std::map<std::string, std::optional<std::string>>& owners) {
  const Texts spaces{"a", "b", "c"};
  const Texts services{"db", "web", "api"};
  const auto number = *rc::gen::inRange<std::uint32_t>(0, 9);
  const Ip ip = 0x0ad10000 + 2 * number;
  NetworkEntry entry{.space = spaces[number / 3],
                     .service = services[number % 3],
                     .address = ip,
                     .allowed = *rc::gen::inRange(0, 4) == 0 ? some_of(spaces) : Texts(),
                     .members = {{ip + 1, 1, true}}};
  entry.membership = {owners.at(entry.space), *rc::gen::element<std::string>("", "a", "p")};
  std::set<std::string> aliases;
  for (const std::string& name : some_of({"edge", "a_default", "p_default", "p_back"})) {
    entry.membership.networks.push_back({name, *rc::gen::arbitrary<bool>(),
                                         *rc::gen::arbitrary<bool>(),
                                         some_of({"DB", "www", "x.org"}), some_of(spaces)});
    aliases.insert(entry.membership.networks.back().aliases.begin(),
                   entry.membership.networks.back().aliases.end());
  }
  entry.aliases.assign(aliases.begin(), aliases.end());
  return entry;
}

// The names of `to` that hold for `from`, whoever else has them.
Texts names_in_shared_networks(const NetworkEntry& from, const NetworkEntry& to) {
  Texts names;
  for (const JoinedNetwork& one : shared_networks(from, to)) {
    names.push_back(to.service);
    names.insert(names.end(), one.aliases.begin(), one.aliases.end());
  }
  return names;
}

bool has_in_any_case(const Texts& all, const std::string& one) {
  return has(all, one) || (one == "db" && has(all, "DB")) || (one == "DB" && has(all, "db"));
}

bool obviously_has_name(const Entries& all, const NetworkEntry& from, const NetworkEntry& to,
                        const std::string& name) {
  if (to.space == from.space && name == to.service) return obviously_reaches(from, to);
  if (!has(names_in_shared_networks(from, to), name)) return false;
  if (to.space == from.space) return true;
  const bool is_trusted = to.membership.owner && to.membership.owner == from.membership.owner;
  if (!is_trusted && name == "x.org") return false;
  return std::ranges::none_of(all, [&](const auto& keyed) {
    const NetworkEntry& other = keyed.second;
    if (other.space == from.space)
      return has_in_any_case({other.service}, name) || has_in_any_case(other.aliases, name);
    return !is_trusted && other.membership.owner != to.membership.owner &&
           has_in_any_case(names_in_shared_networks(from, other), name);
  });
}

void check_names(const Entries& all, const NetworkEntry& from, const Texts& lines) {
  const auto leads = [&](const std::string& name, const NetworkEntry& to) {
    return std::ranges::any_of(lines, [&](const std::string& line) {
      return line.starts_with(ip_text(to.address) + " ") &&
             (line + " ").find(" " + name + " ") != std::string::npos;
    });
  };
  for (const auto& [key, to] : all) {
    RC_ASSERT(leads(to.service + "." + to.space, to) == obviously_reaches(from, to));
    for (const std::string name : {"db", "DB", "web", "api", "www", "x.org"})
      RC_ASSERT(leads(name, to) == obviously_has_name(all, from, to, name));
  }
}

RC_GTEST_PROP(RouterReach, RulesAndNamesFollowTheObviousRuleAfterEachUpdate, ()) {
  std::map<std::string, std::optional<std::string>> owners;
  for (const char* const space : {"a", "b", "c"}) {
    const int owner = *rc::gen::element(0, 1, 1, 1, 2, 2);
    owners[space] = owner == 0 ? std::nullopt : std::optional(std::to_string(owner));
  }
  RouterTable table;
  RouterTable::Change first;
  table.apply({.is_full_table = true, .receiver = {1, 5051}, .peers = {{{1, 5051}, {1}, 1}}},
              first);
  Kernel kernel;
  kernel.load(table.whole_script());
  Entries all;
  std::map<std::string, Texts> files;  // As the agent has written them.
  for (int step = 0; step < 6; ++step) {
    Entries chosen;
    for (int i = 0; i < 2; ++i) {
      const NetworkEntry entry = any_entry(owners);
      chosen[entry.key()] = entry;
    }
    services::NetworkUpdate update;
    for (const auto& [key, entry] : chosen) {
      const bool removes = *rc::gen::inRange(0, 4) == 0;
      removes ? update.removed.push_back(key) : update.entries.push_back(entry);
      removes ? void(all.erase(key)) : void(all[key] = entry);
    }
    RouterTable::Change change;
    table.apply(services::read_network_update(to_bytes(update)).value_or(services::NetworkUpdate()),
                change);
    kernel.load(change.script);
    for (const auto& [key, from] : all) {
      const Ip member = from.address + 1;
      const auto is_renamed = [&](const std::string& one) { return change.renamed.contains(one); };
      if (std::ranges::any_of(table.labels_of(member), is_renamed))
        files[key] = table.names_for(member);
      check_names(all, from, files[key]);
      RC_ASSERT(kernel.is_internal(member) == is_closed_in(from));
      for (const auto& [other, to] : all)
        RC_ASSERT(kernel.passes(member, to.address + 1) == obviously_reaches(from, to));
    }
  }
  Kernel fresh;
  fresh.load(table.whole_script());
  RC_ASSERT(fresh.chains() == kernel.chains());
}

TEST(RouterReach, NoServiceTakesANameThatTheContainerHasAlready) {
  EXPECT_EQ(with_other_names({"127.0.0.1 localhost", "10.0.0.9 db-0 db-0.shop", "::2 Printer"},
                             {"10.0.0.1 LocalHost localhost.blog", "10.0.0.2 db-0 db-0.shop",
                              "10.0.0.3 printer printer.shop"}),
            (Texts{"127.0.0.1 localhost", "10.0.0.9 db-0 db-0.shop", "::2 Printer",
                   "10.0.0.1 localhost.blog", "10.0.0.3 printer.shop"}));
}

TEST(VisibleNames, ANameThatNeedsConsentHidesNoHostUntilTheReaderCallsItsNamespace) {
  const NetworkEntry pay{.space = "internal",
                         .service = "pay",
                         .address = 1,
                         .allowed = {"blog"},
                         .membership = {.pending_consent = {"blog/pay"}}};
  NetworkEntry reader{.space = "blog", .service = "job"};
  const std::vector<const NetworkEntry*> all{&pay};
  EXPECT_EQ(visible_names(reader, all), Texts());
  reader.membership.accepted_namespaces = {"internal"};
  EXPECT_EQ(visible_names(reader, all), Texts{"0.0.0.1 pay.internal"});
}

}  // namespace
}  // namespace meseta::private_network::reach_test
