#include "backends/linux/containers/private_network/forward_chain.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>

#include "text/page_values.hpp"

namespace meseta::private_network::forward_chain_test {
namespace {

using Texts = std::vector<std::string>;

constexpr const char* kLink = "meseta0000000a";
constexpr const char* kOtherChains =
    "-A ufw-reject -m limit --limit 3/min -j LOG\n-A ufw-reject -j REJECT\n"
    "-A mixed -s 10.0.0.1/32 -j ACCEPT\n-A mixed -j DROP\n-A DOCKER-USER -j RETURN\n";

// Follows the changes as iptables would, until there are none.
Texts settled(Texts rules) {
  for (int step = 0; step < 20; ++step) {
    std::string listing = "-P FORWARD DROP\n";
    for (const std::string& rule : rules) listing += "-A FORWARD " + rule + "\n";
    const Texts words = next_forward_change(listing + kOtherChains, kLink);
    if (words.empty()) return rules;
    const std::string rule = join_texts(Texts(words.end() - 4, words.end()), " ");
    if (words[0] == "-A") rules.push_back(rule);
    if (words[0] == "-I") rules.insert(rules.begin() + std::stoi(words[2]) - 1, rule);
    if (words[0] == "-D") rules.erase(std::ranges::find(rules, rule));
  }
  return {"the changes do not end"};
}

RC_GTEST_PROP(ForwardChain, OurRulesComeAfterAllOthersButBeforeOneThatRefusesEverything, ()) {
  const Texts own{"-i meseta0000000a -j ACCEPT", "-o meseta0000000a -j ACCEPT"};
  const Texts refusing{"-j DROP", "-j REJECT --reject-with icmp-host-prohibited", "-j ufw-reject",
                       R"(-m comment --comment "the \"end\" -i x" -j DROP)"};
  const Texts partial{"-i meseta+ -d 10.0.0.5/32 -j DROP", "-i meseta0000000a -j DROP", "-j mixed",
                      "-j DOCKER-USER", "-j LOG"};
  const auto any = rc::gen::oneOf(rc::gen::elementOf(own), rc::gen::elementOf(refusing),
                                  rc::gen::elementOf(partial), rc::gen::elementOf(partial));
  const auto before = *rc::gen::resize(8, rc::gen::container<Texts>(any));
  const Texts after = settled(before);
  const auto is_among = [](const Texts& all) {
    return [&all](const std::string& rule) { return std::ranges::count(all, rule) > 0; };
  };
  const auto end = std::ranges::find_if(after, is_among(refusing));
  for (const std::string& rule : own) {
    const auto place = std::ranges::find(after, rule);
    RC_ASSERT(place < end);
    RC_ASSERT(std::none_of(place, end, is_among(partial)));
  }
  const auto of_others = [&](Texts rules) {
    std::erase_if(rules, is_among(own));
    return rules;
  };
  RC_ASSERT(of_others(after) == of_others(before));
}

TEST(ForwardChainTest, TwoAgentsDoNotMoveEachOthersRules) {
  const Texts both{"-i meseta0000000a -j ACCEPT", "-o meseta0000000a -j ACCEPT",
                   "-i meseta0000000b -j ACCEPT", "-o meseta0000000b -j ACCEPT"};
  EXPECT_EQ(settled(both), both);
}

}  // namespace
}  // namespace meseta::private_network::forward_chain_test
