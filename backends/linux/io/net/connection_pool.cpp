#include "backends/linux/io/net/connection_pool.hpp"

#include <utility>

namespace meseta {

std::shared_ptr<void> ConnectionPool::count(const std::shared_ptr<ConnectionPool>& pool) {
  ++pool->connections_;
  return {nullptr, [pool](void*) { --pool->connections_; }};
}

ConnectionPool::Place::Place(ConnectionPool& pool, std::function<void()> close)
    : pool_(pool), close_(std::move(close)) {}

void ConnectionPool::Place::wait() {
  if (in_ != &self_) return;
  enter();
  if (kept() || pool_.connections_ <= pool_.connections_max_) return;
  Place& oldest = *(pool_.others_.empty() ? pool_.useful_ : pool_.others_).front();
  oldest.leave();
  oldest.close_();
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
