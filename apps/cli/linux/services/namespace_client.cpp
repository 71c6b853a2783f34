#include "cli/linux/services/namespace_client.hpp"

#include <chrono>
#include <cstdlib>
#include <thread>

#include "api/error_texts.hpp"
#include "backends/linux/io/coordination/master_finder.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "cli/flags/addressed_namespace.hpp"
#include "model/reader/services_file.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::cli {

Flag namespace_flag() {
  return {
      .name = "namespace",
      .value = "NAME",
      .help = "Namespace that the services belong to. You can also set it with MESETA_NAMESPACE.",
      .letter = "n",
      .standard = "none"};
}

Result<NamedNamespace> namespace_in(const Flags& flags) {
  const char* const set = std::getenv("MESETA_NAMESPACE");
  const auto given = flags.get("namespace");
  if (!given && (set == nullptr || *set == '\0')) return NamedNamespace();
  NamedNamespace named =
      given ? NamedNamespace{*given, "--namespace"} : NamedNamespace{set, "MESETA_NAMESPACE"};
  const auto valid = check_namespace(named.name);
  if (!valid) return refuse(named.source + ": " + valid.error().message);
  return named;
}

NamespaceClient::NamespaceClient(MasterQuery master, std::string space)
    : master_(std::move(master)), space_(std::move(space)) {
  note_addressed_namespace(space_);
}

ErrorOr<Json> NamespaceClient::get(const std::string& service, const std::string& query) {
  return ask({.method = "GET", .query = query}, service);
}

Result<Json> NamespaceClient::post(const std::string& action, const std::string& json) {
  return ask({.method = "POST", .headers = {{"Content-Type", "application/json"}}, .body = json},
             action);
}

ErrorOr<Json> NamespaceClient::ask(HttpRequest request, const std::string& last) {
  constexpr std::chrono::milliseconds kPause{200};
  request.path = "/services";
  for (const std::string& part : {space_, last}) {
    if (!part.empty()) request.path += "/" + percent_encoded(part);
  }
  const Duration timeout = master_.finder()->options().timeout;
  for (const planning::Stopwatch watch;; std::this_thread::sleep_for(kPause)) {
    auto answer = master_.fetch(request);
    if (unanswered() && reached_ && watch.elapsed() < timeout) continue;
    reached_ = reached_ || !unanswered();
    const bool missing = master_.status() == 404;
    unknown_ = missing && api::classify_error(answer.error().message) == ErrorKind::NotFound;
    if (!missing || unknown_) return answer;
    if (master_.refused_with_html())
      return refuse_as(ErrorKind::Unsupported, answer.error().message);
    return refuse_as(ErrorKind::Unsupported,
                     "the server at " + master_.finder()->display_text() +
                         " does not support namespaces; check --master, and use --state-dir "
                         "instead of a namespace if it is Mesos or an earlier Meseta release");
  }
}

}  // namespace meseta::cli
