// measures() is the list of all numbers of a summary by their paths, such as `tasks.lost`.
#pragma once

#include <string>
#include <vector>

#include "model/results/summary.hpp"

namespace meseta {

struct NamedMeasure {
  std::string path;
  Measure measure;
};

std::vector<NamedMeasure> measures(const Summary& summary);
std::vector<NamedMeasure> measures(const FrameworkSummary& framework);

}  // namespace meseta
