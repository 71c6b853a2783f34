#include "engine/master/apply_operation.hpp"

#include <array>
#include <string>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/event/operation_messages.hpp"
#include "engine/master/authorization.hpp"
#include "engine/master/conversion.hpp"
#include "engine/master/offers.hpp"
#include "engine/master/operation_authorization.hpp"
#include "engine/master/operations.hpp"
#include "engine/master/team_limits.hpp"
#include "engine/master/validation.hpp"
#include "engine/master/volumes.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::master {

namespace {

constexpr std::array kOperationTypes{"LAUNCH", "LAUNCH_GROUP", "RESERVE",     "UNRESERVE",
                                     "CREATE", "DESTROY",      "GROW_VOLUME", "SHRINK_VOLUME"};
static_assert(kOperationTypes.size() == std::variant_size_v<Operation::Content>);

OperationCaller operation_caller_of(const FrameworkRecord& framework, std::uint16_t role) {
  return {.role = framework.roles[role],
          .principal = framework.info->principal,
          .capabilities = framework.info->capabilities};
}

Reserver reserver_of_bundle(const State& m, const Bundle& bundle) {
  const FrameworkRecord& framework = m.frameworks[bundle.framework];
  return {framework.info->principal, &framework, framework.roles[bundle.role]};
}

Result<Conversion> checked_conversion(State& m, const Bundle& bundle, const Operation& operation) {
  const FrameworkRecord& framework = m.frameworks[bundle.framework];
  if (auto valid = validate_operation_id(m, bundle.framework, operation.id); !valid) {
    return std::unexpected(std::move(valid.error()));
  }
  const Subject subject = subject_of(framework.info->principal);
  if (auto allowed = authorize_operation(m.authorizer, subject, operation); !allowed) {
    return std::unexpected(std::move(allowed.error()));
  }
  auto conversion =
      conversion_of(operation, operation_caller_of(framework, bundle.role),
                    {bundle.remainder, m.allocator->total(m.agents[bundle.agent].id)});
  if (!conversion) return conversion;
  if (!bundle.remainder.contains(conversion->from)) {
    return refuse("Operation needs " + to_string(conversion->from) + " but only " +
                  to_string(bundle.remainder) + " is left of the offers");
  }
  for (const Resource& volume : conversion->from.shared().list()) {
    const bool used = uses_of(volume, bundle.volumes) > 0 ||
                      tasks_use(m, bundle.agent, volume, uses_of(volume, bundle.remainder));
    if (used) return refuse("Tasks use " + to_string(volume) + "; expected an unused volume");
  }
  TRY(check_reservations(m, reserver_of_bundle(m, bundle), *conversion));
  return conversion;
}

// Rescinds all other offers of the shared volumes in `from`. Returns `from` with the use count of
// each shared volume set to the number of copies in the bundle.
Resources reclaim_shared(State& m, const Bundle& bundle, const Resources& from, const Turn& turn) {
  Resources all = from.non_shared();
  for (Resource volume : from.shared().list()) {
    rescind_offers(m, offers_of(m, bundle.agent, volume), turn);
    volume.uses = static_cast<std::uint32_t>(uses_of(volume, bundle.remainder));
    all.add(volume);
  }
  return all;
}

}  // namespace

void apply_operation(State& m, Bundle& bundle, const Operation& operation, const Turn& turn) {
  const FrameworkRecord& framework = m.frameworks[bundle.framework];
  const AgentId agent = m.agents[bundle.agent].id;
  auto conversion = checked_conversion(m, bundle, operation);
  if (!conversion) {
    return drop_operation(m, bundle.framework, agent, operation, conversion.error().message, turn);
  }
  auto& [from, to] = *conversion;
  const Resources all = reclaim_shared(m, bundle, from, turn);
  m.allocator->convert(framework.id, framework.roles[bundle.role], agent, all, to);
  rescind_for_reserved(m, reserver_of_bundle(m, bundle), to, turn);
  bundle.total -= all;
  bundle.total += to;
  bundle.remainder -= all;
  bundle.remainder += to;
  bundle.converted.subtract_saturating(all);
  bundle.converted += to;
  const bool named = !operation.id.empty();
  send_operation(m,
                 {.status = {.framework = framework.id, .agent = agent, .operation = operation.id},
                  .from = std::move(from),
                  .to = std::move(to),
                  .agent = bundle.agent,
                  .framework = named ? bundle.framework : kNoSlot,
                  .operation = make_ref(Operation(operation))},
                 turn);
}

void drop_operation(State& m, Slot framework, AgentId agent, const Operation& operation,
                    std::string_view why, const Turn& turn) {
  ++m.stats.refusals;
  OperationStatus status{.framework = m.frameworks[framework].id,
                         .agent = agent,
                         .operation = operation.id,
                         .state = OperationState::Error,
                         .message = Text(why)};
  if (!operation.id.empty()) return tell_outcome(m, framework, status, turn);
  if (!m.keeps_news) return;
  // The operation has no id, so the framework expects no answer. Send the status without a session,
  // so that only observers of the master see it.
  status.message =
      Text(std::string(kOperationTypes[operation.content.index()]) + ": " + std::string(why));
  turn.out.send(SessionId{}, OperationUpdateForward{std::move(status)});
}

}  // namespace meseta::master
