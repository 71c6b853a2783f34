// add() adds the counters of one master to the sum over several masters. Only the counters that are
// listed in master_totals.cpp are added.
#pragma once

#include "engine/master/stats.hpp"

namespace meseta {

void add(MasterStats& sum, const MasterStats& more);

}  // namespace meseta
