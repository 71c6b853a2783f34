#include "backends/sim/faults/leadership_faults.hpp"

#include <algorithm>

#include "backends/sim/checkers/checkers.hpp"
#include "backends/sim/sim_cast.hpp"
#include "backends/sim/sim_store.hpp"
#include "engine/base/probe.hpp"
#include "engine/registry/registry.hpp"

namespace meseta {

void LeadershipFaults::begin(const Fault& fault, Time) {
  if (fault.kind == Trouble::CompactRegistry) compacted_ = store_.registry().size();
  change_links(fault, &Links::cut);
}

void LeadershipFaults::heal(const Fault& fault, Time) { change_links(fault, &Links::mend); }

void LeadershipFaults::change_links(const Fault& fault, void (Links::*change)(Place, Place)) {
  const bool deaf = fault.kind == Trouble::CutFromAgents || fault.kind == Trouble::DeafToAgents;
  const bool mute = fault.kind == Trouble::CutFromAgents || fault.kind == Trouble::MuteToAgents;
  for (const std::uint32_t victim : fault.victims) {
    const Place master = control_.seat(Boot::Role::Master, victim).place;
    for (std::uint32_t i = 0; i < cast_.count(Boot::Role::Agent); ++i) {
      const Place agent = control_.seat(Boot::Role::Agent, i).place;
      if (deaf) (links_.*change)(agent, master);
      if (mute) (links_.*change)(master, agent);
    }
  }
  if (fault.kind == Trouble::StoreDown) {
    for (const Boot::Role role : {Boot::Role::Master, Boot::Role::Agent, Boot::Role::Scheduler}) {
      for (std::uint32_t i = 0; i < cast_.count(role); ++i) {
        (links_.*change)(control_.seat(role, i).place, kQuorum);
      }
    }
  }
  network_.review();
}

std::vector<Record> LeadershipFaults::load_registry(Epoch epoch) {
  std::vector<Record> written = store_.registry();
  // The registry can have shrunk, if a backup was restored.
  compacted_ = std::min(compacted_, written.size());
  if (compacted_ == 0) return written;
  PROBE("store: a leader loads a compacted registry");
  checkers_.compacted(epoch, written);
  const auto later = written.begin() + static_cast<std::ptrdiff_t>(compacted_);
  std::vector<Record> loaded = compacted_registry({written.begin(), later}, {});
  loaded.insert(loaded.end(), later, written.end());
  return loaded;
}

}  // namespace meseta
