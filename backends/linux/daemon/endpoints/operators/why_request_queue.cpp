#include "backends/linux/daemon/endpoints/operators/why_request_queue.hpp"

#include <utility>

#include "backends/linux/daemon/endpoints/operators/state_query_queue.hpp"

namespace meseta {

void WhyRequestQueue::add(const HttpRequest& request, Subject client,
                          std::shared_ptr<HttpExchange> exchange) {
  Question question{{.query = request.query},
                    std::move(client),
                    std::move(exchange),
                    sources_.master.epoch(),
                    {}};
  if (advance(question)) return;
  if (waiting_.size() == kWaitingMax) {
    return question.exchange->answer(
        try_again("Too many clients are waiting for /why: at most " + std::to_string(kWaitingMax)));
  }
  waiting_.push_back(std::move(question));
  if (waiting_.size() == 1) reactor_.between_turns([this] { step(); });
}

void WhyRequestQueue::step() {
  if (advance(waiting_.front())) waiting_.pop_front();
  if (!waiting_.empty()) reactor_.between_turns([this] { step(); });
}

bool WhyRequestQueue::advance(Question& question) {
  const Master& master = sources_.master;
  const Time now = reactor_.loop_clock().now();
  std::optional<HttpResponse> response;
  if (!master.leading() || master.epoch() != question.epoch) {
    response = try_again("This master is no longer the leader");
  } else if (question.diagnoses.unfinished() > 0) {
    question.diagnoses.advance(*master.allocator(), now);
  } else {
    response = why_page(sources_, question.request, question.client, question.diagnoses, now);
  }
  if (!response) return false;
  question.exchange->answer(*std::move(response));
  return true;
}

}  // namespace meseta
