// A signal name is a signal as kill(1) and images have it: `SIGQUIT`, `quit`, `3` or `SIGRTMIN+3`.
//
// Part of meseta-init: standard library only.
#pragma once

#include <optional>
#include <string>

namespace meseta {

[[nodiscard]] std::optional<int> signal_named(std::string name);

}  // namespace meseta
