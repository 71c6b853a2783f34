#include "backends/linux/io/coordination/etcd/etcd_gateway.hpp"

#include <algorithm>

#include "engine/resources/compact_json.hpp"

namespace meseta {

namespace {

// The upper limit on how long a server may stay silent. etcd itself times out a request after 7 s.
constexpr Duration kEtcdSilenceMax = seconds(10);
constexpr Duration kEtcdHeadStartMax = milliseconds(250);
// A refused login is not retried for this long, because checking a password costs the server a
// tenth of a second.
constexpr auto kPauseAfterRefusedLogin = std::chrono::seconds(2);
// The token is discarded after this many consecutive unanswered calls. An etcd that was restored
// from a backup does not answer calls whose token is newer than the backup.
constexpr std::uint32_t kUnansweredWithTokenMax = 3;
constexpr int kLoginsInCallMax = 2;

}  // namespace

EtcdConnections::Plan EtcdGateway::plan_for(Retry repeat) const {
  EtcdConnections::Plan plan{
      .silence_max = std::clamp(access_.session_timeout / 4, seconds(1), kEtcdSilenceMax)};
  if (repeat == Retry::OnFailure) plan.head_start = plan.silence_max;
  if (repeat == Retry::OnDelay) {
    plan.head_start = std::min(access_.session_timeout / 20, kEtcdHeadStartMax);
  }
  return plan;
}

EtcdAnswer EtcdGateway::post(const HttpRequest& request, EtcdConnections::Plan plan) {
  std::unique_lock lock(mutex_);
  plan.first = server_;
  if (unused_.empty()) unused_.push_back(std::make_unique<EtcdConnections>(access_));
  auto connections = std::move(unused_.back());
  unused_.pop_back();
  lock.unlock();
  EtcdConnections::Reply reply = connections->ask(request, plan);
  lock.lock();
  unused_.push_back(std::move(connections));
  if (server_ == plan.first) server_ = reply.server;
  unanswered_ = reply.answer || reply.answer.error().answered ? 0 : unanswered_ + 1;
  if (unanswered_ >= kUnansweredWithTokenMax) login_.reset();
  return std::move(reply.answer);
}

EtcdAnswer EtcdGateway::log_in() {
  const std::string login = json_object(
      {{"name", json_quoted(access_.url.user)}, {"password", json_quoted(access_.url.password)}});
  // Logins are slow when many arrive at once, and early retries would make that worse. So a login
  // waits longer than other calls.
  const Duration patience = std::min(access_.session_timeout, kEtcdSilenceMax);
  EtcdAnswer answer = post(etcd_request("auth/authenticate", login, ""),
                           {.silence_max = patience, .head_start = patience / 5});
  if (!answer && answer.error().kind == EtcdFailure::Kind::HasNoLogins) return "";
  if (!answer) return answer;
  const auto json = parse_json(*answer);
  const JsonValue* const token = json ? json->find("token") : nullptr;
  const auto fits_header = [](char c) { return ' ' < c && c <= '~'; };
  if (token == nullptr || !std::all_of(token->text.begin(), token->text.end(), fits_header)) {
    return no_etcd_answer("the login response has no valid token");
  }
  return token->text;
}

EtcdAnswer EtcdGateway::token() {
  if (access_.url.user.empty()) return "";
  std::unique_lock lock(mutex_);
  const bool recent = std::chrono::steady_clock::now() < login_at_ + kPauseAfterRefusedLogin;
  if (login_ && (login_->has_value() || recent)) return *login_;
  lock.unlock();
  EtcdAnswer login = log_in();
  if (!login && login.error().kind != EtcdFailure::Kind::Refused) return login;
  lock.lock();
  login_ = login;
  login_at_ = std::chrono::steady_clock::now();
  return login;
}

EtcdFailure EtcdGateway::with_advice(EtcdFailure failure) const {
  if (failure.kind == EtcdFailure::Kind::NeedsLogin && access_.url.user.empty()) {
    return {EtcdFailure::Kind::Refused, "etcd requires a login; add USER:PASSWORD@ to the URL"};
  }
  if (failure.kind == EtcdFailure::Kind::Denied) {
    failure.message += "; masters need read and write access to the prefix " + access_.url.path +
                       "/, and their clients need read access to " + access_.url.path + "/masters/";
  }
  return failure;
}

EtcdAnswer EtcdGateway::send(const std::string& call, const std::string& request, Retry repeat) {
  for (int logins = 0;; ++logins) {
    EtcdAnswer used = token();
    if (!used) return used;
    EtcdAnswer answer = post(etcd_request(call, request, *used), plan_for(repeat));
    if (answer) return answer;
    const EtcdFailure failure = with_advice(answer.error());
    if (failure.kind != EtcdFailure::Kind::NeedsLogin || logins == kLoginsInCallMax) {
      return std::unexpected(failure);
    }
    const std::lock_guard lock(mutex_);
    if (login_ && login_->has_value() && **login_ == *used) login_.reset();
  }
}

Result<std::string> EtcdGateway::ask(const std::string& call, const std::string& request,
                                     Retry repeat) {
  EtcdAnswer answer = send(call, request, repeat);
  if (!answer) return refuse(answer.error().message);
  return *std::move(answer);
}

EtcdGateway::Route EtcdGateway::route() {
  const std::lock_guard lock(mutex_);
  return {access_.url.servers[server_], login_ ? login_->value_or("") : ""};
}

}  // namespace meseta
