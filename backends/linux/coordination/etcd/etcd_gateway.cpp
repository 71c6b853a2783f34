#include "backends/linux/coordination/etcd/etcd_gateway.hpp"

#include <algorithm>

#include "backends/linux/net/http_client.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta {

namespace {

std::string member_of_answer(const std::string& answer, std::string_view key) {
  const auto json = parse_json(answer);
  const JsonValue* const member = json ? json->find(key) : nullptr;
  return member == nullptr ? "" : member->text;
}

}  // namespace

EtcdGateway::Answer EtcdGateway::post(std::size_t server, const std::string& call,
                                      const std::string& request, const std::string& token) {
  const std::string& address = access_.url.servers[server];
  const Duration timeout = std::max(access_.session_timeout / 4, seconds(1));
  auto response =
      HttpClient::of(address, {token, access_.tls}, {.answer = timeout})
          .and_then([&](const HttpClient& client) {
            return client.ask({.method = "POST", .path = "/v3/" + call, .body = request});
          });
  if (response && response->status == 200) return std::move(response->body);
  Failure failure;
  const std::lock_guard lock(mutex_);
  if (response) {
    const unsigned status = response->status;
    failure = {.message = address + ": status " + std::to_string(status) + " " +
                          member_of_answer(response->body, "message"),
               .unknown = status >= 500 || status == 401 || status == 408};
    if (status == 401) token_.clear();
  } else {
    failure.message = response.error().message;
  }
  if (failure.unknown && server_ == server) server_ = (server + 1) % access_.url.servers.size();
  return tl::unexpected(failure);
}

EtcdGateway::Answer EtcdGateway::ask_once(const std::string& call, const std::string& request) {
  std::unique_lock lock(mutex_);
  const std::size_t server = server_;
  std::string token = token_;
  lock.unlock();
  if (token.empty() && !access_.url.user.empty()) {
    Answer login = post(server, "auth/authenticate",
                        json_object({{"name", json_quoted(access_.url.user)},
                                     {"password", json_quoted(access_.url.password)}}),
                        "");
    if (!login) return login;
    token = member_of_answer(*login, "token");
    const std::lock_guard again(mutex_);
    token_ = token;
  }
  return post(server, call, request, token);
}

Result<std::string> EtcdGateway::ask(const std::string& call, const std::string& request) {
  for (std::size_t tried = 1;; ++tried) {
    Answer answer = ask_once(call, request);
    if (answer) return *std::move(answer);
    if (!answer.error().unknown || tried >= access_.url.servers.size()) {
      return refuse(answer.error().message);
    }
  }
}

}  // namespace meseta
