// CardNumbers say which device nodes each card number of an agent stands for.
//
// Tasks and reservations hold numbers, so a card keeps its number when the CDI files change. The
// file has a line for each node of each card: `1 c 195:1`.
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

  // Without a file there are none.
  [[nodiscard]] static Result<CardNumbers> read(const std::string& path);
  [[nodiscard]] Result<void> write(const std::string& path) const;

  // Returns the numbers of these cards. New ones get the lowest that are free. Those of missing
  // cards become free unless they may be `in_use`.
  [[nodiscard]] std::set<std::uint32_t> assign(const std::vector<CdiCard>& cards, bool in_use);
  [[nodiscard]] const Nodes& nodes() const { return nodes_; }

 private:
  Nodes nodes_;
};

}  // namespace meseta
