#include "backends/linux/daemon/endpoints/agent/container_calls.hpp"

#include "api/container.hpp"
#include "backends/linux/accounts/task_access.hpp"
#include "backends/linux/daemon/endpoints/agent/input_feed.hpp"
#include "backends/linux/io/net/media_types.hpp"

namespace meseta {

namespace {

using ContainerCallType = api::AgentCall::Type;

// The maximum number of clients that can wait for one container to end.
constexpr std::size_t kWaitersMax = 64;

HttpResponse container_response(unsigned status, const api::ContainerPath& path,
                                const std::string& what) {
  return refused(status, "The container " + api::path_text(path) + " " + what);
}

std::expected<StreamFormat, HttpResponse> answer_format(const api::AgentCall& call,
                                                        const HttpRequest& request) {
  if (call.type == ContainerCallType::LaunchSession ||
      call.type == ContainerCallType::AttachOutput) {
    return stream_format(request);
  }
  return call_encodings(request).transform(
      [](CallEncodings both) { return StreamFormat{both.answer, {}}; });
}

void answer_at_end(NamedContainer& container, bool older_form, api::Encoding encoding,
                   const std::shared_ptr<HttpExchange>& exchange) {
  const auto notify = [=](const TaskEnded& end) {
    exchange->answer(encoded_response(api::wait_response(end, older_form, encoding), encoding));
  };
  if (container.end) return notify(*container.end);
  std::erase_if(container.waiters, [](const auto& waiter) { return waiter.has_left(); });
  if (container.waiters.size() == kWaitersMax) {
    return exchange->answer(
        container_response(503, container.path, "has too many clients waiting for it"));
  }
  container.waiters.push_back(
      {.has_left = [exchange] { return exchange->disconnected(); }, .notify = notify});
}

}  // namespace

void ContainerCalls::handle(const api::AgentCall& call, NodeId agent, const HttpRequest& request,
                            const Exchange& exchange) {
  const auto caller = access_.authenticate(request);
  if (!caller) return exchange->answer(caller.error());
  if (!call.unsupported_reason.empty())
    return exchange->answer(refused(501, call.unsupported_reason));
  if (call.type == ContainerCallType::AttachInput) {
    return exchange->answer(refused(
        415, "ATTACH_CONTAINER_INPUT is a stream: expected Content-Type: application/recordio"));
  }
  const auto format = answer_format(call, request);
  if (!format) return exchange->answer(format.error());
  if (auto denied = denial_for_team(request.owners, request.needs_private_network, call))
    return exchange->answer(*denied);
  const Found found = call.launch ? launch(*caller, call, agent) : find(*caller, call);
  if (!found) {
    const bool removed = call.type == ContainerCallType::Remove && found.error().status == 404;
    return exchange->answer(removed ? HttpResponse() : found.error());
  }
  const Container& container = *found;
  if (call.launch) {
    container->launched = [this, weak = std::weak_ptr(container), format, exchange] {
      answer_launch(weak.lock(), *format, exchange);
    };
  } else if (call.type == ContainerCallType::Wait) {
    answer_at_end(*container, call.legacy_nested, format->encoding, exchange);
  } else if (call.type == ContainerCallType::AttachOutput) {
    feed_of(container)->add(*exchange, *format);
  } else if (container->kind == NamedContainer::Kind::Task) {
    exchange->answer(
        container_response(409, call.container, "belongs to a task; end it with `meseta kill`"));
  } else if (call.type == ContainerCallType::Kill) {
    exchange->answer(kill(container, call.signal));
  } else if (!container->end) {
    exchange->answer(
        container_response(409, call.container, "is still running; kill it and wait for it first"));
  } else {
    containers_.remove(container, [exchange] { exchange->answer({}); });
  }
}

void ContainerCalls::attach_input(const HttpRequest& head, const Exchange& exchange) {
  const auto caller = access_.authenticate(head);
  if (!caller) return exchange->answer(caller.error());
  const auto encoding = encoding_of(head, "Message-Content-Type");
  if (!encoding) return exchange->answer(encoding.error());
  const auto find_it = [this, caller, owners = head.owners](const api::AgentCall& call) -> Found {
    if (auto denied = denial_for_team(owners, false, call))
      return std::unexpected(*std::move(denied));
    return find(*caller, call);
  };
  std::make_shared<InputFeed>(exchange, *encoding, find_it)->process_records();
}

std::optional<HttpResponse> ContainerCalls::denial_for_team(const Owners& owners,
                                                            bool needs_private_network,
                                                            const api::AgentCall& call) {
  if (!owners) return std::nullopt;
  api::ContainerPath path = call.container;
  if (call.launch) path.pop_back();
  const Container container = path.empty() ? nullptr : containers_.find(path);
  // An unknown container is not denied here, because find() answers with 404 later.
  if (!container && !path.empty()) return std::nullopt;
  if (!container || !container->run.owner ||
      std::ranges::count(*owners, container->run.owner->principal.view()) == 0) {
    return refused(403, "Not authorized: the container belongs to another team");
  }
  const api::Container wants = api::container_of(*container->run.task);
  if (!wants.confined) {
    return refused(
        403,
        "Not authorized: only an admin can enter this task, because it runs without team "
        "restrictions; if the task started before those restrictions took effect, restart it");
  }
  if (call.launch) {
    // A nested container gets no more access to the machine than its parent has. But it joins the
    // parent's network, so check that the team may use that network.
    const accounts::Rights rights{.role = accounts::Role::Team,
                                  .private_network = needs_private_network};
    const auto allowed =
        accounts::check_access("", rights, {.in_private_network = !wants.private_address.empty()});
    if (!allowed) return refused(403, "Not authorized: " + allowed.error().message);
  }
  const bool changes_user =
      call.launch && !call.launch->user.empty() && call.launch->user.view() != container->user;
  if (!wants.image.empty() || !(changes_user || container->other_user)) return std::nullopt;
  return refused(403, "Not authorized: without an image, only an admin can choose the user");
}

ContainerCalls::Found ContainerCalls::find(const Subject& caller, const api::AgentCall& call) {
  api::ContainerPath path = call.container;
  if (call.launch) path.pop_back();
  Container container = containers_.find(path);
  if (!container) return std::unexpected(container_response(404, path, "is unknown"));
  // An operator may have started a container as another user inside an executor's container. The
  // executor, which is the only kind of caller with claims, must not get access to that user.
  if (!caller.claims.empty() && container->other_user) {
    return std::unexpected(container_response(403, path, "runs as a user chosen by an operator"));
  }
  if (auto denied = access_.denial(caller, call, container->user))
    return std::unexpected(*std::move(denied));
  const bool can_wait = call.type == ContainerCallType::Wait ||
                        (call.type == ContainerCallType::Kill && call.signal == SIGKILL);
  if (container->init == 0 && !container->end && !can_wait) {
    return std::unexpected(container_response(409, path, "is still being launched"));
  }
  if (container->end && (call.launch || call.type == ContainerCallType::Kill)) {
    return std::unexpected(container_response(404, path, "has ended"));
  }
  return container;
}

ContainerCalls::Found ContainerCalls::launch(const Subject& caller, api::AgentCall call,
                                             NodeId agent) {
  Found parent = nullptr;
  if (call.container.size() > 1) {
    parent = find(caller, call);
    if (!parent) return parent;
  } else if (auto denied = access_.denial(caller, call, containers_.user_of(*call.launch))) {
    return std::unexpected(*std::move(denied));
  }
  if (const Container same = containers_.find(call.container); same && !same->end) {
    return std::unexpected(container_response(call.type == ContainerCallType::Launch ? 202 : 409,
                                              call.container, "is already running"));
  }
  if (containers_.running().size() >= NamedContainers::kRunningMax) {
    return std::unexpected(refused(503, "Too many nested and standalone containers; at most " +
                                            std::to_string(NamedContainers::kRunningMax) +
                                            " can run"));
  }
  // For an executor, clear the requested user so that the container inherits the user that its
  // parent really runs as. That can be the user of the parent's image, even if the parent's user is
  // recorded as root.
  if (!caller.claims.empty()) {
    TaskInfo as_parent = *call.launch;
    as_parent.user = {};
    call.launch = make_ref(std::move(as_parent));
  }
  Container container = *parent ? containers_.launch_nested(**parent, call)
                                : containers_.launch_standalone(agent, call);
  log_.write(LogLevel::Info, "container_requested",
             {{"container", api::path_text(call.container)},
              {"user", container->user},
              {"principal", caller.principal.value_or(Text()).str()}});
  return container;
}

void ContainerCalls::answer_launch(const Container& container, const StreamFormat& format,
                                   const Exchange& exchange) {
  if (container->end) {
    return exchange->answer(container_response(
        400, container->path, "could not be launched: " + container->end->message.str()));
  }
  if (!container->session) return exchange->answer({});
  feed_of(container)->add(*exchange, format, [this, container] { containers_.kill(container); });
}

HttpResponse ContainerCalls::kill(const Container& container, int signal) {
  if (signal == SIGKILL) {
    containers_.kill(container);
    return {};
  }
  const auto sent = container->send_signal(signal);
  return sent ? HttpResponse() : refused(501, sent.error().message);
}

std::shared_ptr<OutputFeed> ContainerCalls::feed_of(const Container& container) {
  std::erase_if(feeds_, [](const auto& entry) { return entry.second.expired(); });
  std::shared_ptr<OutputFeed> feed = feeds_[container].lock();
  if (!feed) feeds_[container] = feed = std::make_shared<OutputFeed>(reactor_, container);
  return feed;
}

}  // namespace meseta
