#include "engine/base/probe.hpp"

namespace meseta {

// The linker defines these symbols at the start and the end of the section `meseta_probes`. Both
// addresses are null in a program without probes.
[[gnu::weak]] extern Probe first_probe[] __asm__("__start_meseta_probes");
[[gnu::weak]] extern Probe probes_end[] __asm__("__stop_meseta_probes");

std::span<Probe> probes() { return {first_probe, probes_end}; }

void reset_probes() {
  for (Probe& probe : probes()) probe.hit = false;
}

}  // namespace meseta
