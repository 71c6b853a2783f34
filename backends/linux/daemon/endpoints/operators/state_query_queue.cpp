#include "backends/linux/daemon/endpoints/operators/state_query_queue.hpp"

#include <utility>

#include "backends/linux/io/net/media_types.hpp"

namespace meseta {

namespace {

constexpr Duration kSnapshotStep = microseconds(100);
constexpr std::size_t kLongAnswerTasksMin = 100'000;  // Tasks.

HttpResponse response_in_pieces(const UnreadAnswer& pieces, api::Encoding encoding) {
  HttpResponse response = encoded_response({}, encoding);
  response.next_part = [pieces](std::string& text) {
    text += pieces->front();
    pieces->pop_front();
    return pieces->empty() ? HttpPart::Last : HttpPart::More;
  };
  return response;
}

}  // namespace

HttpResponse try_again(const std::string& why) {
  HttpResponse response = refused(503, why);
  response.headers.emplace_back("Retry-After", "1");
  return response;
}

void StateQueryQueue::add(Request request) {
  if (waiting_.size() == kWaitingMax) {
    return request.exchange->answer(try_again(
        "Too many clients are waiting for the state: at most " + std::to_string(kWaitingMax)));
  }
  waiting_.push_back(std::move(request));
  if (waiting_.size() == 1) reactor_.between_turns([this] { step(); });
}

void StateQueryQueue::step() {
  if (advance(waiting_.front())) {
    snapshot_.reset();
    tasks_.reset();
    epoch_.reset();
    waiting_.pop_front();
  }
  if (!waiting_.empty()) reactor_.between_turns([this] { step(); });
}

bool StateQueryQueue::advance(const Request& request) {
  const auto refuse_it = [&](const char* why) {
    request.exchange->answer(try_again(why));
    return true;
  };
  const Master& master = sources_.master;
  if (!master.leading() || (epoch_ && master.epoch() != *epoch_)) {
    return refuse_it("This master is no longer the leader");
  }
  // Drop a large request whose client has disconnected. Otherwise a client that times out and
  // retries would wait behind its own abandoned requests.
  if (master.tasks() >= kLongAnswerTasksMin && request.exchange->disconnected())
    return refuse_it("The client has closed its connection");
  if (!epoch_) {
    if (unread_bytes() > kUnreadMax)
      return refuse_it("Too much response data is still waiting to be read by other clients");
    epoch_ = master.epoch();
    if (StateSnapshot::has_tasks(request.query)) tasks_.emplace(master, sources_.master_history);
  }
  if (!snapshot_) {
    for (const Time end = reactor_.clock().now() + kSnapshotStep; tasks_ && tasks_->copy_batch();) {
      if (reactor_.clock().now() >= end) return false;
    }
    snapshot_.emplace(sources_, request.client, request.query, request.encoding,
                      tasks_ ? &*tasks_ : nullptr);
    if (request.begun) request.begun();
    return false;
  }
  snapshot_->steps().run_for(kSnapshotStep, reactor_.clock());
  if (!snapshot_->steps().done()) return false;
  const auto pieces = std::make_shared<std::deque<std::string>>(
      snapshot_->text().finish(request.query == api::StateQuery::Subscribe));
  unread_.emplace_back(pieces);
  if (request.written) {
    request.written(pieces);
  } else {
    request.exchange->answer(response_in_pieces(pieces, request.encoding));
  }
  return true;
}

std::size_t StateQueryQueue::unread_bytes() {
  std::erase_if(unread_, [](const auto& answer) { return answer.expired(); });
  std::size_t bytes = 0;
  for (const auto& answer : unread_) {
    const UnreadAnswer pieces = answer.lock();
    for (const std::string& piece : *pieces) bytes += piece.size();
  }
  return bytes;
}

}  // namespace meseta
