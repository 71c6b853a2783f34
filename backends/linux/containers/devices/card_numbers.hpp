// CardNumbers maps each GPU card number of an agent to the card's device nodes.
//
// Tasks and reservations refer to cards by number, so a card must keep its number when the CDI
// files change. The mapping is stored in a file with one line for each node of each card, such as
// `1 c 195:1`.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/containers/devices/cdi_cards.hpp"

namespace meseta {

class CardNumbers {
 public:
  using Nodes = std::map<std::uint32_t, std::set<DeviceNumber>>;

  // Reads the mapping from the file at `path`. If the file is missing, the mapping is empty.
  [[nodiscard]] static Result<CardNumbers> read(const std::string& path);
  [[nodiscard]] Result<void> write(const std::string& path) const;

  // Assigns a number to each of `cards`, and returns these numbers. A known card keeps its number,
  // and a new card gets the lowest free number. The numbers of cards that have disappeared become
  // free, unless `in_use` says that containers may still use them.
  [[nodiscard]] std::set<std::uint32_t> assign(const std::vector<CdiCard>& cards, bool in_use);
  [[nodiscard]] const Nodes& nodes() const { return nodes_; }

 private:
  Nodes nodes_;
};

}  // namespace meseta
