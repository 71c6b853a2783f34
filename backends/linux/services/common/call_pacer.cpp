#include "backends/linux/services/common/call_pacer.hpp"

#include <algorithm>
#include <utility>

#include "api/error_texts.hpp"

namespace meseta {

namespace {

constexpr Duration kCallPauseMin = milliseconds(20);
constexpr Duration kCallPauseMax = seconds(10);

}  // namespace

void CallPacer::add(std::string call) { waiting_.push_back(std::move(call)); }

void CallPacer::add_once(std::string call) {
  if (once_.insert(call).second) add(std::move(call));
}

std::vector<std::string> CallPacer::take(const std::string& mark) {
  std::vector<std::string> calls;
  for (; !waiting_.empty() && sent_ < batch_; waiting_.pop_front()) {
    once_.erase(waiting_.front());
    calls.push_back(std::move(waiting_.front()));
    if (++sent_ == batch_) calls.push_back(mark);
  }
  return calls;
}

void CallPacer::clear() {
  waiting_.clear();
  once_.clear();
  sent_ = 0;
}

void CallPacer::on_error(std::string_view error) {
  const auto capacity = api::exceeded_call_capacity(error);
  if (!capacity) return;
  const std::size_t half = *capacity / 2;
  // Use only half of the queue's capacity, because other frameworks can share the same queue.
  batch_ = half == 0 ? kBatchMax : std::min(half, kBatchMax);
  pause_ = half == 0 ? std::clamp(pause_ * 2, kCallPauseMin, kCallPauseMax) : Duration{};
}

}  // namespace meseta
