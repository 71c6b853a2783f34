// These functions write the metrics of preemption: preempted tasks, capacity that is held for
// waiting tasks, and loans of unused guarantees. They write nothing unless the master runs with
// --preemption.
#pragma once

#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "engine/master/view.hpp"

namespace meseta {

void write_preemption_metrics(const Master& master, MetricWriter& out);
void write_loan_metrics(const Master& leader, const View& view, MetricWriter& out);

}  // namespace meseta
