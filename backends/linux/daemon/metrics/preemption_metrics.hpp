// The metrics of preemption are the victims, holds and loans of a master with --preemption.
#pragma once

#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "engine/master/view.hpp"

namespace meseta {

void write_preemption_metrics(const Master& master, MetricWriter& out);
void write_loan_metrics(const Master& leader, const View& view, MetricWriter& out);

}  // namespace meseta
