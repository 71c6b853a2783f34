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

std::shared_ptr<void> ConnectionPool::count_lasting(const std::shared_ptr<ConnectionPool>& pool) {
  ++pool->lasting_;
  return {nullptr, [pool](void*) { --pool->lasting_; }};
}

bool ConnectionPool::has_room_for_session(std::size_t observers, bool replaces) const {
  const std::size_t overlap = replaces ? std::max<std::size_t>(spare_ / 4, 1) : 0;
  return lasting_ < connections_max_ + std::min(observers, spare_) + overlap;
}

bool ConnectionPool::has_room_for_observer(std::size_t coming) const {
  return lasting_ + coming < connections_max_ + spare_;
}

void ConnectionPool::make_room() {
  const std::size_t most =
      std::clamp(lasting_ + spare_, connections_max_, connections_max_ + 2 * spare_);
  if (connections_ <= most) return;
  Place& oldest = *(others_.size() > spare_ / 4 || useful_.empty() ? others_ : useful_).front();
  oldest.leave();
  oldest.close_();
  closed_();
}

ConnectionPool::Place::Place(ConnectionPool& pool, std::function<void()> close)
    : pool_(pool), close_(std::move(close)) {}

void ConnectionPool::Place::wait() {
  if (in_ != &self_) return;
  enter();
  if (!kept()) pool_.make_room();
}

void ConnectionPool::Place::keep() {
  ++keepers_;
  if (in_ != &self_) enter();
}

void ConnectionPool::Place::release() {
  --keepers_;
  if (in_ != &self_) enter();
}

void ConnectionPool::Place::enter() {
  leave();
  in_ = useful_ ? &pool_.useful_ : &pool_.others_;
  if (kept()) in_ = &pool_.kept_;
  in_->splice(in_->end(), self_);
}

void ConnectionPool::Place::leave() {
  if (in_ != &self_) self_.splice(self_.begin(), *std::exchange(in_, &self_), at_);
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
