// CdiCards are the GPU cards that a machine's Container Device Interface (CDI) files describe.
//
// A CDI file lists more devices than there are cards. The device nodes show which devices are
// cards:
//
//     0, GPU-5f3a...     have the same nodes, so they are two names for one card
//     all                has the nodes of several cards, so it is not a card
//     1:0, 1:1           are parts of a card (MIG): each counts as a card, and `1` then does not
//
// A folder that is listed earlier may contain an outdated file. Its devices count only if all their
// nodes exist, and no card from a later folder has any of these nodes.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "backends/linux/containers/devices/device_plan.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct CdiSearch {
  // The folders with CDI files. A later folder overrides devices of the same name.
  std::vector<std::string> folders;
  // The CDI kind to search for. If empty, any kind of the form `VENDOR/gpu` matches, and the files
  // must have only one such kind.
  std::string kind;
};

struct CdiCard {
  std::vector<std::string> names;  // The card's device names in the CDI file, the shortest first.
  std::string file;
  DeviceEdits edits;
  DeviceEdits common;  // The container edits that the card's CDI file defines for all its devices.
  std::set<DeviceNumber> nodes;  // The numbers of the device nodes in `edits`.

  // Returns true if `name` is a name of this card, or of the physical card that it is a part of.
  // `0` and `gpu0` count as the same name.
  [[nodiscard]] bool has_name(const std::string& name) const;
  // Returns true if a card that was recorded earlier with the nodes `earlier` is this card. One set
  // of nodes may be a subset of the other, because newer tools list more nodes.
  [[nodiscard]] bool matches_nodes(const std::set<DeviceNumber>& earlier) const;
};

struct CdiCards {
  std::string kind;
  std::vector<CdiCard> cards;    // The usable cards, sorted by name.
  std::set<DeviceNumber> nodes;  // The device nodes of all devices in the CDI files.
  // The cards that cannot be used, because a device node is missing or has a different number than
  // the CDI file says.
  std::vector<CdiCard> unusable;
  // The reason why the first of `unusable` cannot be used, or why no card was found. Empty if there
  // is no problem.
  std::string problem;
};

[[nodiscard]] Result<CdiCards> find_cdi_cards(const CdiSearch& search);

}  // namespace meseta
