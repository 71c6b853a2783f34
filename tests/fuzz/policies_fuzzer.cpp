// Fuzzes the JSON that operators write: ACLs, rate limits, quotas, weights and resources.
#include <tuple>

#include "api/master/call.hpp"
#include "backends/linux/daemon/endpoints/operators/settings_json.hpp"
#include "engine/allocator/quota_check.hpp"
#include "engine/authorizer/acls_json.hpp"
#include "engine/authorizer/authorizer.hpp"
#include "engine/base/check.hpp"
#include "engine/limiter/rate_limits.hpp"
#include "engine/resources/json_form.hpp"
#include "engine/resources/text_form.hpp"
#include "tests/fuzz/fuzzer.hpp"
#include "text/text_encoding.hpp"

namespace meseta {

namespace {

void apply_quotas(const api::MasterChange& change) {
  const auto* const update = std::get_if<UpdateQuotas>(&change.message);
  Quotas quotas;
  if (update != nullptr) std::ignore = configure(quotas, update->configs, {});
}

}  // namespace

void fuzz(std::string_view input) {
  for (const char* const type : {"SET_QUOTA", "UPDATE_WEIGHTS"}) {
    const auto change = api::read_endpoint_call({.type = type, .json = std::string(input)});
    if (change) apply_quotas(*change);
  }
  if (const auto call = api::read_master_call(input, api::Encoding::Json)) {
    if (const auto* const change = std::get_if<api::MasterChange>(&*call)) apply_quotas(*change);
  }
  std::ignore = parse_whitelist_json(input);
  const bool utf8 = find_non_utf8(input) == std::string_view::npos;  // Else a master refuses it.
  // What a master has accepted and shows, it must accept again.
  if (const auto acls = parse_acls_json(input); acls && Authorizer().set(*acls)) {
    const auto again = parse_acls_json(acls_json(*acls));
    CHECK(again && acls_json(*again) == acls_json(*acls));
  }
  if (const auto limits = parse_rate_limits_json(input); limits && utf8) {
    const auto again = parse_rate_limits_json(rate_limits_json(*limits));
    CHECK(again && *again == *limits);
  }
  if (const auto resources = parse_resources(input)) {
    const auto again = parse_resources_json(to_json(*resources));
    CHECK(again && *again == *resources);
  }
}

}  // namespace meseta
