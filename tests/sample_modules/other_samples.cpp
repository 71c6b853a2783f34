// A module whose name is in samples.cpp, too.
#include "modules/module.hpp"

MESETA_MODULE(sample, meseta::AllocationPolicy, nullptr, .author = "Tests",
              .description = "A twin.");
