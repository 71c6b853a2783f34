#include "backends/linux/containers/containerizers/docker/engine.hpp"

#include <poll.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>

#include "engine/base/try.hpp"

namespace meseta {

namespace {

// The requests are written for API version 1.41, which belongs to Docker 20.10.
constexpr int kMinorVersion = 41;

// Returns the minor number of an API version, such as 41 for `1.41`.
int minor_of(const std::string& version) {
  int minor = 0;
  const std::size_t dot = std::min(version.find('.'), version.size() - 1);
  if (!version.empty()) {
    std::from_chars(version.data() + dot + 1, version.data() + version.size(), minor);
  }
  return minor;
}

}  // namespace

Result<void> WaitLimit::await(int descriptor, short events) const {
  std::array<pollfd, 2> both{{{descriptor, events, 0}, {cancel, POLLIN, 0}}};
  const auto span_ms = static_cast<int>(timeout / milliseconds(1));
  while (poll(both.data(), both.size(), span_ms) < 0 && errno == EINTR) continue;
  if (both[1].revents != 0) return refuse("the request was cancelled");
  if (both[0].revents != 0) return {};
  return refuse("no answer within " + std::to_string(timeout / seconds(1)) + " s");
}

bool WaitLimit::cancelled() const {
  pollfd asked{.fd = cancel, .events = POLLIN, .revents = 0};
  return poll(&asked, 1, 0) > 0;
}

std::vector<JsonValue> JsonLines::read(std::string_view part) {
  unread_.append(part);
  std::vector<JsonValue> values;
  std::size_t begin = 0;
  for (std::size_t end = 0; (end = unread_.find('\n', begin)) != std::string::npos;
       begin = end + 1) {
    auto value = parse_json(std::string_view(unread_).substr(begin, end - begin));
    if (value) values.push_back(*std::move(value));
  }
  unread_.erase(0, begin);
  return values;
}

std::string value_at(const JsonValue& from, std::string_view path) {
  const JsonValue* value = &from;
  while (value != nullptr && !path.empty()) {
    const std::size_t dot = std::min(path.find('.'), path.size());
    value = value->find(path.substr(0, dot));
    path.remove_prefix(std::min(dot + 1, path.size()));
  }
  return value == nullptr ? "" : value->text;
}

std::string DockerEngine::Answer::value(std::string_view path) const {
  const auto parsed = parse_json(body);
  return parsed ? value_at(*parsed, path) : "";
}

std::string DockerEngine::Answer::message() const {
  const std::string text = value("message");
  return text.empty() ? "the Docker engine responded with status " + std::to_string(status) : text;
}

Result<DockerEngine::Answer> DockerEngine::request(const std::string& method,
                                                   const std::string& target,
                                                   const std::string& body) {
  auto call = begin(method, target, body);
  TRY(call);
  return finish(*call);
}

Result<DockerEngine::Answer> DockerEngine::remove(const std::string& container) {
  return request("DELETE", "/containers/" + container + "?force=1&v=1");
}

DockerEngine DockerEngine::with_wait_limit(WaitLimit wait_limit) const {
  DockerEngine same = *this;
  same.wait_limit_ = wait_limit;
  return same;
}

Result<void> DockerEngine::advance(HttpCall& call) const {
  auto went = wait_limit_.await(call.descriptor(), call.events());
  if (went) went = call.send_and_receive();
  if (!went) return with_socket_prefix(went.error());
  return {};
}

Result<DockerEngine::Answer> DockerEngine::finish(HttpCall& call) const {
  while (!call.done()) {
    TRY(advance(call));
  }
  return Answer{call.status(), call.take()};
}

std::unexpected<Refusal> DockerEngine::with_socket_prefix(const Refusal& error) const {
  return refuse("the Docker engine at " + socket_ + ": " + error.message);
}

Result<HttpCall> DockerEngine::begin(const std::string& method, const std::string& target,
                                     const std::string& body, const std::string& headers) {
  TRY(negotiate());
  auto call =
      HttpCall::begin(socket_, method, "/v1." + std::to_string(version_) + target, body, headers);
  if (!call) return with_socket_prefix(call.error());
  return call;
}

Result<HttpCall> DockerEngine::upload(const std::string& target, Descriptor archive,
                                      std::uint64_t bytes) {
  TRY(negotiate());
  auto call = HttpCall::upload(socket_, "/v1." + std::to_string(version_) + target,
                               std::move(archive), bytes);
  if (!call) return with_socket_prefix(call.error());
  return call;
}

// Chooses the API version. An engine supports a range of versions, and the version in that range
// that is closest to kMinorVersion is used.
Result<void> DockerEngine::negotiate() {
  if (version_ != 0) return {};
  auto call = HttpCall::begin(socket_, "GET", "/version");
  if (!call) return with_socket_prefix(call.error());
  const auto answer = finish(*call);
  TRY(answer);
  const int newest = minor_of(answer->value("ApiVersion"));
  if (newest == 0) return with_socket_prefix({answer->message()});
  const int oldest = std::min(minor_of(answer->value("MinAPIVersion")), newest);
  version_ = std::clamp(kMinorVersion, oldest, newest);
  newest_ = newest;
  return {};
}

Result<void> DockerEngine::require_version(int minor) {
  TRY(negotiate());
  if (newest_ < minor) {
    return refuse("needs version 1." + std::to_string(minor) +
                  " of the Docker API, but the engine has 1." + std::to_string(newest_));
  }
  version_ = std::max(version_, minor);
  return {};
}

}  // namespace meseta
