#include "tests/transcripts/language/master/master_subject.hpp"

namespace meseta::transcript {

std::span<const Command<MasterSubject>> MasterSubject::commands() {
  using S = MasterSubject;
  static constexpr Command<S> kCommands[] = {
      {"options [offer_timeout=TIME] [reregister_timeout=TIME] [interval=TIME] "
       "[weights=ROLE:N,...] [tasks_per_call_max=N] [machines_max=N] [region=REGION] "
       "[recovery_agents_milli=N] "
       "[recovery_timeout=TIME] [removals_per_million=N] [removals_max=N] [removal_interval=TIME] "
       "[unreachable_max=N] "
       "[permissive=no]",
       &S::options, "what the operator chose; before the first elect"},
      {"acl ACTION WHO,...|ANY|NONE OBJECT,...|ANY|NONE", &S::acl,
       "one more ACL; before the first elect"},
      {"rate-limits [PRINCIPAL[:INTERVAL[:CAPACITY]]]... [others=INTERVAL[:CAPACITY]] "
       "[soft=PERCENT]",
       &S::rate_limits, "how fast frameworks may call; before the first elect"},

      {"elect [epoch=N] [cluster=N] [lost]", &S::elect,
       "leads from now on, with what the store holds; lost: the store is empty"},
      {"depose", &S::depose, "another one leads"},
      {"crash", &S::crash, "another master process takes the place, and does not lead yet"},

      {"register AGENT [executor=NAME RESOURCES]... [TOTAL] [now=TOTAL] [outcomes=OPERATION,...] "
       "[tasks=TASK:STATE[:UUID],...] [id=AGENT|none] [session=new] "
       "[process=new] [hostname=NAME] [ip=IP] [attributes=ATTRIBUTES] [domain=DOMAIN] "
       "[principal=NAME] [port=PORT] [cluster=N] [earlier] [owners]",
       &S::register_agent,
       "greets, under the id it was told; TOTAL where it is new or has changed, now= what "
       "operations "
       "made of it, executors those of the first framework; earlier: an agent of an earlier "
       "release; owners: it describes the frameworks of its tasks"},
      {"close PEER", &S::close, "the session of an agent, a framework or an operator is lost"},

      {"accept FRAMEWORK OFFERS|none [refuse=TIME] [agent=AGENT] [role=ROLE] [grace=TIME] "
       "[completion=TIME] [check=CHECK] [health=CHECK] [user=USER] [[id=ID] OPERATION|task=NAME "
       "RESOURCES|nothing]...",
       &S::accept,
       "does this with the offers, in this order, and declines the rest; an OPERATION is "
       "reserve=, unreserve=, create= or destroy=RESOURCES, grow=VOLUME ADDITION, shrink=VOLUME "
       "MB; or executor= or group=NAME RESOURCES, for the tasks that follow"},
      {"decline FRAMEWORK OFFERS [refuse=TIME]", &S::decline, "gives offers back"},

      {"schedule [MACHINES@START[+DURATION]]... [as=PEER]", &S::schedule,
       "an operator's: these machines will be away, from so long after the beginning, and no "
       "others"},
      {"down MACHINES [as=PEER]", &S::down, "an operator's: these are down now"},
      {"up MACHINES [as=PEER]", &S::up, "an operator's: these are back, and leave the schedule"},
      {"accept-inverse FRAMEWORK OFFERS [refuse=TIME]", &S::accept_inverse,
       "will be gone from there in time"},
      {"decline-inverse FRAMEWORK OFFERS [refuse=TIME]", &S::decline_inverse, "may not be"},

      {"update TASK STATE [latest=STATE] [uuid=none|again] [from=AGENT] [framework=FRAMEWORK] "
       "[source=SOURCE] [reason=REASON] [healthy=TEXT] [http=STATUS]",
       &S::update, "its agent, or another, reports a status"},
      {"ack TASK [uuid=UUID] [by=FRAMEWORK]", &S::ack, "acknowledges what was heard of it last"},
      {"kill FRAMEWORK TASK[@AGENT] [grace=TIME]", &S::kill, "wants it ended"},
      {"reconcile FRAMEWORK [TASK[@AGENT]]...", &S::reconcile,
       "asks about these tasks, or about all"},

      {"state", &S::state, "what the master knows"},
      {"counters", &S::counters, "what it counted and is not zero: calls refused, runs, ..."},
      {"calls", &S::calls, "what became of the calls of each principal"},
  };
  return kCommands;
}

MasterSubject::MasterSubject() : master_(std::make_unique<Master>(options_)) { replace(*master_); }

bool MasterSubject::run_own(Words& words) {
  return run_from(commands(), *this, words) || run_from(framework_commands(), *this, words) ||
         run_from(operation_commands(), *this, words) || run_from(agent_calls(), *this, words) ||
         run_from<OperatorSubject>(operator_commands(), *this, words);
}

std::string MasterSubject::own_manual() const {
  return manual_of(commands()) + manual_of(framework_commands()) + manual_of(operation_commands()) +
         manual_of(agent_calls()) + manual_of(operator_commands());
}

void MasterSubject::learn(const Want& want) {
  if (want.verb == Want::Verb::Persist) {
    // The id gets the name of the peer that it is assigned to.
    const auto* agent = std::get_if<AgentAdmitted>(&*want.record);
    if (agent != nullptr && !names_.agents.known(agent->agent)) {
      names_.agents.bind_next(greeting_, agent->agent);
    }
    const auto* framework = std::get_if<FrameworkAdmitted>(&*want.record);
    if (framework != nullptr && !names_.frameworks.known(framework->framework)) {
      names_.frameworks.bind_next(greeting_, framework->framework);
    }
    return;
  }
  if (want.verb == Want::Verb::Close) {
    for (auto& [name, peer] : agents_) {
      if (peer.session == want.session) peer.session = {};
    }
    for (auto& [name, peer] : frameworks_) {
      if (peer.session == want.session) peer.session = {};
    }
    for (auto& [name, peer] : operators_) {
      if (peer.session == want.session) peer.session = {};
    }
    return;
  }
  if (want.body.is<AgentRegistered>()) {
    for (auto& [name, peer] : agents_) {
      if (peer.session == want.session) peer.id = want.body.as<AgentRegistered>().agent;
    }
  } else if (want.body.is<Subscribed>()) {
    for (auto& [name, peer] : frameworks_) {
      if (peer.session == want.session) peer.id = want.body.as<Subscribed>().framework;
    }
  } else if (want.body.is<Offers>()) {
    for (const Offer& offer : want.body.as<Offers>().offers) offered_[offer.id] = offer.agent;
  } else if (want.body.is<RunTask>()) {
    const auto& launch = want.body.as<RunTask>();
    KnownTask& task = tasks_[launch.task->name.str()];
    task.framework = launch.framework;
    task.info = launch.task;
  } else if (want.body.is<RunTaskGroup>()) {
    const auto& launch = want.body.as<RunTaskGroup>();
    for (const Ref<TaskInfo>& task : launch.tasks) {
      tasks_[task->name.str()].framework = launch.framework;
      tasks_[task->name.str()].info = task;
    }
  } else if (want.body.is<ApplyOperation>()) {
    const auto& told = want.body.as<ApplyOperation>();
    for (const auto& [name, peer] : agents_) {
      if (peer.session != want.session) continue;
      told_["last"] = told_[told.operation.str()] = {told, peer.id};
    }
  } else if (want.body.is<UpdateForward>()) {
    const StatusUpdate& status = want.body.as<UpdateForward>().status;
    if (status.uuid.valid()) tasks_[status.task.str()].heard = status;
  }
}

std::string MasterSubject::alarm(std::uint32_t kind, std::uint64_t owner) {
  switch (static_cast<master::AlarmKind>(kind)) {
    case master::AlarmKind::Run:
      return "run";
    case master::AlarmKind::Preemption:
      return "preemption";
    case master::AlarmKind::Offers:
      return "offers";
    case master::AlarmKind::Election:
      return "election";
    case master::AlarmKind::Agent:
      return "agent " + names_.of(AgentId::from_word(owner));
    case master::AlarmKind::Suspect:
      return "doubt " + names_.of(AgentId::from_word(owner));
    case master::AlarmKind::Drain:
      return "drain " + names_.of(AgentId::from_word(owner));
    case master::AlarmKind::Framework:
      return "framework " + names_.of(FrameworkId::from_word(owner));
    case master::AlarmKind::LostAgent:
      return "removal";
    case master::AlarmKind::Recovery:
      return "recovery";
    case master::AlarmKind::Calls:
      return "calls";
  }
  return "?";
}

MasterSubject::AgentPeer& MasterSubject::agent(const std::string& name) {
  const auto found = agents_.find(name);
  if (found == agents_.end()) throw Complaint{"no agent '" + name + "' has registered"};
  if (!found->second.session.valid()) throw Complaint{"'" + name + "' has no session"};
  return found->second;
}

MasterSubject::FrameworkPeer& MasterSubject::framework(const std::string& name) {
  const auto found = frameworks_.find(name);
  if (found == frameworks_.end()) throw Complaint{"no framework '" + name + "' has subscribed"};
  if (!found->second.session.valid()) throw Complaint{"'" + name + "' has no session"};
  return found->second;
}

const MasterSubject::KnownTask& MasterSubject::launched(const std::string& name) const {
  const auto found = tasks_.find(name);
  if (found != tasks_.end() && found->second.info) return found->second;
  throw Complaint{"no task '" + name + "' was launched"};
}

void MasterSubject::connect(const std::string& name, Peer& peer, bool new_session_wanted,
                            bool new_process) {
  if (!peer.node.valid() || new_process) peer.node = new_node(name);
  if (!peer.session.valid() || new_process || new_session_wanted) peer.session = new_session(name);
  greeting_ = name;
}

}  // namespace meseta::transcript
