#include "backends/linux/daemon/endpoints/agent/input_feed.hpp"

#include "api/record_io.hpp"

namespace meseta {

namespace {

// A client is not authorized until its first record has been read, so that record has tight limits
// on size and time.
constexpr std::size_t kFirstRecordMax = 4U << 10U;
constexpr Duration kFirstRecordTimeout = seconds(30);
constexpr std::size_t kInputRecordMax = 1U << 20U;

}  // namespace

void InputFeed::process_records() {
  while (exchange_ && !writing_) {
    const auto record = api::take_record(unread_, container_ ? kInputRecordMax : kFirstRecordMax);
    if (!record) return answer(refused(400, record.error().message));
    if (!*record) return receive();
    container_ ? forward(**record) : attach(**record);
  }
}

void InputFeed::receive() {
  if (complete_) {
    const bool whole = container_ && unread_.empty();
    return answer(whole ? HttpResponse() : refused(400, "The body ends in the middle of a record"));
  }
  // Keep a reference to the exchange, because the callback may run immediately, answer the request
  // and reset `exchange_`.
  const auto exchange = exchange_;
  exchange->receive(
      container_ ? std::nullopt : std::optional(kFirstRecordTimeout),
      [self = shared_from_this()](const std::string& text, HttpPart part) {
        if (part == HttpPart::Broken)
          return self->answer(refused(400, "The input was cut off, or its chunks are malformed"));
        self->unread_ += text;
        self->complete_ = part == HttpPart::Last;
        self->process_records();
      });
}

void InputFeed::attach(const std::string& record) {
  const auto call = api::read_agent_call(record, encoding_);
  if (!call) return answer(refused(400, call.error().message));
  if (call->type != api::AgentCall::Type::AttachInput) {
    return answer(refused(415, "Only ATTACH_CONTAINER_INPUT can be sent as application/recordio"));
  }
  const auto found = find_(*call);
  if (!found) return answer(found.error());
  NamedContainer& container = **found;
  // This is not an error, because a short command can end before its client attaches.
  if (container.end) return answer({});
  if (!container.session && !container.has_terminal()) {
    return answer(refused(409, "The container has no input: it was launched without tty_info"));
  }
  if (container.input_ended)
    return answer(refused(409, "Another client is attached to the input of this container"));
  container_ = *found;
  container.input_ended = [weak = weak_from_this()] {
    if (const auto self = weak.lock()) self->answer({});
  };
}

void InputFeed::forward(const std::string& record) {
  auto io = api::read_input_record(record, encoding_);
  if (!io) return answer(refused(400, io.error().message));
  if (io->type == api::ProcessIo::Type::Window) return container_->resize(io->window);
  if (io->type != api::ProcessIo::Type::Stdin || !container_->input) return;
  if (io->data.empty()) {
    if (!container_->has_terminal()) container_->input = nullptr;
    return;
  }
  writing_ = true;
  container_->input->write(std::move(io->data), [self = shared_from_this()] {
    self->writing_ = false;
    self->process_records();
  });
}

void InputFeed::answer(HttpResponse response) {
  if (container_) container_->input_ended = nullptr;
  std::exchange(exchange_, nullptr)->answer(std::move(response));
}

}  // namespace meseta
