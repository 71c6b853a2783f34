#include "backends/linux/daemon/metrics/metric_writer.hpp"

#include <algorithm>
#include <array>
#include <boost/locale/utf.hpp>
#include <cmath>
#include <utility>

#include "backends/linux/io/os/percent.hpp"
#include "model/results/measure.hpp"

namespace meseta {

namespace {

constexpr std::string_view kMetricPrefix = "meseta_";

struct TimingRank {
  const char* key;
  std::uint32_t of_10000;
};
constexpr std::array<TimingRank, 10> kTimingRanks{{{"min", 0},
                                                   {"p25", 2'500},
                                                   {"p50", 5'000},
                                                   {"p75", 7'500},
                                                   {"p90", 9'000},
                                                   {"p95", 9'500},
                                                   {"p99", 9'900},
                                                   {"p999", 9'990},
                                                   {"p9999", 9'999},
                                                   {"max", 10'000}}};

// Calls `visit(prefix, name, value)` for each label in `key`, where `prefix` is the text between
// the previous label and this one. Returns the text after the last label.
template <class Visit>
std::string_view for_each_metric_label(std::string_view key, MetricLabels values, Visit visit) {
  for (const std::string_view value : values) {
    const std::size_t begin = key.find('{');
    const std::size_t end = key.find('}');
    visit(key.substr(0, begin), key.substr(begin + 1, end - begin - 1), value);
    key.remove_prefix(end + 1);
  }
  return key;
}

// Returns true if `text` can be written as a Prometheus label value. The format has no escape for
// control characters other than a newline, and Prometheus rejects the whole page if a single byte
// is not valid UTF-8.
bool fits_in_label(std::string_view text) {
  namespace utf = boost::locale::utf;
  for (const auto* next = text.begin(); next != text.end();) {
    const utf::code_point code = utf::utf_traits<char>::decode(next, text.end());
    if (code == utf::illegal || code == utf::incomplete) return false;
    if ((code < ' ' && code != '\n') || (0x7f <= code && code < 0xa0)) return false;
  }
  return true;
}

void append_label_value(std::string_view value, std::string& text) {
  if (!fits_in_label(value)) {
    text += percent_encoded(value);
    return;
  }
  for (const char c : value) {
    if (c == '\\' || c == '"' || c == '\n') text += '\\';
    text += c == '\n' ? 'n' : c;
  }
}

std::string metric_quotient(std::int64_t part, std::int64_t whole) {
  if (whole == 0) return "0";
  return decimal(std::llround(1e6 * static_cast<double>(part) / static_cast<double>(whole)), 6);
}

}  // namespace

std::string media_type_of(MetricFormat format) {
  return format == MetricFormat::Snapshot ? "application/json"
                                          : "text/plain; version=0.0.4; charset=utf-8";
}

std::string filled_key(std::string_view key, MetricLabels labels) {
  std::string filled;
  const std::string_view rest = for_each_metric_label(
      key, labels, [&](auto before, auto, auto value) { filled.append(before).append(value); });
  return filled.append(rest);
}

MetricWriter::MetricWriter(MetricFormat format) : format_(format) {
  if (format == MetricFormat::Snapshot) json_.open_object();
}

void MetricWriter::add(const Metric& metric, MetricLabels labels, std::uint64_t value) {
  add_number(metric, labels, std::to_string(value));
}

void MetricWriter::add(const Metric& metric, MetricLabels labels, Quantity value) {
  add_number(metric, labels, decimal(value.milli, 3));
}

void MetricWriter::add_ratio(const Metric& metric, MetricLabels labels, Quantity part,
                             Quantity whole) {
  add_number(metric, labels, metric_quotient(part.milli, whole.milli));
}

void MetricWriter::add(const Metric& metric, MetricLabels labels, Duration value, Duration unit) {
  if (format_ == MetricFormat::Prometheus) unit = seconds(1);
  add_number(metric, labels, metric_quotient(value.ns, unit.ns));
}

void MetricWriter::add(const Metric& metric, const Timings& timings) {
  std::vector<Duration> sorted = timings.latest();
  const Duration newest = sorted.empty() ? Duration{} : sorted.back();
  std::sort(sorted.begin(), sorted.end());
  const auto at = [&](const TimingRank& rank) {
    return sorted.empty()
               ? Duration{}
               : sorted[std::min(sorted.size() * rank.of_10000 / 10'000, sorted.size() - 1)];
  };
  if (format_ == MetricFormat::Snapshot) {
    const std::string key = std::string(metric.key) + "/{statistic}";
    add(metric, {}, newest, milliseconds(1));
    add({.key = key}, {"count"}, sorted.size());
    for (const TimingRank& rank : kTimingRanks)
      add({.key = key}, {rank.key}, at(rank), milliseconds(1));
    return;
  }
  std::string& text = samples_of(metric, "summary");
  const std::string name = std::string(kMetricPrefix).append(metric.name);
  for (const TimingRank& rank : kTimingRanks) {
    text += name + "{quantile=\"" + decimal(rank.of_10000, 4) + "\"} " +
            (sorted.empty() ? "NaN" : decimal(at(rank).ns, 9)) + "\n";
  }
  text += name + "_sum " + decimal(timings.sum().ns, 9) + "\n";
  text += name + "_count " + std::to_string(timings.count()) + "\n";
}

void MetricWriter::add_number(const Metric& metric, MetricLabels labels,
                              const std::string& number) {
  if (format_ == MetricFormat::Snapshot)
    return json_.key(filled_key(metric.key, labels)).raw(number);
  if (metric.name.empty()) return;
  std::string& text = samples_of(metric, metric.name.ends_with("_total") ? "counter" : "gauge");
  text.append(kMetricPrefix).append(metric.name);
  char separator = '{';
  for_each_metric_label(metric.key, labels, [&](auto, auto name, auto value) {
    text.append(1, std::exchange(separator, ',')).append(name).append("=\"");
    append_label_value(value, text);
    text += '"';
  });
  text.append(labels.size() == 0 ? " " : "} ").append(number).append("\n");
}

std::string& MetricWriter::samples_of(const Metric& metric, std::string_view type) {
  if (const auto known = families_.find(metric.name); known != families_.end()) {
    return known->second.samples;
  }
  Family& family = families_[std::string(metric.name)];
  family.head =
      filled_key("# HELP {}{} {}\n# TYPE {}{} {}\n",
                 {kMetricPrefix, metric.name, metric.help, kMetricPrefix, metric.name, type});
  return family.samples;
}

void MetricWriter::flush(std::string& text) {
  text += snapshot_;
  snapshot_.clear();
  for (const auto& [name, family] : families_) {
    if (std::exchange(flushed_, name) != name) text += family.head;
    text += family.samples;
  }
  families_.clear();
}

void MetricWriter::finish(std::string& text) {
  if (format_ == MetricFormat::Snapshot) json_.close();
  flush(text);
}

}  // namespace meseta
