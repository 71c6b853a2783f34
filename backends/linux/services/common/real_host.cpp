#include "backends/linux/services/common/real_host.hpp"

#include <chrono>

#include "api/early_check.hpp"
#include "api/image_logins.hpp"
#include "api/plain_secrets.hpp"
#include "api/refill.hpp"
#include "api/service_group.hpp"
#include "api/service_task.hpp"
#include "backends/linux/containers/common/registry_login.hpp"
#include "backends/linux/services/common/listing_text.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta {

namespace {

Result<std::string> filled_for(const services::InstanceFacts& facts,
                               const services::Template& pattern) {
  services::Addresses named;
  for (const std::string& service : pattern.services) {
    std::vector<services::Address>& all = named[service];
    if (const auto found = facts.addresses.find(service); found != facts.addresses.end())
      all = found->second;
    for (services::Address& one : all)
      one.address = api::address_for(facts.task, facts.instance, one.address);
  }
  return filled_text(pattern.file.text, named);
}

Result<void> fill_templates(const services::InstanceFacts& facts, services::TaskSpec& task) {
  std::size_t bytes = 0;
  for (services::Template& one : task.templates) {
    auto text = filled_for(facts, one);
    if (!text) return refuse("template " + one.file.name + ": " + text.error().message);
    bytes += text->size();
    if (bytes > api::kRefillBytesMax)
      return refuse("the rendered templates are too large; expected at most 4 MiB in total");
    one.file.text = *std::move(text);
  }
  return {};
}

// Replaces the task's commands with a command that prints `why` and fails. The launch cannot be
// refused at this point, so the instance fails instead, and its log shows the reason.
void fail_at_start(services::TaskSpec& task, std::string why) {
  task.environment = {{.name = "FAILURE", .text = std::move(why)}};
  task.command = R"(printf '%s\n' "$FAILURE" >&2; exit 1)";
  for (auto* const companions : {&task.before, &task.sidecars}) {
    for (services::Companion& one : *companions) one.command = task.command;
  }
  task.templates.clear();
}

// Adds all registry logins of the service to each task, because only the agent knows which image
// registry a short image name refers to. The agent picks the login for the registry that it pulls
// from.
void add_registry_logins(const services::Service& service, services::Payloads& all) {
  if (service.logins.empty()) return;
  const std::string config =
      json_object({{"auths", json_object(service.logins)}, {kPrivateLoginsKey, "true"}});
  all.task = api::with_image_logins(all.task, config);
  for (Text& companion : all.companions) companion = api::with_image_logins(companion, config);
}

}  // namespace

bool RealHost::on_message(const MessageToFramework& message, services::ServicesPolicy& policy) {
  if (auto failure = api::read_early_check(message.data.view())) {
    policy.note_early_check(message.executor, *std::move(failure));
    return true;
  }
  const auto answer = api::read_refill(message.data.view());
  if (answer) policy.on_refilled(message.executor, answer->ticket);
  return answer.has_value();
}

Text RealHost::payload(const services::Service& service, const services::TaskSpec& task,
                       const services::Instance& instance) {
  return api::service_payload(service.name, task, instance, service.terms.job);
}

services::Payloads RealHost::payloads(const services::InstanceFacts& facts) {
  services::TaskSpec task = facts.task;
  if (const auto filled = fill_templates(facts, task); !filled)
    fail_at_start(task, filled.error().message);
  services::Payloads all =
      task.is_group()
          ? api::group_payloads(facts.service.name, task, facts.instance, facts.service.terms.job)
          : services::Payloads{.task = payload(facts.service, task, facts.instance)};
  add_registry_logins(facts.service, all);
  if (options_.owner.in_cluster) return all;
  // The scheduler of a state folder may run on Mesos, so it sends secrets as ordinary variables
  // (api/plain_secrets.hpp).
  all.task = api::with_plain_secrets(all.task);
  for (Text& companion : all.companions) companion = api::with_plain_secrets(companion);
  return all;
}

bool RealHost::refill(const services::InstanceFacts& facts, std::uint64_t ticket) {
  api::Refill request{.ticket = ticket};
  for (const services::Template& one : facts.task.templates) {
    if (one.signal.empty()) continue;
    auto text = filled_for(facts, one);
    if (!text) return false;
    request.files.push_back({one.file.name, *std::move(text), one.signal});
  }
  if (request.files.empty()) return true;
  // Do not send a refill that is too large, because a call that the master refuses would end the
  // subscription.
  if (const std::string data = api::write_refill(request); data.size() <= api::kRefillBytesMax) {
    options_.send(
        {.agent = facts.instance.agent, .executor = facts.instance.task, .data = Text(data)});
  }
  return false;
}

Time RealHost::wall_time(Time) const {
  return {std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count()};
}

}  // namespace meseta
