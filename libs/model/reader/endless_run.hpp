// The refusal of a scenario whose run would never end. A caller that needs only a moment of the run
// recognises it, and reads the scenario again with a duration.
#pragma once

namespace meseta {

// It follows the name of the framework, and the cause.
inline constexpr const char* kRunNeverEnds =
    ", so the run never ends; expected a duration in the scenario";

}  // namespace meseta
