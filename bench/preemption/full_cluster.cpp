#include "bench/preemption/full_cluster.hpp"

#include <algorithm>
#include <string>

#include "engine/base/choices.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::bench {

namespace {

constexpr std::uint32_t kBatchRoles = 8;
constexpr std::uint32_t kTasksPerAgent = 30;
constexpr FrameworkId kUrgent{1, kBatchRoles};
constexpr SessionId kUrgentSession{1};
constexpr SessionId kScrapSession{2};
constexpr std::uint32_t kFirstAgentSession = 3;

Text role_of(std::uint32_t framework) {
  return Text(framework == kUrgent.number ? "urgent" : "batch" + std::to_string(framework));
}

Ref<FrameworkInfo> info_of(std::uint32_t framework) {
  return make_ref(FrameworkInfo{.name = role_of(framework),
                                .user = Text("nobody"),
                                .roles = {role_of(framework)},
                                .failover_timeout = days(7),
                                .capabilities = {.gpu_resources = true}});
}

MasterOptions with_quotas(MasterOptions options, std::uint32_t agents, bool lend) {
  std::vector<QuotaConfig>& quotas = options.allocator.quotas;
  for (std::uint32_t i = 0; i <= kBatchRoles; ++i)
    quotas.push_back({.role = role_of(i), .priority_max = 100});
  if (!lend) return options;
  for (QuotaConfig& quota : quotas) quota.guarantees = {{KnownName::Cpus, Quantity::whole(agents)}};
  quotas.back().guarantees = {{KnownName::Cpus, Quantity::whole(std::int64_t{10} * agents)}};
  quotas.back().lend = true;
  return options;
}

RegisterAgent with_tasks(const AgentAdmitted& agent, Time now) {
  RegisterAgent message{agent.agent, agent.info};
  Resources left = agent.info->resources - *parse_resources(FullCluster::kScrap);
  for (std::uint32_t i = 0; i < kTasksPerAgent; ++i) {
    const auto below = [&](std::uint32_t end, const char* what) {
      return static_cast<std::uint32_t>(Choices(1).below(end, Site(what), agent.agent.number, i));
    };
    const bool last = i + 1 == kTasksPerAgent;
    const std::int64_t milli = 500 << below(4, "cpus");
    Resources used(Resource::of(KnownName::Cpus, Quantity{milli}));
    used.add(Resource::of(KnownName::Mem, Quantity{milli * (2048 << below(3, "mem"))}));
    used.add(Resource::of(KnownName::Ports, Ranges({{31'000 + i, 31'000 + i}})));
    if (i < 16) {
      Cards half;
      half.set(i / 2, 500);
      used.add(Resource::of(half));
    }
    if (!last) left -= used;
    TaskInfo task{.name = Text(std::to_string(agent.agent.number * kTasksPerAgent + i)),
                  .agent = agent.agent,
                  .resources = make_ref(last ? left : used),
                  .priority = last ? 100 : below(4, "priority")};
    message.tasks.push_back({.framework = {1, below(kBatchRoles, "role")},
                             .task = make_ref(std::move(task)),
                             .state = TaskState::Running,
                             .since = now - seconds(below(86'400, "age"))});
  }
  return message;
}

}  // namespace

template <class T>
void FullCluster::tell(SessionId session, T content) {
  master_.handle({bodies_.make(std::move(content)), session, NodeId{session.value}}, now_, out_);
  for (const Want& want : out_.wants()) {
    if (want.verb == Want::Verb::Arm) alarms_[{want.kind, want.owner}] = want.at;
    if (want.verb == Want::Verb::Disarm) alarms_.erase({want.kind, want.owner});
    if (want.verb == Want::Verb::Persist) ticket_ = want.owner;
    if (want.body.is<KillTask>()) {
      const auto& kill = want.body.as<KillTask>();
      victims_.push_back({kill.framework, {1, want.session.value - kFirstAgentSession}, kill.task});
    } else if (want.body.is<Offers>() && want.session == kUrgentSession) {
      for (const Offer& offer : want.body.as<Offers>().offers) offers_.push_back(offer);
    }
  }
  out_.clear();
}

FullCluster::FullCluster(std::uint32_t agents, MasterOptions options, bool lend)
    : master_(with_quotas(std::move(options), agents, lend)) {
  const Resources total =
      *parse_resources("cpus:96;mem:786432;gpus:8;ports:[31000-31029]")->with_whole_cards();
  std::vector<AgentAdmitted> admitted;
  for (std::uint32_t i = 0; i < agents; ++i) {
    admitted.push_back(
        {{1, i}, make_ref(AgentInfo{.hostname = Text(std::to_string(i)), .resources = total})});
  }
  std::vector<Record> records(admitted.begin(), admitted.end());
  for (std::uint32_t i = 0; i <= kBatchRoles; ++i)
    records.emplace_back(FrameworkAdmitted{{1, i}, info_of(i)});
  tell({}, Elected{Epoch{2}, std::move(records)});
  for (std::uint32_t i = 0; i < agents; ++i)
    tell(SessionId{kFirstAgentSession + i}, with_tasks(admitted[i], now_));
  CHECK(master_.tasks() == std::size_t{agents} * kTasksPerAgent);
  tell(kUrgentSession, Subscribe{.framework = kUrgent, .info = info_of(kUrgent.number)});
  tell({}, Stored{ticket_});
  // The first demand of a master makes it index its agents.
  demand({.name = Text("first"), .resources = *parse_resources(kScrap)}, 1);
  launch(1);
  end_launched();
}

void FullCluster::offer_scraps() {
  tell(kScrapSession, Subscribe{.framework = {1, 0}, .info = info_of(0)});
  tell({}, Stored{ticket_});
  while (master_.offers() < master_.agents().size()) next_alarm();
}

void FullCluster::demand(const DemandShape& shape, std::uint32_t count) {
  tell(kUrgentSession, RequestOffers{{.role = role_of(kUrgent.number),
                                      .shapes = {{make_ref(shape), count}},
                                      .offer_copies_max = 1}});
}

void FullCluster::next_alarm() {
  const auto next =
      std::ranges::min_element(alarms_, {}, [](const auto& alarm) { return alarm.second; });
  CHECK(next != alarms_.end() && next->second < Time{} + days(3));
  const Alarm alarm{next->first.first, next->first.second};
  now_ = std::max(now_, next->second);
  alarms_.erase(next);
  tell({}, alarm);
}

bool FullCluster::decided() const {
  const ShapeOutlook outlook = master_.outlook(kUrgent, role_of(kUrgent.number), now_).at(0);
  return outlook.waiting == 0 || outlook.wait_reason != PreemptionWaitReason::None;
}

void FullCluster::update(const Task& task, TaskState state) {
  const Uuid uuid{1, static_cast<std::uint64_t>(state)};
  tell(SessionId{kFirstAgentSession + task.agent.number}, Update{{.framework = task.framework,
                                                                  .agent = task.agent,
                                                                  .task = task.name,
                                                                  .uuid = uuid,
                                                                  .state = state,
                                                                  .latest_state = state}});
  if (task.framework == kUrgent) tell(kUrgentSession, Ack{task.agent, task.name, uuid});
}

void FullCluster::end_victims() {
  for (const Task& task : std::exchange(victims_, {})) update(task, TaskState::Gone);
}

void FullCluster::launch(std::uint32_t count) {
  while (offers_.size() < count) next_alarm();
  for (const Offer& offer : std::exchange(offers_, {})) {
    const Text name(std::to_string(offer.id.number));
    const auto task = make_ref(
        TaskInfo{.name = name, .agent = offer.agent, .resources = make_ref(offer.resources)});
    tell(kUrgentSession, launch_on({offer.id}, {task}, Duration{}));
    launched_.push_back({kUrgent, offer.agent, name});
    update(launched_.back(), TaskState::Running);
    digest_.fold(offer.agent.word());
  }
  CHECK(stats().refusals == 0);
}

void FullCluster::end_launched() {
  for (const Task& task : std::exchange(launched_, {})) update(task, TaskState::Finished);
}

}  // namespace meseta::bench
