// CdiCards are the cards that the CDI files of a computer describe.
//
// A file has more devices than there are cards. Their device nodes tell them apart:
//
//     0, GPU-5f3a...     the same nodes: two names of one card
//     all                the nodes of several cards: no card
//     1:0, 1:1           parts of a card (MIG): a card each, and then `1` is none
//
// An earlier folder may have an outdated file. Its devices count only if all their nodes exist, and
// no card of a later folder has one of them.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "backends/linux/containers/devices/device_plan.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct CdiSearch {
  std::vector<std::string> folders;  // A later one overrides devices of the same name.
  std::string kind;                  // Empty: `VENDOR/gpu`, of which there must be one only.
};

struct CdiCard {
  std::vector<std::string> names;  // The shortest first.
  std::string file;
  DeviceEdits edits;
  DeviceEdits common;            // Of its file.
  std::set<DeviceNumber> nodes;  // Of `edits`.

  // Also by the name of the card that it is a part of. `0` and `gpu0` are the same name.
  [[nodiscard]] bool answers_to(const std::string& name) const;
  // Whether an earlier description with these nodes meant this card. Tools add nodes over time.
  [[nodiscard]] bool was(const std::set<DeviceNumber>& earlier) const;
};

struct CdiCards {
  std::string kind;
  std::vector<CdiCard> cards;     // By name.
  std::set<DeviceNumber> nodes;   // Of all devices in the files.
  std::vector<CdiCard> unusable;  // A node is missing, or has another number than the file says.
  std::string problem;  // That of the first of those, or why there is no card. Empty: none.
};

[[nodiscard]] Result<CdiCards> find_cdi_cards(const CdiSearch& search);

}  // namespace meseta
