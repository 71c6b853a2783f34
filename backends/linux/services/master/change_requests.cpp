#include "backends/linux/services/master/change_requests.hpp"

#include <algorithm>
#include <sstream>

#include "api/codec/ids.hpp"
#include "backends/linux/services/common/status_json.hpp"
#include "backends/linux/services/master/disk_checks.hpp"
#include "backends/linux/services/master/dry_run.hpp"
#include "engine/base/try.hpp"
#include "engine/master/master.hpp"
#include "engine/resources/text_cursor.hpp"
#include "services/data/data_plan.hpp"
#include "services/network/name_consent.hpp"
#include "text/readable.hpp"
#include "text/utc_time.hpp"

namespace meseta {

struct ChangeRequests::Work : Request {
  Result<ServicesRequest> request;
  NamespaceCopy copy;
  HttpResponse answer;
  std::string notes;  // Notes and warnings that are appended to the answer, one per line.
};

namespace {

constexpr std::size_t kWaitingChangesMax = 64;
constexpr std::size_t kWaitingChangeBytesMax = 64U << 20U;

// Returns a JSON response whose key `lines` has the lines of the text that `write` returns. `write`
// can also add other keys. If `write` returns an error, the response has the status 400.
HttpResponse answer_with_lines(const std::function<Result<std::string>(JsonWriter&)>& write) {
  std::string body;
  JsonWriter json(body);
  json.open_object(JsonWriter::Shape::Flat);
  const auto text = write(json);
  if (!text) return refused(400, text.error().message);
  json.key("lines").open_array();
  std::istringstream lines(*text);
  for (std::string line; std::getline(lines, line);) json.text(line);
  json.close();
  json.close();
  return json_response(std::move(body));
}

HttpResponse handover_answer(const std::string& space) {
  return json_response(R"({"namespace": ")" + space + "\"}");
}

HttpResponse refusal_of_change(const std::string& space, const ChangeOutcome& outcome) {
  switch (outcome.kind) {
    case ChangeOutcome::Kind::Refused:
      return refused(400, outcome.text);
    case ChangeOutcome::Kind::Unknown:
      return unknown_namespace(space);
    case ChangeOutcome::Kind::NameTaken:
      return refused(409, outcome.text);
    case ChangeOutcome::Kind::Stale:
      return namespaces_unavailable("the namespace has just changed; repeat the request");
    default:
      return namespaces_unavailable(outcome.text);
  }
}

std::string notes_on_file(const ServicesRequest& request, const Master& master) {
  std::string lines;
  for (const services::ServiceSpec& spec : request.change.stack.services) {
    if (!spec.task.priority || master.allocator() == nullptr) continue;
    const Priority highest = master.allocator()->quotas().priorities(Text(spec.task.role)).highest;
    if (*spec.task.priority <= highest) continue;
    lines += spec.name + ": the priority " + std::to_string(*spec.task.priority) +
             " is capped at " + std::to_string(highest) + ", the maximum for the role '" +
             spec.task.role + "'\n";
  }
  if (!request.has_listings) return lines;
  return lines +
         "listings: the master does not write listing files; run `meseta listings FILE` on the "
         "proxy's machine\n";
}

std::string note_on_unknown_instances(const services::Change& change,
                                      const services::State& state) {
  if (change.kind != services::Change::Kind::Down || !change.subjects.empty()) return "";
  for (const auto& [task, stray] : state.strays) {
    if (stray.unwanted) continue;
    return "unknown instances: they keep running; see `meseta ps`, and stop them by name, as in "
           "`meseta down " +
           services::instance_of(task).str() + "`\n";
  }
  return "";
}

// Sets Terms::pending_consent, the names that need another namespace's consent, for each service in
// `stack`. Returns a line of text for each service that has new names of this kind.
std::string note_unagreed_names(const NamespaceAccess& access, const services::State& state,
                                services::Stack& stack) {
  std::string lines;
  for (services::ServiceSpec& spec : stack.services) {
    const services::Service* const known = state.find(spec.name);
    const services::Terms* const present =
        known == nullptr || known->removed ? nullptr : &known->terms;
    spec.terms.pending_consent = access.unagreed_names(spec.name, spec.terms, present);
    if (spec.terms.pending_consent.empty() ||
        (present != nullptr && present->pending_consent == spec.terms.pending_consent))
      continue;
    lines += spec.name + ": services in " +
             join_texts(services::namespaces_to_consent(spec.terms), ", ") +
             " can see its new names only if they have `calls: [" + stack.space + "]`\n";
  }
  return lines;
}

bool may_have_data(const services::Stack& stack) {
  return !stack.project.empty() || std::ranges::any_of(stack.services, [](const auto& one) {
    return !one.task.data.empty() || !one.task.container.data_owner.empty() ||
           !one.task.container.mounts.empty();
  });
}

// Returns the names of the services whose state must be copied to check the request. An empty set
// means all services. Rights and images depend only on the services that the request names, and on
// jobs. A dry run needs all services. So does a file with data, because any existing service may
// hold that data.
std::set<std::string> services_to_copy(const ServicesRequest& request) {
  std::set<std::string> names;
  if (request.dry_run || may_have_data(request.change.stack)) return names;
  for (const auto& subject : request.change.subjects) names.insert(subject.name);
  for (const auto& spec : request.change.stack.services) names.insert(spec.name);
  return names;
}

// Works out which existing data the file refers to, checks the resulting change, and returns the
// refusal, if any. This needs its own check, because the change can then stop services that the
// file does not name, and give other roles and volumes to the services in the file.
std::optional<HttpResponse> refusal_of_plan(const services::Change& change, services::State state,
                                            const NamespaceAccess& access, const Master& master) {
  auto plan = services::plan_data(change.stack, state);
  if (!plan) return refused(400, plan.error().message);
  services::hand_over_data(*plan, state);
  services::Change planned{.stack = std::move(plan->stack)};
  for (const auto& [earlier, later] : plan->successors)
    planned.subjects.push_back({.name = earlier});
  if (const auto allowed = access.check(planned, state); !allowed)
    return refused(403, allowed.error().message);
  if (const auto fits = check_disks(planned, state, master, change.stack.space); !fits)
    return refused(400, fits.error().message);
  return std::nullopt;
}

}  // namespace

void ChangeRequests::add(Request asked, const std::shared_ptr<HttpExchange>& exchange) {
  if (count_ == kWaitingChangesMax || bytes_ + asked.body.size() > kWaitingChangeBytesMax) {
    return exchange->answer(
        namespaces_unavailable("too many changes are waiting; try again later"));
  }
  ++count_;
  bytes_ += asked.body.size();
  const Job job = std::make_shared<Work>(Work{std::move(asked)});
  auto& queue = queues_[job->space];
  queue.emplace_back(job, exchange);
  if (queue.size() == 1) begin(job);
}

void ChangeRequests::begin(const Job& job) {
  in_background(
      [job, agreement = key_agreement_()] {
        job->request = read_services_request(job->space, job->verb, job->body);
        if (job->request) job->notes = unmark_without_key(agreement, job->request->change.stack);
      },
      [this, job] {
        if (!job->request) return finish(job, refused(400, job->request.error().message));
        copy(job);
      });
}

void ChangeRequests::copy(const Job& job) {
  cluster_.copy(job->space, services_to_copy(*job->request),
                [this, job](Result<NamespaceCopy> copy) {
                  if (!copy || !cluster_.ready()) return finish(job, namespaces_unavailable());
                  job->copy = *std::move(copy);
                  if (job->request->handed) return hand_over(job);
                  change(job);
                });
}

void ChangeRequests::change(const Job& job) {
  ServicesRequest& request = *job->request;
  const NamespaceCopy& copy = job->copy;
  const ServicesCaller& caller = job->caller;
  const bool is_up = request.change.kind == services::Change::Kind::Up;
  const std::string owner = copy.exists ? copy.principal : caller.new_owner(job->space);
  const std::string user = copy.exists ? copy.user : caller.new_user(request.user);
  const NamespaceAccess access = caller.access(job->space, owner, user);
  if (!is_up && !access.may_see()) return finish(job, unknown_namespace(job->space));
  if (auto no = caller.refusal(job->space, owner)) return finish(job, *std::move(no));
  if (is_up && !copy.exists && user.empty()) {
    return finish(job,
                  refused(400, "user: expected the user that the new namespace's tasks run as"));
  }
  access.drop_denied_sysctls(request.change.stack);
  if (const auto allowed = access.check(request.change, copy.state); !allowed) {
    return finish(job, refused(403, allowed.error().message));
  }
  if (may_have_data(request.change.stack)) {
    if (auto no = refusal_of_plan(request.change, copy.state, access, master_))
      return finish(job, *std::move(no));
  } else if (const auto fits = check_disks(request.change, copy.state, master_, job->space);
             !fits) {
    return finish(job, refused(400, fits.error().message));
  }
  job->copy.user = user;
  job->notes += note_on_backups(request.change.stack, copy.state) +
                note_unagreed_names(access, copy.state, request.change.stack);
  complete_images(request, copy.state);
  request.facts.author = caller.principal.empty() ? request.user : caller.principal;
  request.facts.at = {utc_now()};
  cluster_.change(
      {.name = job->space,
       .request_id = request.dry_run ? "" : request.id,
       .owner = owner,
       .user = user,
       .edition = copy.edition,
       .check_only = request.dry_run,
       .change = request.change,
       .facts = request.facts,
       .excluded_teams = copy.exists ? std::set<std::string>() : caller.excluded_teams(job->space)},
      [this, job](const ChangeOutcome& outcome) { on_outcome(job, outcome); });
}

void ChangeRequests::on_outcome(const Job& job, const ChangeOutcome& outcome) {
  if (outcome.kind != ChangeOutcome::Kind::Done) {
    return finish(job, refusal_of_change(job->space, outcome));
  }
  const std::string lines = outcome.text + job->notes + notes_on_file(*job->request, master_) +
                            note_on_unknown_instances(job->request->change, job->copy.state);
  const auto view = cluster_.views().find(job->space);
  const std::vector<UnknownVolume> unknown =
      view == cluster_.views().end() ? std::vector<UnknownVolume>() : view->second->unknown_volumes;
  const auto write = [job, lines, unknown,
                      effects = outcome.effects](JsonWriter& json) -> Result<std::string> {
    // Move these objects into this background step, because even freeing them takes a while.
    const ServicesRequest request = *std::move(job->request);
    services::State before = std::move(job->copy.state);
    if (!effects.empty()) write_effects(effects, json.key("effects"));
    if (!request.dry_run) return lines;
    json.key("user").text(job->copy.user);
    TRY(write_dry_run(request.change, request.facts, std::move(before), unknown, json));
    return lines;
  };
  in_background([job, write] { job->answer = answer_with_lines(write); },
                [this, job] { finish(job, std::move(job->answer)); });
}

// Turns the framework of a state folder into a namespace. The client takes the status 400 or 409 as
// proof that no namespace has adopted the framework.
void ChangeRequests::hand_over(const Job& job) {
  Adoption& handed = *job->request->handed;
  const ServicesCaller& caller = job->caller;
  for (const auto& [name, view] : cluster_.views()) {
    if (view->framework_id != handed.framework_id) continue;
    // Do not report success, because the client would then delete what may be the only copy of the
    // state.
    if (!view->intact)
      return finish(job,
                    namespaces_unavailable(
                        "the state of this framework's namespace is incomplete; see `meseta ps`"));
    return finish(job, caller.refusal(name, view->principal).value_or(handover_answer(name)));
  }
  const Slot slot = master_.frameworks().find(api::framework_id(handed.framework_id));
  const std::string framework = "framework " + quote_input(handed.framework_id);
  if (slot == kNoSlot || !master_.frameworks()[slot].info) {
    return finish(job,
                  refused(400, "the master does not know the " + framework + "; check --master"));
  }
  const FrameworkInfo& info = *master_.frameworks()[slot].info;
  const std::string owner = info.principal.str();
  if (owner != caller.principal && !caller.unverified && (!owner.empty() || caller.must_log_in)) {
    return finish(job,
                  refused(403, "the " + framework +
                                   " has a different principal; use its scheduler's credential"));
  }
  if (job->copy.exists) {
    return finish(job, refused(409, "the namespace '" + job->space +
                                        "' already exists; choose another with --namespace"));
  }
  if (auto no = caller.refusal(job->space, owner)) return finish(job, *std::move(no));
  const NamespaceAccess access = caller.access(job->space, owner, info.user.str());
  for (services::Service& service : handed.state.services) {
    service.terms.pending_consent = access.unagreed_names(service.name, service.terms, nullptr);
    const auto allowed = service.removed ? Result<void>() : access.check_running(service);
    if (!allowed) return finish(job, refused(403, allowed.error().message));
  }
  cluster_.change({.name = job->space,
                   .owner = owner,
                   .user = info.user.str(),
                   .check_only = job->request->dry_run,
                   .adoption = std::move(handed),
                   .excluded_teams = caller.excluded_teams(job->space)},
                  [this, job](const ChangeOutcome& outcome) {
                    finish(job, outcome.kind == ChangeOutcome::Kind::Done
                                    ? handover_answer(job->request->dry_run ? "" : job->space)
                                    : refusal_of_change(job->space, outcome));
                  });
}

void ChangeRequests::finish(const Job& job, HttpResponse answer) {
  auto& queue = queues_.at(job->space);
  const std::shared_ptr<HttpExchange> exchange = std::move(queue.front().second);
  queue.pop_front();
  --count_;
  bytes_ -= job->body.size();
  if (queue.empty()) {
    queues_.erase(job->space);
  } else {
    begin(queue.front().first);
  }
  exchange->answer(std::move(answer));
}

void ChangeRequests::in_background(Step work, Step done) {
  steps_.emplace_back(std::move(work), std::move(done));
  if (steps_.size() == 1) run_next_step();
}

void ChangeRequests::run_next_step() {
  reactor_.run_in_background(Reactor::BackgroundQueue::General, std::move(steps_.front().first),
                             [this] {
                               const Step done = std::move(steps_.front().second);
                               steps_.pop_front();
                               if (!steps_.empty()) run_next_step();
                               done();
                             });
}

}  // namespace meseta
