#include "backends/linux/daemon/pages/metrics_page.hpp"

#include <functional>
#include <memory>
#include <utility>
#include <vector>

#include "backends/linux/daemon/metrics/framework_metrics.hpp"
#include "backends/linux/daemon/metrics/preemption_metrics.hpp"
#include "backends/linux/daemon/pages/steps.hpp"

namespace meseta {

namespace {

class MetricsPageWriter {
 public:
  MetricsPageWriter(const MasterMetrics& metrics, const MasterHistory& history, MetricFormat format,
                    const Subject& reader)
      : master_(metrics.master),
        counters_(metrics.counters.frameworks()),
        history_(history),
        statuses_(metrics.statuses),
        measurements_(metrics.measurements),
        out_(format) {
    metrics.write(out_);
    write_preemption_metrics(master_, out_);
    out_.flush(text_);
    if (master_.leading()) add_frameworks(view_.emplace(master_, reader));
    add_services();
    steps_.once([this] { out_.finish(text_); });
  }

  HttpPart write(const Clock& clock, std::string& text) {
    return steps_.write_part(clock, text_, text);
  }

 private:
  void add_frameworks(const View& view) {
    for (const Slot slot : master_.frameworks().ordered())
      frameworks_.push_back(master_.frameworks()[slot].id);
    for (const FrameworkMetrics::Part part : FrameworkMetrics::kParts) {
      for_each_framework([this, part, &view](const FrameworkRecord& framework) {
        if (!view.sees(framework)) return;
        std::invoke(
            part, FrameworkMetrics(master_, framework, counters_.of(framework.id),
                                   history_.removed().of(framework.id).in_state_unreachable, out_));
        out_.flush(text_);
      });
    }
    if (out_.format() == MetricFormat::Snapshot) add_completed_frameworks(view);
    for_each_framework(
        [this](const FrameworkRecord& framework) { roles_.add(*master_.allocator(), framework); });
    steps_.once([this, &view] {
      if (!master_.leading()) return;
      roles_.write(*master_.allocator(), view, out_);
      write_loan_metrics(master_, view, out_);
    });
  }

  void add_completed_frameworks(const View& view) {
    const auto& all = history_.completed_frameworks();
    std::vector<FrameworkRecord> left;
    for (std::uint64_t n = all.added() - all.size(); n < all.added(); ++n) {
      const FrameworkRecord& ended = all.nth(n)->framework;
      // A framework enters the history as soon as its removal begins. Skip it while it is still
      // among the current frameworks.
      if (master_.frameworks().find(ended.id) != kNoSlot) continue;
      left.push_back({.id = ended.id, .info = ended.info});
    }
    steps_.add([this, &view, left = std::move(left)]() mutable {
      if (left.empty() || !master_.leading()) return false;
      if (view.sees(left.back())) {
        const FrameworkMetrics metrics(master_, left.back(), counters_.of(left.back().id), 0, out_);
        for (const FrameworkMetrics::Part part : FrameworkMetrics::kParts)
          std::invoke(part, metrics);
        out_.flush(text_);
      }
      left.pop_back();
      return true;
    });
  }

  void add_services() {
    steps_.once([this] { out_.flush(text_); });
    for (std::size_t metric = 0; metric < kServiceMetrics; ++metric) {
      for (const auto& space : statuses_) {
        steps_.add([this, metric, &space, next = space.second.begin()]() mutable {
          if (next == space.second.end()) return false;
          write_service_metric(metric, space.first.first, **next++, measurements_, out_);
          out_.flush(text_);
          return true;
        });
      }
    }
  }

  // Adds steps that call `visit` for each framework in `frameworks_`, one per step. A framework
  // that has been removed in the meantime is skipped.
  void for_each_framework(std::function<void(const FrameworkRecord&)> visit) {
    steps_.add([this, visit = std::move(visit), next = frameworks_.begin()]() mutable {
      if (next == frameworks_.end() || !master_.leading()) return false;
      const Slot slot = master_.frameworks().find(*next++);
      if (slot != kNoSlot && master_.frameworks()[slot].info) visit(master_.frameworks()[slot]);
      return true;
    });
  }

  const Master& master_;
  const FrameworkCounters& counters_;
  const MasterHistory& history_;
  ServiceSource::Statuses statuses_;
  ServiceSource::Measurements measurements_;
  MetricWriter out_;
  // Decides what the reader may see, using the ACLs from the time of the request.
  std::optional<View> view_;
  std::vector<FrameworkId> frameworks_;
  RoleMetrics roles_;
  Steps steps_;
  std::string text_;
};

}  // namespace

std::optional<MetricFormat> metric_format_of(std::string_view path) {
  if (path == "/metrics/snapshot") return MetricFormat::Snapshot;
  if (path == "/metrics") return MetricFormat::Prometheus;
  return std::nullopt;
}

HttpResponse metrics_page(const MasterMetrics& metrics, const MasterHistory& history,
                          MetricFormat format, const Subject& reader, const Clock& clock) {
  const auto writer = std::make_shared<MetricsPageWriter>(metrics, history, format, reader);
  return {.headers = {{"Content-Type", media_type_of(format)}},
          .next_part = [writer, &clock](std::string& text) { return writer->write(clock, text); }};
}

}  // namespace meseta
