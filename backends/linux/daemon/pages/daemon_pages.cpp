#include "backends/linux/daemon/pages/daemon_pages.hpp"

#include <algorithm>
#include <charconv>

#include "backends/linux/daemon/log/log_file.hpp"
#include "backends/linux/io/net/request_origin.hpp"
#include "engine/authorizer/validation.hpp"
#include "text/json_writer.hpp"

namespace meseta {

namespace {

constexpr std::size_t kCallbackMax = 128;  // The maximum length of a JSONP callback name, in bytes.

// Removes `/slave(N)` from the path. Returns N - 1, the index of the agent.
std::optional<std::size_t> strip_agent_prefix(std::string_view& path) {
  constexpr std::string_view kSlave = "/slave(";
  if (!path.starts_with(kSlave)) return std::nullopt;
  std::size_t number = 0;
  const char* const end = path.data() + path.size();
  const char* const rest = std::from_chars(path.data() + kSlave.size(), end, number).ptr;
  const std::string_view after(rest, static_cast<std::size_t>(end - rest));
  if (number == 0 || !after.starts_with(")/")) return std::nullopt;
  path = after.substr(1);
  return number - 1;
}

bool is_callback(std::string_view name) {
  return !name.empty() && name.size() <= kCallbackMax &&
         std::all_of(name.begin(), name.end(), [](char c) {
           return ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') || ('0' <= c && c <= '9') ||
                  c == '_' || c == '$' || c == '.';
         });
}

// Returns the page /files/debug, which maps the path of each sandbox that the reader may access to
// its folder on disk.
HttpResponse sandbox_paths_page(const SandboxFiles& files, const Approver& reader, bool with_logs) {
  std::map<std::string, std::string> folders;
  if (with_logs) {
    for (const std::string& log : files.logs()) folders.emplace(log, log_file_path());
  }
  for (std::size_t agent = 0; agent < files.agents(); ++agent) {
    for (const SandboxFiles::Sandbox& sandbox : files.list(agent)) {
      const auto permitted = [&](const std::string& user) {
        return reader.permits({.value = Text(user)});
      };
      if (!std::all_of(sandbox.users.begin(), sandbox.users.end(), permitted)) continue;
      folders.emplace(sandbox.directory, sandbox.directory);
      folders.emplace(
          "/frameworks/" + sandbox.framework + "/executors/" + sandbox.executor + "/runs/latest",
          sandbox.directory);
    }
  }
  std::string body;
  JsonWriter json(body);
  json.open_object();
  for (const auto& [path, folder] : folders) json.key(path).text(folder);
  json.close();
  return json_response(std::move(body));
}

}  // namespace

HttpResponse version_page() {
  std::string body;
  JsonWriter json(body);
  json.open_object(JsonWriter::Shape::Flat);
  write_version(json);
  json.close();
  return json_response(std::move(body));
}

HttpResponse with_callback(HttpResponse response, const ScriptCallback& callback) {
  // A web page that hides its origin cannot be told apart from a client that is not a browser. This
  // header makes the browser itself refuse such a page the response. It also stops web pages from
  // running a sandbox file as a script.
  if (!callback.for_known_page)
    response.headers.emplace_back("Cross-Origin-Resource-Policy", "same-origin");
  const auto type = std::find(response.headers.begin(), response.headers.end(),
                              HttpHeaders::value_type("Content-Type", "application/json"));
  if (callback.name.empty() || type == response.headers.end()) return response;
  if (!is_callback(callback.name))
    return refused(400, "jsonp: '" + callback.name + "': expected the name of a function");
  type->second = "text/javascript";
  response.shared_part = nullptr;
  response.body = callback.name + "(" + response.body;
  if (!response.next_part) {
    response.body += ");";
    return response;
  }
  response.next_part = [rest = std::move(response.next_part)](std::string& text) {
    const HttpPart part = rest(text);
    if (part == HttpPart::Last) text += ");";
    return part;
  };
  return response;
}

Observer& DaemonPages::add_master(Observer& next) {
  files_.add_master();
  return master_.emplace(observed_, reactor_.clock(), info_, next, reactor_.loop_clock())
      .master_history();
}

void DaemonPages::show(const HttpRequest& request, const Subject& reader,
                       const std::shared_ptr<HttpExchange>& exchange) {
  std::string_view path = request.path;
  const std::optional<std::size_t> agent = strip_agent_prefix(path);
  constexpr std::string_view kMaster = "/master/";
  if (!agent && path.starts_with(kMaster)) path.remove_prefix(kMaster.size() - 1);
  std::optional<AnyPage> page;
  if (SandboxFiles::is_log(request.path)) {
    page = files("/files/download", {.query = "path=" + request.path}, reader);
  }
  while (!path.empty() && !page) {
    page = find(path, agent, request, reader);
    path = path.substr(0, path.rfind('/'));
  }
  if (!page) return exchange->answer(refused(404, "Unknown page: " + request.path));
  const ScriptCallback callback(request);
  if (auto* const ready = std::get_if<HttpResponse>(&*page)) {
    return exchange->answer(with_callback(std::move(*ready), callback));
  }
  if (const auto* const make = std::get_if<DiskPage>(&*page)) {
    return answer(*make, callback, exchange);
  }
  std::get<PendingPage> (*page)(
      [this, callback, exchange](const DiskPage& make) { answer(make, callback, exchange); });
}

void DaemonPages::answer(const DiskPage& make, const ScriptCallback& callback,
                         const std::shared_ptr<HttpExchange>& exchange) {
  const auto response = std::make_shared<HttpResponse>();
  // This callback holds a copy of `make`, so that the page's data are freed on the engine's thread,
  // as DiskPage requires.
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General, [response, make] { *response = make(); },
      [response, exchange, callback, make] {
        exchange->answer(with_callback(std::move(*response), callback));
      });
}

std::optional<AnyPage> DaemonPages::find(std::string_view path, std::optional<std::size_t> agent,
                                         const HttpRequest& request, const Subject& reader) {
  // Accept the older names of the pages, such as /state.json.
  if (path.ends_with(".json")) path.remove_suffix(5);
  const Authorizer& authorizer = observed_.authorizer();
  const std::string_view endpoint =
      path == "/metrics" || path == "/timeline" ? "/metrics/snapshot" : path;
  if (is_endpoint(endpoint) && !authorizer.permits(reader, Action::GetEndpoints,
                                                   {.value = Text(endpoint), .container = {}})) {
    return refused(403, "Not authorized to get " + std::string(path));
  }
  if (path == "/health") return HttpResponse();
  if (path == "/healthz") return readiness(true, {});
  if (path == "/version") return version_page();
  if (path == "/logging/toggle") {
    return is_from_other_site(request) ? other_site_refusal() : log_toggle_.handle(request);
  }
  if (path.starts_with("/files/")) return files(path, request, reader);
  if (path == "/flags") {
    return authorizer.permits(reader, Action::ViewFlags, {})
               ? flags()
               : refused(403, "Not authorized to view the flags");
  }
  if (master_ && !agent) {
    // If the master has no such page, fall through to the first agent of this process.
    if (auto page = master_->get(path, request, reader)) return *std::move(page);
  }
  if (!agents_) return std::nullopt;
  DaemonInfo info = info_;
  if (!authorizer.permits(reader, Action::ViewFlags, {})) info.flags.clear();
  return agents_->get(path, agent.value_or(0), info, reader,
                      {.by_task = request.parameter("by_task") == "true",
                       .container = request.parameter("container_id"),
                       .framework = request.parameter("framework_id"),
                       .executor = request.parameter("executor_id")});
}

std::optional<AnyPage> DaemonPages::files(std::string_view path, const HttpRequest& request,
                                          const Subject& reader) const {
  HttpResponse (SandboxFiles::*page)(const HttpRequest&, const Approver&) const = nullptr;
  if (path == "/files/read") page = &SandboxFiles::read;
  if (path == "/files/browse") page = &SandboxFiles::browse;
  if (path == "/files/download") page = &SandboxFiles::download;
  if (page == nullptr && path != "/files/debug") return std::nullopt;
  const Authorizer& authorizer = observed_.authorizer();
  const Action action = page == nullptr ? Action::AccessSandboxes
                                        : SandboxFiles::action_for(request.parameter("path"));
  const auto approver = std::make_shared<const Approver>(authorizer.approver(reader, action));
  if (page == nullptr) {
    const bool logs = authorizer.permits(reader, Action::AccessMesosLogs, {});
    return [approver, logs, files = files_] { return sandbox_paths_page(files, *approver, logs); };
  }
  return [page, approver, files = files_, request] {
    if (request.owners && !files.belongs_to(request.parameter("path"), *request.owners))
      return refused(404, "Unknown file, or another team's file: " + request.parameter("path"));
    return (files.*page)(request, *approver);
  };
}

HttpResponse DaemonPages::flags() const {
  std::string body;
  JsonWriter json(body);
  json.open_object();
  json.key("flags").open_object();
  for (const auto& [name, value] : info_.flags) json.key(name).text(value);
  json.close();
  json.close();
  return json_response(std::move(body));
}

}  // namespace meseta
