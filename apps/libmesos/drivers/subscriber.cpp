#include "libmesos/drivers/subscriber.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <exception>
#include <utility>

#include "api/error_texts.hpp"
#include "engine/base/try.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::libmesos {

namespace {

bool names_another_stream(const HttpResponse& answer) {
  return answer.status == 400 && api::classify_error(answer.body) == ErrorKind::Replaced;
}

// Adapts an error message for users of a driver. Daemons and the HTTP client suggest a command-line
// flag, but a driver is configured by an environment variable.
std::string driver_error_text(const std::string& text) {
  return boost::replace_all_copy(text, "--ssl-enabled", "LIBPROCESS_SSL_ENABLED=true");
}

}  // namespace

std::string reason_in(const HttpResponse& answer) {
  const std::string line = answer.body.substr(0, answer.body.find('\n'));
  return line.empty() ? "status " + std::to_string(answer.status) : line;
}

bool blames_call(const HttpResponse& answer) {
  const ErrorKind kind = api::classify_error(answer.body);
  if (answer.status == 403) return kind == ErrorKind::Denied;
  if (kind == ErrorKind::Replaced || kind == ErrorKind::NotFound) return false;
  return answer.status == 400 || answer.status == 413;
}

Subscriber::Subscriber(MasterFinder::Options access, const DriverLife& life)
    : finder_(std::make_shared<MasterFinder>(std::move(access))), life_(life) {}

void Subscriber::confirm(const std::string& framework_id) {
  framework_id_ = framework_id;
  confirmed_ = true;
}

// Turns exceptions into errors. Asio throws if the process has run out of file descriptors or
// threads, and that must not terminate the JVM.
Result<ApiStream::Opened> Subscriber::open(const HttpRequest& subscribe) try {
  const auto leader = finder_->leader(finder_->options().timeout);
  if (!leader) return refuse(driver_error_text(leader.error().message));
  auto opened = open_at(*leader, subscribe);
  if (opened) return opened;
  finder_->put_last(*leader);
  return refuse(driver_error_text(opened.error().message));
} catch (const std::exception& exception) {
  return refuse(exception.what());
}

Result<ApiStream::Opened> Subscriber::open_at(const std::string& leader,
                                              const HttpRequest& subscribe) {
  HttpClient master = finder_->leader_client(leader);
  if (confirmed_) TRY(check_not_replaced(master, subscribe));
  if (finder_->has_other_masters())
    master.abandon_if(std::bind_front(&Subscriber::is_replaced, this, subscribe));
  // Check the status again. Finding the leader can take a long time, and meanwhile this driver may
  // have been stopped and replaced by another driver.
  if (life_.status() != DriverStatus::Running) return refuse("the driver has ended");
  auto events = master.open(subscribe);
  if (!events || (*events)->head().status == 200) confirmed_ = false;
  TRY(events);
  address_ = (*events)->address();
  const HttpResponse& answer = (*events)->head();
  if (answer.status == 200) {
    stream_id_ = ApiStream::stream_id(**events);
    return ApiStream::Opened{*std::move(events), master};
  }
  if (answer.status == 401) {
    refusal_ = master.caller().authorization.empty()
                   ? "Framework is not authenticated: the master requires a credential"
                   : "Master refused authentication";
  } else if (answer.status == 403 || blames_call(answer)) {
    refusal_ = driver_error_text(reason_in(answer));
  }
  return refuse(address_ + ": " + reason_in(answer));
}

// Returns true if a different master has replaced the master at `address` as the leader. After a
// single lost probe, the same master can be found under another of its addresses. We detect that
// case because the master still knows our stream.
bool Subscriber::is_replaced(const HttpRequest& subscribe, const std::string& address) try {
  const std::string rival = finder_->find_other_leader(address);
  if (rival.empty()) return false;
  if (!confirmed_) return true;
  const auto answer = finder_->leader_client(rival).ask(call_without_effect(subscribe));
  return answer && (answer->status == 400 || answer->status == 403);
} catch (const std::exception&) {
  return false;
}

HttpRequest Subscriber::call_without_effect(HttpRequest request) const {
  mesos::v1::scheduler::Call call;
  call.set_type(mesos::v1::scheduler::Call::REQUEST);
  call.mutable_framework_id()->set_value(framework_id_);
  call.mutable_request();
  request.body = call.SerializeAsString();
  request.headers.emplace_back(ApiStream::kStreamIdHeader, stream_id_);
  return request;
}

Result<void> Subscriber::check_not_replaced(const HttpClient& master,
                                            const HttpRequest& subscribe) {
  const auto answer = master.ask(call_without_effect(subscribe));
  TRY(answer);
  if (names_another_stream(*answer)) refusal_ = "Framework failed over";
  if (refusal_ || answer->status == 429 || answer->status >= 500) return refuse(reason_in(*answer));
  return {};
}

}  // namespace meseta::libmesos
