#include "services/reconcile/instance_launch.hpp"

#include <algorithm>
#include <utility>

#include "engine/resources/text_form.hpp"
#include "services/network/port_check.hpp"
#include "services/offer_share.hpp"

namespace meseta::services {

namespace {

constexpr Duration kFirstCheckDelay = milliseconds(500);

Ref<Supervision> supervision_of(const TaskSpec& task, const Instance& instance) {
  Supervision supervision{.completion_max = task.run_time_max};
  if (const Health& health = task.health; health.kind != CheckKind::None) {
    supervision.health = {.kind = health.kind,
                          .delay = std::min(kFirstCheckDelay, health.interval),
                          .interval = health.interval,
                          .timeout = health.timeout};
    supervision.health_grace = health.grace;
    // The launcher applies the interval and the timeout of the image's HEALTHCHECK itself.
    if (health.follows_image()) {
      supervision.health = {
          .kind = health.kind, .delay = {}, .interval = kFirstCheckDelay, .timeout = {}};
      supervision.health_grace = {};
    }
    // The agent must never kill the task for failed checks. The scheduler counts the failures, and
    // kills one instance at a time.
    supervision.failures_max = INT32_MAX;
  }
  if (instance.port_closed) supervision.status = kPortCheck;
  return supervision == Supervision() ? nullptr : make_ref(supervision);
}

Resources parsed(const std::string& text) { return parse_resources(text).value_or(Resources()); }

Ref<Resources> take_part(Resources& left, const std::string& amounts) {
  Resources part = share_of(left, parsed(amounts).scalars(), {}, 0).value_or(Share()).resources;
  left -= part;
  return make_ref(std::move(part));
}

}  // namespace

Resources resources_of(const TaskSpec& task) {
  Resources all = parsed(task.resources);
  for (const Companion* const companion : companions_of(task)) all += parsed(companion->resources);
  return all;
}

Resources further_gpus(const TaskSpec& task, const AgentInfo& agent) {
  Resources further;
  if (!task.container.all_gpus) return further;
  const Quantity requested = resources_of(task).gpus();
  if (agent.resources.gpus() > requested)
    further.add(Resource::of(KnownName::Gpus, agent.resources.gpus() - requested));
  return further;
}

std::vector<const Companion*> companions_of(const TaskSpec& task) {
  std::vector<const Companion*> all;
  all.reserve(task.before.size() + task.sidecars.size());
  for (const Companion& step : task.before) all.push_back(&step);
  for (const Companion& sidecar : task.sidecars) all.push_back(&sidecar);
  return all;
}

Operation launch_of(const TaskSpec& task, const Instance& instance, const Resources& resources,
                    Payloads payloads) {
  TaskInfo main{.name = instance.task,
                .agent = instance.agent,
                .resources = make_ref(resources),
                .role = Text(task.role),
                .user = Text(task.user),
                .kill_grace = task.stop_grace,
                .payload = payloads.task,
                .supervision = supervision_of(task, instance),
                .priority = task.priority};
  if (!task.is_group()) return {.content = Operation::Launch{{make_ref(std::move(main))}}};
  Resources left = resources;
  main.resources = take_part(left, task.resources);
  const std::vector<const Companion*> companions = companions_of(task);
  payloads.companions.resize(companions.size());
  Operation::LaunchGroup group;
  for (std::size_t i = 0; i < companions.size(); ++i) {
    TaskInfo other = main;
    other.name = Text(instance.task.str() + "." + companions[i]->name);
    other.resources = take_part(left, companions[i]->resources);
    if (!companions[i]->user.empty()) other.user = Text(companions[i]->user);
    other.payload = payloads.companions[i];
    other.supervision = nullptr;
    group.tasks.push_back(make_ref(std::move(other)));
  }
  if (task.container.all_gpus) {
    const Resources gpus =
        left.filter([](const Resource& one) { return one.name.is(KnownName::Gpus); });
    main.resources = make_ref(*main.resources + gpus);
    left -= gpus;
  }
  group.tasks.push_back(make_ref(std::move(main)));
  group.executor = make_ref(
      ExecutorInfo{.name = instance.task, .resources = left, .payload = payloads.executor});
  return {.content = std::move(group)};
}

}  // namespace meseta::services
