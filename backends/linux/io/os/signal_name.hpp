// signal_named() parses a signal name as kill(1) and container images write it, such as `SIGQUIT`,
// `quit`, `3` or `SIGRTMIN+3`.
//
// This code is part of meseta-init, so it may use only the standard library.
#pragma once

#include <optional>
#include <string>

namespace meseta {

[[nodiscard]] std::optional<int> signal_named(std::string name);

}  // namespace meseta
