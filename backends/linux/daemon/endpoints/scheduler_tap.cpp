#include "backends/linux/daemon/endpoints/scheduler_tap.hpp"

#include <utility>

#include "api/v0/scheduler.hpp"
#include "backends/linux/io/net/media_types.hpp"

namespace meseta {

void SchedulerTap::report_refused(const HttpRequest& request, const HttpResponse& answer) {
  on_refused(answer.status, answer.body);
  const auto encoding = encoding_of(request);
  if (!encoding) return;
  auto call = api::read_scheduler_call(request.body, *encoding,
                                       [](FrameworkId) { return api::TaskDefaults(); });
  if (call) report_missed_call(*std::move(call), false);
}

void SchedulerTap::report_dropped(std::string_view name, std::string_view body) {
  using CallKind = api::v0::DriverCall::Kind;
  const auto message = api::v0::translate_call(name, body);
  if (!message || (message->kind != CallKind::Other && message->kind != CallKind::Teardown)) return;
  if (auto call = api::v0::read_call(*message, {})) report_missed_call(*std::move(call), true);
}

}  // namespace meseta
