#include "backends/linux/containers/devices/card_numbers.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "backends/linux/containers/devices/device_rules.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

Result<CardNumbers> CardNumbers::read(const std::string& path) {
  CardNumbers numbers;
  std::istringstream lines(read_file(path).value_or(""));
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::uint32_t card = 0;
    char type = 0;
    char colon = 0;
    DeviceNumber node;
    words >> card >> type >> node.major >> colon >> node.minor;
    node.block = type == 'b';
    if (line != std::to_string(card) + " " + to_string(node)) {
      return refuse(
          path + " is damaged; end the agent's tasks with --recover=cleanup, then remove the file");
    }
    numbers.nodes_[card].insert(node);
  }
  return numbers;
}

Result<void> CardNumbers::write(const std::string& path) const {
  std::string text;
  for (const auto& [card, nodes] : nodes_) {
    for (const DeviceNumber& node : nodes)
      text += std::to_string(card) + " " + to_string(node) + "\n";
  }
  // Skip an unnecessary write, so that the agent can also start on a full disk.
  if (read_file(path) == text) return {};
  return write_durably(path, text);
}

std::set<std::uint32_t> CardNumbers::assign(const std::vector<CdiCard>& cards, bool in_use) {
  Nodes missing = std::exchange(nodes_, {});
  std::vector<const CdiCard*> fresh;
  std::set<std::uint32_t> numbers;
  for (const CdiCard& card : cards) {
    const auto known = std::find_if(missing.begin(), missing.end(), [&](const auto& earlier) {
      return card.matches_nodes(earlier.second);
    });
    if (known == missing.end()) {
      fresh.push_back(&card);
      continue;
    }
    nodes_[known->first] = card.nodes;
    numbers.insert(known->first);
    missing.erase(known);
  }
  if (in_use) nodes_.merge(missing);
  std::uint32_t next = 0;
  for (const CdiCard* const card : fresh) {
    while (nodes_.contains(next)) ++next;
    nodes_[next] = card->nodes;
    numbers.insert(next);
  }
  return numbers;
}

}  // namespace meseta
