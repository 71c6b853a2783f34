#include "backends/linux/services/master/read_requests.hpp"

#include <algorithm>
#include <charconv>
#include <sstream>

#include "api/error_texts.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/services/master/stranded_data.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/known_names.hpp"

namespace meseta {

namespace {

constexpr std::size_t kWaitingReadersMax = 1024;
constexpr unsigned kDefaultWaitSeconds = 20;
constexpr unsigned kWaitSecondsMax = 60;
constexpr Duration kReadersReview = milliseconds(200);

Result<Duration> wait_of_query(const HttpRequest& request) {
  const std::vector<std::string> known{"instances", "login", "placement", "revision", "wait"};
  std::istringstream query(request.query);
  for (std::string name; std::getline(query, name, '&');) {
    name = name.substr(0, name.find('='));
    if (name.empty() || std::count(known.begin(), known.end(), name) > 0) continue;
    return refuse("unknown parameter " + quote_input(name) + known_names(name, known, ""));
  }
  for (const std::string name : {"instances", "login", "placement"}) {
    const std::string value = request.parameter(name);
    if (value.empty() || value == "true" || value == "false") continue;
    return refuse(name + ": expected true or false");
  }
  const std::string text = request.parameter("wait");
  unsigned wait = kDefaultWaitSeconds;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), wait);
  if (text.empty() || (error == std::errc() && *end == '\0' && wait <= kWaitSecondsMax)) {
    return seconds(wait);
  }
  return refuse("wait: expected whole seconds from 0 to " + std::to_string(kWaitSecondsMax));
}

std::optional<ShownNamespace> shown_to(const ReadRequests::Reader& reader,
                                       const std::shared_ptr<const NamespaceView>& view) {
  const ServicesCaller& caller = reader.caller;
  const NamespaceAccess access = caller.access(view->name, view->principal);
  if (!access.may_see()) return std::nullopt;
  const bool may_post = !caller.must_log_in || !caller.principal.empty();
  ShownNamespace shown{view, may_post && access.may_change(), reader.instances, reader.service};
  shown.placement = reader.placement;
  return shown;
}

}  // namespace

void ReadRequests::add(Reader reader, const HttpRequest& request) {
  const auto wait = wait_of_query(request);
  if (!wait) return reader.exchange->answer(refused(400, wait.error().message));
  // The rights of an account or team list namespaces by name, so this 403 response does not reveal
  // whether the namespace exists.
  if (reader.caller.rights && !reader.space.empty() &&
      !reader.caller.access(reader.space, reader.caller.principal).may_see()) {
    return reader.exchange->answer(refused(
        403, reader.caller.principal + " may not use the namespace '" + reader.space + "'"));
  }
  reader.instances = request.parameter("instances") != "false";
  reader.placement = request.parameter("placement") == "true";
  reader.revision = request.parameter("revision");
  reader.until = reactor_.clock().now() + *wait;
  if (serve(reader)) return;
  waiting_.push_back(std::move(reader));
  review_later();
  if (waiting_.size() <= kWaitingReadersMax) return;
  waiting_.front().until = {};
  if (serve(waiting_.front())) waiting_.pop_front();
}

std::optional<HttpResponse> ReadRequests::answer_to(const Reader& reader) const {
  if (!cluster_.ready()) return namespaces_unavailable();
  const bool waits = reactor_.clock().now() < reader.until;
  StrandedData stranded(master_, has_accounts_);
  if (reader.space.empty()) {
    std::vector<ShownNamespace> all;
    std::string revisions;
    for (const auto& [name, view] : cluster_.views()) {
      auto shown = shown_to(reader, view);
      if (!shown) continue;
      all.push_back(*std::move(shown));
      revisions.append(name).append("/").append(view->revision).append("/");
    }
    const std::string revision = std::to_string(std::hash<std::string>()(revisions));
    if (waits && revision == reader.revision) return std::nullopt;
    for (ShownNamespace& one : all) one.stranded = stranded.problems_of(*one.view);
    return namespaces_answer(all, revision);
  }
  const auto found = cluster_.views().find(reader.space);
  auto shown = found == cluster_.views().end() ? std::nullopt : shown_to(reader, found->second);
  if (!shown) return unknown_namespace(reader.space);
  if (waits && shown->view->revision == reader.revision) return std::nullopt;
  shown->stranded = stranded.problems_of(*shown->view);
  if (reader.service.empty()) return namespace_answer(*shown);
  std::vector<std::string> names;
  for (const auto& one : shown->view->services) names.push_back(one->status.name);
  if (std::binary_search(names.begin(), names.end(), reader.service)) {
    return namespace_answer(*shown);
  }
  const std::string asked = percent_decoded(reader.service);
  return refused(404, std::string(api::kUnknownServiceText) + " " + quote_input(asked) +
                          known_names(asked, names, "none"));
}

bool ReadRequests::serve(const Reader& reader) const {
  auto answer = answer_to(reader);
  if (!answer) return false;
  reader.exchange->answer(*std::move(answer));
  return true;
}

// Answers the waiting readers of single namespaces. Readers of all namespaces cost more to serve,
// so they wait for the next periodic review.
void ReadRequests::views_changed() {
  waiting_.remove_if([&](const Reader& reader) { return !reader.space.empty() && serve(reader); });
}

void ReadRequests::review_later() {
  if (waiting_.empty() || std::exchange(reviewing_, true)) return;
  reactor_.after(kReadersReview, [this] {
    reviewing_ = false;
    waiting_.remove_if([&](const Reader& reader) { return serve(reader); });
    review_later();
  });
}

}  // namespace meseta
