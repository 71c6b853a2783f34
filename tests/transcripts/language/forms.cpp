#include "tests/transcripts/language/forms.hpp"

#include <algorithm>

#include "engine/event/print.hpp"
#include "engine/event/visit_body.hpp"
#include "tests/builders/stage.hpp"

namespace meseta::transcript {

namespace {

std::string without(std::string_view text, std::string_view front) {
  if (text.starts_with(front)) text.remove_prefix(front.size());
  return std::string(text);
}

std::string refuse_form(const std::optional<Duration>& refuse) {
  return refuse ? " refuse=" + print_seconds(refuse->ns) : "";
}

std::string in_double_quotes(const Text& text) { return '"' + text.str() + '"'; }

// Prints the text between the braces.
class Former {
 public:
  explicit Former(Names& names) : names_(names) {}

  // Master and agent.
  std::string operator()(const RegisterAgent& m) {
    std::string text = m.agent.valid() ? names_.of(m.agent) : "new";
    text += " " + to_string(m.info->resources);
    for (const RegisterAgent::Running& running : m.tasks) {
      text +=
          " " + task_id(running.framework, running.task->name, names_) + ":" + form(running.state);
      if (running.status_state != running.state) text += " status=" + form(running.status_state);
      if (running.status_uuid.valid()) text += ":" + names_.of(running.status_uuid);
      if (running.details) text += form(*running.details);
      if (running.since != Time{}) text += " since=" + print_seconds(running.since.ns);
      if (running.owner) text += " owner=" + word(running.owner->name);
    }
    for (const RegisterAgent::Hosted& hosted : m.executors) {
      text += " executor=" + task_id(hosted.framework, hosted.executor->name, names_);
    }
    if (!m.total.empty()) text += " total=" + to_string(m.total);
    for (const OperationStatus& status : m.outcomes) text += ", " + form(status, names_);
    if (m.incarnation > 0) text += " incarnation=" + std::to_string(m.incarnation);
    if (m.cluster.valid()) text += " cluster=" + std::to_string(m.cluster.value);
    return text;
  }
  std::string operator()(const AgentRegistered& m) { return names_.of(m.agent); }
  std::string operator()(const MissedTasks& m) {
    std::vector<std::string> tasks;
    for (const MissedTasks::Missed& missed : m.tasks) {
      tasks.push_back(task_id(missed.framework, missed.task->name, names_));
    }
    return join(tasks, " ");
  }
  std::string operator()(const Drain& m) {
    std::string text = form(m.terms);
    for (const FrameworkId spared : m.spared) text += " spared=" + names_.of(spared);
    return m.over ? "over" : without(text, " ");
  }
  std::string operator()(const ShutdownAgent& m) {
    return in_double_quotes(m.reason) + (m.gone ? " gone" : "");
  }
  std::string operator()(const RunTask& m) {
    return form(*m.task, m.framework, names_) + (m.new_executor ? " to start" : "") +
           (m.checkpoint ? " checkpoint" : "");
  }
  std::string operator()(const RunTaskGroup& m) {
    std::vector<std::string> tasks;
    for (const Ref<TaskInfo>& task : m.tasks) tasks.push_back(form(*task, m.framework, names_));
    return join(tasks, ", ") + (m.new_executor ? " to start" : "");
  }
  std::string operator()(const ExitedExecutor& m) {
    return task_id(m.framework, m.executor, names_) +
           (m.status != 0 ? " status=" + std::to_string(m.status) : "");
  }
  std::string operator()(const KillTask& m) {
    return task_id(m.framework, m.task, names_) +
           (m.grace ? " grace=" + print_seconds(m.grace->ns) : "");
  }
  std::string operator()(const ShutdownFramework& m) { return names_.of(m.framework); }
  std::string operator()(const Update& m) { return form(m.status, names_); }
  std::string operator()(const AckForward& m) {
    return task_id(m.framework, m.task, names_) + " " + names_.of(m.uuid);
  }

  std::string operator()(const ApplyOperation& m) {
    return operation(m.framework, m.operation) + names_.of(m.uuid) + " " + to_string(m.from) +
           " -> " + to_string(m.to);
  }
  std::string operator()(const OperationUpdate& m) { return form(m.status, names_); }
  std::string operator()(const OperationAckForward& m) {
    return operation(m.framework, m.operation) + names_.of(m.uuid);
  }

  // Agent and executor, and through both.
  std::string operator()(const ExecutorSubscribed& m) {
    return task_id(m.framework, m.executor->name, names_) + " " + names_.of(m.agent);
  }
  std::string operator()(const ExecutorAcknowledged& m) {
    return word(m.task) + " " + names_.of(m.said);
  }
  std::string operator()(const LaunchTasks& m) {
    std::vector<std::string> tasks;
    for (const Ref<TaskInfo>& task : m.tasks) tasks.push_back(word(task->name));
    return join(tasks, " ") + (m.tasks.front()->group ? " as a group" : "");
  }
  std::string operator()(const ShutdownExecutor& m) {
    return task_id(m.framework, m.executor, names_);
  }
  std::string operator()(const MessageToExecutor& m) {
    return task_id(m.framework, m.executor, names_) + " " + in_double_quotes(m.data);
  }
  std::string operator()(const MessageToFramework& m) {
    return task_id(m.framework, m.executor, names_) + " " + in_double_quotes(m.data);
  }

  // Master to framework.
  std::string operator()(const OperationUpdateForward& m) { return form(m.status, names_); }
  std::string operator()(const Subscribed& m) { return names_.of(m.framework); }
  std::string operator()(const FrameworkError& m) { return in_double_quotes(m.message); }
  std::string operator()(const Offers& m) {
    std::vector<std::string> offers;
    for (const Offer& offer : m.offers) offers.push_back(form(offer, names_));
    return join(offers, ", ");
  }
  std::string operator()(const Rescind& m) { return of(m.offers); }
  std::string operator()(const UpdateForward& m) { return form(m.status, names_); }
  std::string operator()(const AgentFailure& m) { return names_.of(m.agent); }
  std::string operator()(const ExecutorFailure& m) {
    return names_.of(m.agent) + " " + word(m.executor) +
           (m.status ? " status=" + std::to_string(*m.status) : "");
  }
  std::string operator()(const CallsQueued& m) {
    return std::to_string(m.waiting) + " of " + std::to_string(m.capacity);
  }

  std::string operator()(const InverseOffers& m) {
    std::vector<std::string> offers;
    for (const InverseOffer& offer : m.offers) {
      offers.push_back(form(offer, names_) + (offer.drains ? " drains" : ""));
    }
    return join(offers, ", ");
  }
  std::string operator()(const RescindInverse& m) { return of(m.offers); }

  // Master to operator.
  std::string operator()(const OperatorReply& m) {
    return std::to_string(m.call) + (m.error.empty() ? " done"
                                     : m.denied      ? " denied " + in_double_quotes(m.error)
                                                     : " refused " + in_double_quotes(m.error));
  }

  // Framework to master.
  std::string operator()(const Subscribe& m) {
    std::string text = m.framework.valid() ? names_.of(m.framework) : "new";
    text += " roles=" + join(m.info->roles, ",");
    if (!m.suppressed_roles.empty()) text += " suppressed=" + join(m.suppressed_roles, ",");
    return text;
  }
  std::string operator()(const Accept& m) {
    std::string text = of(m.offers) + refuse_form(m.refuse);
    for_each_task(m.operations, [&](const Ref<TaskInfo>& task) {
      text += " task=" + word(task->name) + " " + to_string(*task->resources);
    });
    for (const Operation& operation : m.operations) {
      if (!operation.id.empty()) text += " operation=" + word(operation.id);
    }
    return text;
  }
  std::string operator()(const Decline& m) { return of(m.offers) + refuse_form(m.refuse); }
  std::string operator()(const AcceptInverse& m) { return of(m.offers) + refuse_form(m.refuse); }
  std::string operator()(const DeclineInverse& m) { return of(m.offers) + refuse_form(m.refuse); }
  std::string operator()(const Suppress& m) { return join(m.roles, ","); }
  std::string operator()(const Revive& m) { return join(m.roles, ","); }
  std::string operator()(const Kill& m) { return claim(m.task, m.agent); }
  std::string operator()(const Reconcile& m) {
    std::vector<std::string> claims;
    for (const Reconcile::Claim& c : m.tasks) claims.push_back(claim(c.task, c.agent));
    return join(claims, " ");
  }
  std::string operator()(const Teardown&) { return ""; }
  std::string operator()(const Ack& m) { return claim(m.task, m.agent) + " " + names_.of(m.uuid); }

 private:
  std::string of(const std::vector<OfferId>& ids) {
    std::vector<std::string> offers;
    for (const OfferId id : ids) offers.push_back(names_.of(id));
    return join(offers, ",");
  }
  // Empty if the operation has no id.
  std::string operation(FrameworkId framework, const Text& name) {
    return name.empty() ? "" : task_id(framework, name, names_) + " ";
  }
  std::string claim(const Text& task, AgentId agent) {
    return word(task) + (agent.valid() ? "@" + names_.of(agent) : "");
  }

  Names& names_;
};

}  // namespace

std::string form(const Body& body, Names& names) {
  std::string text;
  visit_body(body, [&](const auto& message) {
    if constexpr (requires { Former(names)(message); }) {
      text = std::string(message.kName) + "{" + Former(names)(message) + "}";
    } else {
      text = print(body);
    }
  });
  return text;
}

std::string form(const Want& want, Names& names) {
  switch (want.verb) {
    case Want::Verb::Send:
      return "send " + names.of(want.session) + " " + form(want.body, names);
    case Want::Verb::Open:
      return "open " + names.of(want.peer);
    case Want::Verb::Close:
      return "close " + names.of(want.session);
    case Want::Verb::Persist:
      return "persist " + form(*want.record, names);
    case Want::Verb::Watch:
      return "watch " + names.of(want.peer) + " every " + print_seconds(want.span.ns) +
             ", silent after " + std::to_string(want.kind);
    case Want::Verb::Unwatch:
      return "unwatch " + names.of(want.peer);
    case Want::Verb::Launch: {
      const auto& launch = want.body.as<RunTask>();
      return "launch " + form(*launch.task, launch.framework, names) +
             (launch.checkpoint ? " checkpoint" : "");
    }
    case Want::Verb::Check: {
      const auto& run = want.body.as<RunTask>();
      const bool health = want.kind == static_cast<std::uint32_t>(CheckPurpose::Health);
      return "check " + task_id(run.framework, run.task->name, names) + (health ? " health" : "");
    }
    case Want::Verb::Recover:
    case Want::Verb::Reap: {
      const auto& task = want.body.as<KillTask>();
      return (want.verb == Want::Verb::Reap ? "reap " : "recover ") +
             task_id(task.framework, task.task, names);
    }
    case Want::Verb::Resize: {
      const auto& run = want.body.as<RunTask>();
      return "resize " + task_id(run.framework, run.task->name, names) + " " +
             amount(*run.task->resources);
    }
    case Want::Verb::Kill: {
      const auto& kill = want.body.as<KillTask>();
      return "kill " + task_id(kill.framework, kill.task, names) +
             " grace=" + print_seconds(want.span.ns);
    }
    default:
      return print(want);
  }
}

std::string form(const DrainTerms& terms) {
  std::string text;
  if (terms.grace_max) text += " grace=" + print_seconds(terms.grace_max->ns);
  return terms.mark_gone ? text + " gone" : text;
}

std::string form(CheckKind kind) {
  constexpr const char* kKinds[] = {"none", "command", "http", "tcp"};
  return kKinds[static_cast<std::size_t>(kind)];
}

std::string form(const CheckTerms& check) {
  return form(check.kind) + ":" + print_seconds(check.delay.ns) + ":" +
         print_seconds(check.interval.ns);
}

std::string form(const Supervision& terms) {
  std::string text;
  if (terms.completion_max != Duration{}) {
    text += " completion=" + print_seconds(terms.completion_max.ns);
  }
  if (terms.status.kind != CheckKind::None) text += " check=" + form(terms.status);
  if (terms.health.kind == CheckKind::None) return text;
  return text + " health=" + form(terms.health) + ":" + print_seconds(terms.health_grace.ns) + ":" +
         std::to_string(terms.failures_max);
}

std::string form(const StatusDetails& details) {
  std::string text;
  if (details.data.size() > 100) {
    text += " bytes=" + std::to_string(details.data.size());
  } else if (!details.data.empty()) {
    text += " data=" + word(details.data);
  }
  if (!details.known.empty()) text += " healthy=" + word(details.known);
  if (details.healthy) text += *details.healthy ? " healthy=yes" : " healthy=no";
  if (details.check.kind == CheckKind::None) return text;
  const std::optional<std::int32_t> value = details.check.value;
  return text + " check=" + form(details.check.kind) + ":" +
         (value ? std::to_string(*value) : "none");
}

std::string form(const Machine& machine) {
  return machine.hostname.str() + (machine.ip.empty() ? "" : "/" + machine.ip.str());
}

std::string form(const Unavailability& unavailability) {
  std::string text = "from " + print_seconds((unavailability.start - Stage::kBeginning).ns);
  if (unavailability.duration > Duration{}) {
    text += " for " + print_seconds(unavailability.duration.ns);
  }
  return text;
}

std::string form(const Offer& offer, Names& names) {
  std::string text = names.of(offer.id) + " " + names.of(offer.agent);
  if (offer.role.view() != "*") text += " " + offer.role.str();
  text += " " + to_string(offer.resources);
  return offer.unavailability.empty() ? text : text + " away " + form(offer.unavailability);
}

std::string form(const InverseOffer& offer, Names& names) {
  return names.of(offer.id) + " " + names.of(offer.agent) + " away " + form(offer.unavailability);
}

std::string form(const TaskInfo& task, FrameworkId framework, Names& names) {
  std::string text = task_id(framework, task.name, names) + " " + names.of(task.agent) + " " +
                     (task.resources ? amount(*task.resources) : "nothing");
  if (task.resources && !task.resources->cards().empty()) {
    text += " cards=" + to_string(task.resources->cards());
  }
  if (!task.role.empty()) text += " role=" + task.role.str();
  if (!task.user.empty()) text += " user=" + task.user.str();
  if (task.executor) {
    text += " executor=" + word(task.executor->name) + " " + amount(task.executor->resources);
  }
  if (task.kill_grace != Duration{}) text += " grace=" + print_seconds(task.kill_grace.ns);
  return task.supervision ? text + form(*task.supervision) : text;
}

std::string form(const StatusUpdate& status, Names& names) {
  std::string text = task_id(status.framework, status.task, names);
  if (status.agent.valid()) text += " " + names.of(status.agent);
  text += " " + form(status.state);
  if (status.uuid.valid()) text += " " + names.of(status.uuid);
  if (status.latest_state != status.state) text += " latest=" + form(status.latest_state);
  text += " source=" + form(status.source);
  if (status.reason != StatusReason::None) text += " reason=" + form(status.reason);
  if (!status.message.empty()) text += " " + in_double_quotes(status.message);
  return status.details ? text + form(*status.details) : text;
}

std::string form(const OperationStatus& status, Names& names) {
  std::string text;
  if (!status.operation.empty()) text = task_id(status.framework, status.operation, names) + " ";
  if (status.agent.valid()) text += names.of(status.agent) + " ";
  text += without(to_string(status.state), "OPERATION_");
  if (status.uuid.valid()) text += " " + names.of(status.uuid);
  if (!status.converted.empty()) text += " " + to_string(status.converted);
  if (!status.message.empty()) text += " " + in_double_quotes(status.message);
  return text;
}

std::string form(TaskState state) { return without(to_string(state), "TASK_"); }
std::string form(StatusReason reason) { return without(to_string(reason), "REASON_"); }
std::string form(StatusSource source) { return without(to_string(source), "SOURCE_"); }

std::string amount(const Resources& resources) {
  return resources.empty() ? "nothing" : to_string(resources);
}
std::string amount(const Quantities& quantities) {
  const std::string text = to_string(quantities);
  return text.empty() ? "nothing" : text;
}

std::string task_id(FrameworkId framework, const Text& task, Names& names) {
  return names.of(framework) + "." + word(task);
}

std::string word(const Text& text) {
  const auto plain = [](char c) { return c > ' ' && c < 0x7f && c != '"' && c != '='; };
  const std::string_view bytes = text.view();
  if (!bytes.empty() && std::all_of(bytes.begin(), bytes.end(), plain)) return text.str();
  return in_double_quotes(text);
}

std::string join(const std::vector<std::string>& words, const char* between) {
  std::string text;
  for (const std::string& one : words) text += (text.empty() ? "" : between) + one;
  return text;
}

std::string join(const std::vector<Text>& texts, const char* between) {
  std::vector<std::string> words;
  for (const Text& text : texts) words.push_back(text.str());
  return join(words, between);
}

}  // namespace meseta::transcript
