#include "backends/linux/daemon/endpoints/daemon_calls.hpp"

namespace meseta {

namespace {

using DaemonCallType = api::DaemonCall::Type;

// MetricsExchange receives the response of the page /metrics/snapshot, converts it to a GET_METRICS
// response, and sends that to the client.
class MetricsExchange final : public HttpExchange {
 public:
  MetricsExchange(api::Encoding encoding, std::shared_ptr<HttpExchange> client)
      : encoding_(encoding), client_(std::move(client)) {}

  void answer(HttpResponse page) override {
    if (page.status != 200) return client_->answer(std::move(page));
    HttpResponse response = encoded_response({}, encoding_);
    response.next_part = [page = std::move(page), encoding = encoding_](std::string& text) mutable {
      const HttpPart part = page.next_part ? page.next_part(page.body) : HttpPart::Last;
      if (part == HttpPart::Last) text = api::metrics_response(page.body, encoding);
      return part;
    };
    client_->answer(std::move(response));
  }
  std::shared_ptr<HttpStream> stream(HttpResponse head) override {
    return client_->stream(std::move(head));
  }
  bool disconnected() override { return client_->disconnected(); }
  void upgrade(std::function<void(std::shared_ptr<FrameStream>)> upgraded) override {
    client_->upgrade(std::move(upgraded));
  }

 private:
  api::Encoding encoding_;
  std::shared_ptr<HttpExchange> client_;
};

HttpResponse file_call_response(const SandboxFiles& files, const api::DaemonCall& call,
                                const Approver& reader, api::Encoding encoding) {
  if (call.type == DaemonCallType::ListFiles) {
    const auto entries = files.entries(call.path, reader);
    if (!entries) return entries.error();
    return encoded_response(api::list_files_response(*entries, encoding), encoding);
  }
  const auto part = files.part(call.path, {.offset = call.offset, .length = call.length}, reader);
  if (!part) return part.error();
  return encoded_response(api::read_file_response(part->size, part->data, encoding), encoding);
}

}  // namespace

Subject subject_of(const HttpRequest& request) {
  Subject subject;
  if (request.principal) subject.principal = Text(*request.principal);
  return subject;
}

bool DaemonCalls::handle(const HttpRequest& request, CallEncodings encodings,
                         const std::shared_ptr<HttpExchange>& exchange) {
  const auto read = api::read_daemon_call(request.body, encodings.call);
  if (!read) return false;
  if (const Result<api::DaemonCall>& call = *read) {
    answer(*call, request, encodings.answer, exchange);
  } else {
    exchange->answer(refused(400, call.error().message));
  }
  return true;
}

void DaemonCalls::answer(const api::DaemonCall& call, const HttpRequest& request,
                         api::Encoding encoding, const std::shared_ptr<HttpExchange>& exchange) {
  if (call.type == DaemonCallType::SetLoggingLevel) {
    if (auto no = access_.refusal(accounts::RequiredRight::Change, request))
      return exchange->answer(*no);
  }
  if (call.type != DaemonCallType::GetHealth && call.type != DaemonCallType::GetVersion) {
    if (auto no = access_.refusal(accounts::RequiredRight::Read, request))
      return exchange->answer(*no);
  }
  const Subject caller = subject_of(request);
  const auto respond = [&](std::string body) {
    exchange->answer(encoded_response(std::move(body), encoding));
  };
  switch (call.type) {
    case DaemonCallType::GetHealth:
      return respond(api::health_response(encoding));
    case DaemonCallType::GetVersion:
      return respond(api::version_response(encoding));
    case DaemonCallType::GetFlags:
      if (!authorizer_.permits(caller, Action::ViewFlags, {})) {
        return exchange->answer(refused(403, "Not authorized to view the flags"));
      }
      return respond(api::flags_response(pages_.info().flags, encoding));
    case DaemonCallType::GetMetrics: {
      const std::string process = request.path.substr(0, request.path.find("/api/v1"));
      return pages_.show({.method = "GET", .path = process + "/metrics/snapshot"}, caller,
                         std::make_shared<MetricsExchange>(encoding, exchange));
    }
    case DaemonCallType::GetLoggingLevel:
      return respond(api::logging_level_response(pages_.log_toggle().verbosity(), encoding));
    case DaemonCallType::SetLoggingLevel:
      return exchange->answer(set_level(call, caller));
    case DaemonCallType::ListFiles:
    case DaemonCallType::ReadFile:
      return answer_from_disk(call, caller, encoding, exchange);
  }
}

HttpResponse DaemonCalls::set_level(const api::DaemonCall& call, const Subject& caller) {
  if (!authorizer_.permits(caller, Action::SetLogLevel, {}) ||
      !authorizer_.permits(caller, Action::GetEndpoints, {.value = Text("/logging/toggle")})) {
    return refused(403, "Not authorized to set the logging level");
  }
  if (call.duration < Duration{} || call.duration > LogToggle::kSpanMax) {
    return refused(400, "set_logging_level.duration: expected 0 to 365 days, not " +
                            std::to_string(call.duration.ns) + " nanoseconds");
  }
  pages_.log_toggle().set_verbosity(call.level, call.duration);
  return {};
}

void DaemonCalls::answer_from_disk(const api::DaemonCall& call, const Subject& caller,
                                   api::Encoding encoding,
                                   const std::shared_ptr<HttpExchange>& exchange) {
  const auto reader = std::make_shared<const Approver>(
      authorizer_.approver(caller, SandboxFiles::action_for(call.path)));
  const auto response = std::make_shared<HttpResponse>();
  // The approver shares objects with the engine, so it must be destroyed on this thread. The
  // background thread therefore gets only a raw pointer.
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [response, files = pages_.sandbox_files(), call, approver = reader.get(), encoding] {
        *response = file_call_response(files, call, *approver, encoding);
      },
      [response, exchange, reader] { exchange->answer(std::move(*response)); });
}

}  // namespace meseta
