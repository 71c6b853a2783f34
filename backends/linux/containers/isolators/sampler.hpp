// Sampler is a thread that measures containers at an interval, and keeps a State for each of them.
#pragma once

#include <pthread.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <csignal>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "engine/base/time.hpp"

namespace meseta {

template <class State>
class Sampler {
 public:
  // The thread calls `round` once in each interval. A round that is late delays the next ones.
  Sampler(Duration interval, std::function<void(Sampler&)> round)
      : thread_([this, interval, round = std::move(round)] { run(interval, round); }) {}
  Sampler(const Sampler&) = delete;
  Sampler& operator=(const Sampler&) = delete;
  ~Sampler() {
    {
      const std::lock_guard lock(mutex_);
      stopping_ = true;
    }
    stop_.notify_all();
    thread_.join();
  }

  // The key has a state for as long as any caller holds the result.
  [[nodiscard]] std::shared_ptr<const void> add(const std::string& key, State first) {
    const std::lock_guard lock(mutex_);
    std::erase_if(states_, [](const auto& each) { return each.second.expired(); });
    std::shared_ptr<State> state = states_[key].lock();
    if (!state) states_[key] = state = std::make_shared<State>(std::move(first));
    return state;
  }

  // Calls `use(key, state)` for each key. Other threads wait meanwhile.
  template <class Use>
  void for_each(const Use& use) {
    const std::lock_guard lock(mutex_);
    for (const auto& [key, held] : states_) {
      if (const auto state = held.lock()) use(key, *state);
    }
  }

  // Returns a copy of the state, or nothing if the key has none.
  [[nodiscard]] std::optional<State> find(const std::string& key) {
    const std::lock_guard lock(mutex_);
    const auto found = states_.find(key);
    const auto state = found == states_.end() ? nullptr : found->second.lock();
    return state ? std::optional(*state) : std::nullopt;
  }

  // Waits within a round. Returns false at once if the sampler is being destroyed.
  [[nodiscard]] bool pause(Duration span) {
    std::unique_lock lock(mutex_);
    return !stop_.wait_for(lock, std::chrono::nanoseconds(span.ns), [this] { return stopping_; });
  }

  // Returns the time of a clock that never jumps.
  [[nodiscard]] static Time now() {
    return {std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count()};
  }

 private:
  void run(Duration interval, const std::function<void(Sampler&)>& round) {
    // A command can block signals later in order to wait for them, so this thread must take none.
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, nullptr);
    for (Time next = now(); pause(next - now()); next = std::max(next + interval, now())) {
      round(*this);
    }
  }

  std::mutex mutex_;
  std::condition_variable stop_;
  bool stopping_ = false;
  std::map<std::string, std::weak_ptr<State>> states_;
  std::thread thread_;  // It is the last member, because it uses the others from its start.
};

}  // namespace meseta
