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
  // Starts a thread that calls `round` once per `interval`. A call that runs late delays the
  // following calls.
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

  // Starts sampling `key`, with the initial state `first` unless the key already has a state. The
  // key is removed when no caller holds the returned handle any more.
  [[nodiscard]] std::shared_ptr<const void> add(const std::string& key, State first) {
    const std::lock_guard lock(mutex_);
    std::erase_if(states_, [](const auto& each) { return each.second.expired(); });
    std::shared_ptr<State> state = states_[key].lock();
    if (!state) states_[key] = state = std::make_shared<State>(std::move(first));
    return state;
  }

  // Calls `use(key, state)` for each key. The sampler's lock is held meanwhile, so other threads
  // wait.
  template <class Use>
  void for_each(const Use& use) {
    const std::lock_guard lock(mutex_);
    for (const auto& [key, held] : states_) {
      if (const auto state = held.lock()) use(key, *state);
    }
  }

  // Returns a copy of the state of `key`, or nothing if the key is not being sampled.
  [[nodiscard]] std::optional<State> find(const std::string& key) {
    const std::lock_guard lock(mutex_);
    const auto found = states_.find(key);
    const auto state = found == states_.end() ? nullptr : found->second.lock();
    return state ? std::optional(*state) : std::nullopt;
  }

  // Sleeps for `span`, and may be called from the `round` function. Returns false immediately if
  // the sampler is being destroyed.
  [[nodiscard]] bool pause(Duration span) {
    std::unique_lock lock(mutex_);
    return !stop_.wait_for(lock, std::chrono::nanoseconds(span.ns), [this] { return stopping_; });
  }

  // Returns the current time of a monotonic clock.
  [[nodiscard]] static Time now() {
    return {std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count()};
  }

 private:
  void run(Duration interval, const std::function<void(Sampler&)>& round) {
    // Block all signals in this thread. The main program may later block signals in order to wait
    // for them, and this thread must not receive them instead.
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
  // This must be the last member, because the thread uses the other members as soon as it starts.
  std::thread thread_;
};

}  // namespace meseta
