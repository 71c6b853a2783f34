#include "backends/linux/io/net/connection_pool.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

ConnectionPool::ConnectionPool(std::size_t connections_max, std::function<void()> closed)
    : connections_max_(connections_max),
      spare_(std::min(connections_max, std::clamp<std::size_t>(connections_max / 8, 4, 256))),
      closed_(std::move(closed)) {}

std::shared_ptr<void> ConnectionPool::count(const std::shared_ptr<ConnectionPool>& pool) {
  ++pool->connections_;
  return {nullptr, [pool](void*) { --pool->connections_; }};
}

std::shared_ptr<void> ConnectionPool::count_long_lived(
    const std::shared_ptr<ConnectionPool>& pool) {
  ++pool->long_lived_;
  return {nullptr, [pool](void*) { --pool->long_lived_; }};
}

bool ConnectionPool::has_room_for_session(std::size_t observers, bool replaces) const {
  const std::size_t overlap = replaces ? std::max<std::size_t>(spare_ / 4, 1) : 0;
  return long_lived_ < connections_max_ + std::min(observers, spare_) + overlap;
}

bool ConnectionPool::has_room_for_observer(std::size_t coming) const {
  return long_lived_ + coming < connections_max_ + spare_;
}

void ConnectionPool::make_room() {
  const std::size_t most =
      std::clamp(long_lived_ + spare_, connections_max_, connections_max_ + 2 * spare_);
  if (connections_ <= most) return;
  IdleEntry& oldest = *(others_.size() > spare_ / 4 || useful_.empty() ? others_ : useful_).front();
  oldest.set_busy();
  oldest.close_();
  closed_();
}

ConnectionPool::IdleEntry::IdleEntry(ConnectionPool& pool, std::function<void()> close)
    : pool_(pool), close_(std::move(close)) {}

void ConnectionPool::IdleEntry::set_idle() {
  if (list_ != &self_) return;
  enter();
  if (!is_pinned()) pool_.make_room();
}

void ConnectionPool::IdleEntry::pin() {
  ++pins_;
  if (list_ != &self_) enter();
}

void ConnectionPool::IdleEntry::unpin() {
  --pins_;
  if (list_ != &self_) enter();
}

void ConnectionPool::IdleEntry::enter() {
  set_busy();
  list_ = useful_ ? &pool_.useful_ : &pool_.others_;
  if (is_pinned()) list_ = &pool_.pinned_;
  list_->splice(list_->end(), self_);
}

void ConnectionPool::IdleEntry::set_busy() {
  if (list_ != &self_) self_.splice(self_.begin(), *std::exchange(list_, &self_), position_);
}

bool ByteBudget::Share::set(ByteBudget& budget, std::size_t bytes) {
  if (budget_ != &budget) drop();
  budget_ = &budget;
  if (bytes > bytes_ + budget.left_) return false;
  budget.left_ = budget.left_ + bytes_ - bytes;
  bytes_ = bytes;
  return true;
}

void ByteBudget::Share::drop() {
  if (budget_ != nullptr) budget_->left_ += std::exchange(bytes_, 0);
  budget_ = nullptr;
}

}  // namespace meseta
