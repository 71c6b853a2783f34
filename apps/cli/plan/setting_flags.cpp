#include "cli/flags/flags.hpp"
#include "planning/questions/setting.hpp"

namespace meseta::planning {

std::vector<cli::Flag> Setting::flags() {
  return {
      {.name = "class",
       .value = "NAME",
       .help = "Agent class to size. With the wildcards * and ?, all matching classes get the same "
               "number of agents.",
       .standard = "the only class"},
      {.name = "setting",
       .value = "PATH",
       .help = "Setting to find a value for, with a path as for --set. In PATH=TEXT, the value "
               "replaces {} in the text.",
       .standard = "none"},
      {.name = "min",
       .value = "VALUE",
       .help = "Lowest value to try: a number, a duration or a percentage.",
       .standard = "0 for --class if other agents remain, else one step"},
      {.name = "max",
       .value = "VALUE",
       .help = "Highest value to try. Required for settings other than numbers of agents.",
       .standard = "ten times the class size or --min, at least 100"},
      {.name = "step",
       .value = "VALUE",
       .help = "Increment between the values to try.",
       .standard = "1, or one unit in the last decimal place of the bounds; for durations, a "
                   "suitable unit"},
      {.name = "largest",
       .help = "Find the largest value instead of the smallest, for example the highest load."}};
}

Result<Setting> Setting::read(const Question& question, const cli::Flags& flags) {
  return read(question, Options{.of_class = flags.get("class"),
                                .path = flags.get("setting"),
                                .min = flags.get("min"),
                                .max = flags.get("max"),
                                .step = flags.get("step"),
                                .largest = flags.has("largest"),
                                .goals = flags.all("goal")});
}

}  // namespace meseta::planning
