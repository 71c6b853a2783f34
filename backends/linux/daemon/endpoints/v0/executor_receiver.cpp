#include "backends/linux/daemon/endpoints/v0/executor_receiver.hpp"

#include <algorithm>
#include <utility>

#include "api/codec/ids.hpp"
#include "backends/linux/daemon/endpoints/v0/executor_pid_file.hpp"

namespace meseta {

namespace {

constexpr Duration kLinkCheckInterval = milliseconds(250);
constexpr Duration kDeferredEndInterval = milliseconds(10);

bool container_has(const api::ContainerFacts& container, std::uint32_t ip) {
  const auto is_it = [&](const std::string& text) { return parse_ipv4(text) == ip; };
  const auto has_it = [&](const api::NetworkStatus& network) {
    return std::any_of(network.addresses.begin(), network.addresses.end(), is_it);
  };
  return is_it(container.ip) ||
         std::any_of(container.networks.begin(), container.networks.end(), has_it);
}

TaskId executor_process(const api::v0::ExecutorIds& ids) {
  return {api::framework_id(ids.framework), process_name(Text(ids.executor))};
}

// Returns true if the executor has registered before. The phase alone does not show this, because
// every executor is in the phase Starting again after the agent has restarted.
bool has_registered(const CustomExecutor& executor) {
  const auto reported = [](const CustomExecutor::Task& task) { return task.given && !task.silent; };
  return executor.phase != CustomExecutor::Phase::Starting ||
         std::any_of(executor.tasks.begin(), executor.tasks.end(), reported);
}

}  // namespace

ExecutorReceiver::ExecutorReceiver(const RemoteExecutor::Host& host, const Agent& agent,
                                   Messenger& messenger, EventLog& log, Options options)
    : host_(host), agent_(agent), messenger_(messenger), log_(log), options_(std::move(options)) {
  messenger_.receive_at(options_.pid.id, [this](const auto& incoming) { receive(incoming); });
  const auto ended = [this](NodeId node, const TaskEnded& end) {
    return node == host_.agent && defer(end);
  };
  host_.launcher.add_listener({.started = nullptr, .ended = ended});
  schedule_maintenance();
}

void ExecutorReceiver::receive(const Messenger::Incoming& incoming) {
  recover();
  const auto link = links_.find(incoming.from);
  const api::v0::ExecutorIds sender = link == links_.end()
                                          ? api::v0::ExecutorIds{.agent = to_string(agent_.id())}
                                          : link->second->identity().ids;
  auto message = api::v0::read_from_executor(incoming.name, incoming.body, sender);
  if (!message) return messenger_.drop(incoming, message.error().message);
  const api::v0::ExecutorIds& ids = message->ids;
  if (options_.tokens_required) {
    return reject(incoming,
                  "--authenticate-http-executors requires a token, but the v0 protocol does not "
                  "support tokens; use Meseta's libmesos, or the v1 API");
  }
  if (message->kind == api::v0::FromExecutor::Kind::Register)
    return handle_registration(incoming, *std::move(message));
  if (link == links_.end() || ids.framework != sender.framework || ids.executor != sender.executor)
    return reject(incoming, "this executor has not registered with this pid");
  // Check the sender's address only on a new connection. A container that has ended has no address,
  // so the check would reject the executor's last messages.
  if (!link->second->has_connection_of(incoming)) {
    if (const auto near = check_origin(incoming, sender); !near)
      return messenger_.drop(incoming, near.error().message);
  }
  link->second->receive(incoming, *std::move(message));
}

void ExecutorReceiver::handle_registration(const Messenger::Incoming& incoming,
                                           api::v0::FromExecutor message) {
  const auto executor = find_expected(message.ids);
  if (!executor) return reject(incoming, executor.error().message);
  if (const auto near = check_origin(incoming, message.ids); !near) {
    if (early_.size() >= kEarlyMax ||
        host_.launcher.find_started(host_.agent, executor_process(message.ids)))
      return reject(incoming, near.error().message);
    EarlyRegistration early{incoming, std::move(message)};
    early.incoming.name = "mesos.internal.RegisterExecutorMessage";
    early.incoming.body = {};
    early_.insert_or_assign(incoming.from, std::move(early));
    return schedule_maintenance();
  }
  ExecutorLink& link = add(**executor, incoming.from, incoming.to);
  if ((*executor)->checkpoint) {
    if (const auto stored = store_executor_pid(folder_of(**executor), incoming.from); !stored) {
      log_.write(LogLevel::Warning, "v0_executor_not_stored",
                 {{"framework", message.ids.framework},
                  {"executor", message.ids.executor},
                  {"why", stored.error().message}});
    }
  }
  link.receive(incoming, std::move(message));
}

void ExecutorReceiver::reject(const Messenger::Incoming& incoming, const std::string& why) {
  messenger_.drop(incoming, why);
  // With --v0-networks, another machine can send messages under the pid of a real executor. Do not
  // send ShutdownExecutor in that case, because it would stop the real executor.
  const bool claimed = !incoming.local && incoming.peer_ip != incoming.from.ip;
  if (!claimed) messenger_.send(incoming.to, incoming.from, api::v0::shutdown_unknown_executor());
}

const CustomExecutor* ExecutorReceiver::find(const api::v0::ExecutorIds& ids) const {
  const FrameworkId framework = api::framework_id(ids.framework);
  const Text name(ids.executor);
  const auto& all = agent_.custom_executors().all();
  const auto executor = std::find_if(all.begin(), all.end(), [&](const CustomExecutor& one) {
    return one.framework == framework && one.info->name == name;
  });
  return executor == all.end() ? nullptr : &*executor;
}

Result<const CustomExecutor*> ExecutorReceiver::find_expected(
    const api::v0::ExecutorIds& ids) const {
  const std::string container = host_.launcher.container_of(
      host_.agent, api::framework_id(ids.framework), Text(ids.executor));
  const CustomExecutor* const executor = find(ids);
  if (container.empty() || executor == nullptr)
    return refuse("this agent runs no executor with these ids");
  if (executor->phase == CustomExecutor::Phase::Ending)
    return refuse("the executor is being shut down");
  // Also look for an existing link, because the agent may not have handled the first registration
  // yet.
  const bool linked = std::any_of(links_.begin(), links_.end(), [&](const auto& one) {
    return one.second->identity().container == container;
  });
  if (linked || has_registered(*executor)) return refuse("the executor has already registered");
  return executor;
}

Result<void> ExecutorReceiver::check_origin(const Messenger::Incoming& incoming,
                                            const api::v0::ExecutorIds& ids) const {
  if (incoming.local) return {};
  const auto container = host_.launcher.find_container(host_.agent, executor_process(ids), "");
  if (container && container_has(*container, incoming.peer_ip)) return {};
  return refuse("it comes neither from the agent's machine nor from the executor's container");
}

// Creates the link for an executor. An existing link with the same pid is dropped, because its
// executor has ended or at least released its port.
ExecutorLink& ExecutorReceiver::add(const CustomExecutor& executor, const Pid& pid,
                                    const Pid& own) {
  std::unique_ptr<ExecutorLink>& link = links_[pid];
  if (link) abandon(*link, "another executor now uses its pid");
  const Text& name = executor.info->name;
  link = std::make_unique<ExecutorLink>(
      host_, messenger_, log_,
      ExecutorLink::Identity{
          .ids = {to_string(agent_.id()), known_as(executor.framework, executor.owner), name.str()},
          .framework = executor.framework,
          .container = host_.launcher.container_of(host_.agent, executor.framework, name),
          .pid = pid,
          .agent = own});
  schedule_maintenance();
  return *link;
}

TaskFolder ExecutorReceiver::folder_of(const CustomExecutor& executor) const {
  return {options_.work, executor.framework, process_name(executor.info->name)};
}

// Recreates the links to the executors that survived a restart of the agent. It runs once, as soon
// as the agent has an id, which shows that the agent has read its checkpoint.
void ExecutorReceiver::recover() {
  if (recovered_ || !agent_.id().valid()) return;
  recovered_ = true;
  for (const CustomExecutor& executor : agent_.custom_executors().all()) {
    const auto pid = executor.recovered ? stored_executor_pid(folder_of(executor)) : std::nullopt;
    if (!pid) continue;
    if (*pid) {
      add(executor, **pid, options_.pid);
      continue;
    }
    log_.write(LogLevel::Warning, "v0_executor_lost",
               {{"framework", known_as(executor.framework, executor.owner)},
                {"executor", executor.info->name.str()},
                {"why", pid->error().message}});
  }
}

// A driver does not wait for acknowledgements before it exits, so the agent can notice the exit
// before it has read the executor's last updates.
bool ExecutorReceiver::defer(const TaskEnded& ended) {
  const bool unread = std::any_of(links_.begin(), links_.end(), [&](const auto& one) {
    const ExecutorLink::Identity& identity = one.second->identity();
    return identity.framework == ended.framework &&
           process_name(Text(identity.ids.executor)) == ended.task && one.second->drain();
  });
  if (!unread) return false;
  host_.reactor.after(kDeferredEndInterval, [this, ended] {
    if (defer(ended)) return;
    host_.reactor.loop().post(host_.agent, TaskEnded(ended), host_.reactor.clock().now());
    host_.reactor.schedule_turn();
  });
  return true;
}

void ExecutorReceiver::schedule_maintenance() {
  if (!std::exchange(maintenance_scheduled_, true))
    host_.reactor.after(kLinkCheckInterval, [this] { maintain_links(); });
}

// Runs periodically. It retries early registrations, reminds executors to reconnect, and removes
// the links that are overdue or not needed. Polling is necessary because a container can end
// without breaking its link, if its network is removed first.
void ExecutorReceiver::maintain_links() {
  maintenance_scheduled_ = false;
  recover();
  for (auto& [pid, early] : std::exchange(early_, {}))
    handle_registration(early.incoming, std::move(early.message));
  for (auto next = links_.begin(); next != links_.end();) {
    ExecutorLink& link = *next->second;
    const bool needed = is_needed(link);
    if (needed ? !is_overdue(link) : link.drain()) {
      if (needed) link.request_reconnect();
      ++next;
    } else {
      abandon(link, "it did not reregister within --executor-reregistration-timeout");
      next = links_.erase(next);
    }
  }
  if (!recovered_ || !links_.empty()) schedule_maintenance();
}

bool ExecutorReceiver::is_needed(const ExecutorLink& link) const {
  const ExecutorLink::Identity& identity = link.identity();
  return !link.replaced() && !identity.container.empty() &&
         host_.launcher.container_of(host_.agent, identity.framework,
                                     Text(identity.ids.executor)) == identity.container;
}

// Returns true if the executor has failed to reregister in time after its link broke. An executor
// that has no tasks, or is in its shutdown grace period, is exempt, because it may stop its driver
// while it cleans up.
bool ExecutorReceiver::is_overdue(const ExecutorLink& link) const {
  const Time now = host_.reactor.clock().now();
  if (now - link.broken_at().value_or(now) <= options_.reconnect_timeout) return false;
  const CustomExecutor* const executor = find(link.identity().ids);
  return executor != nullptr && !executor->tasks.empty() &&
         executor->phase != CustomExecutor::Phase::Ending;
}

// Ends the executor's session, and kills the executor if it is still running. Otherwise the tasks
// of an unreachable executor could never be killed.
void ExecutorReceiver::abandon(ExecutorLink& link, const std::string& why) {
  link.end_session();
  if (!is_needed(link)) return;
  const api::v0::ExecutorIds& ids = link.identity().ids;
  log_.write(LogLevel::Warning, "v0_executor_lost",
             {{"framework", ids.framework},
              {"executor", ids.executor},
              {"why", link.identity().pid.str() + ": " + why}});
  const TaskId process = executor_process(ids);
  host_.launcher.kill(host_.agent, process.framework, process.name, {});
}

}  // namespace meseta
