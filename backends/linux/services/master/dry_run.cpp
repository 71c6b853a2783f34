#include "backends/linux/services/master/dry_run.hpp"

#include <algorithm>

#include "backends/linux/services/common/status_json.hpp"
#include "engine/base/try.hpp"
#include "engine/event/encoder.hpp"
#include "services/data/data_plan.hpp"
#include "services/history/version_history.hpp"
#include "services/state_encoding.hpp"
#include "text/base64.hpp"

namespace meseta {

namespace {

// A visitor that erases the values of variables, the texts of files and other secrets. It visits
// every encoded field, so a new field with such texts cannot be overlooked.
struct TextEraser {
  void operator()(const char* /*name*/, services::NamedText& named) const { named.text.clear(); }
  void operator()(const char* /*name*/, services::SensitiveParts& parts) const {
    parts.names.clear();
  }
  void operator()(const char* /*name*/, services::RegistryLogin& login) const {
    login.secret.clear();
  }
  template <class T>
  void operator()(const char* name, std::optional<T>& value) const {
    if (value) (*this)(name, *value);
  }
  template <class T>
  void operator()(const char* name, std::vector<T>& values) const {
    for (T& value : values) (*this)(name, value);
  }
  template <class T>
  void operator()(const char* /*name*/, T& value) const {
    if constexpr (Visitable<T>) T::visit_fields(value, *this);
  }
  template <class T>
  void since(std::uint32_t /*encoding*/, const char* name, T& value) const {
    (*this)(name, value);
  }
};

// Clears the fields that no preview depends on. If they were set, the state would need a newer
// encoding, which clients of earlier releases cannot read.
void forget_earlier_counts(services::State& state) {
  for (services::Service& service : state.services) {
    service.scaled = false;
    service.instances_before.reset();
    service.project = {};
    service.data_names.clear();
    service.path_home = {};
    service.terms.calls.clear();
    service.terms.pending_consent.clear();
  }
}

// If a service will get an empty volume, adds a warning to `left_behind` for each unknown volume
// that no service takes over. A service takes over an unknown volume only if the volume's id
// contains the name of the service.
void add_unknown_volumes(const std::vector<UnknownVolume>& unknown, const services::State& state,
                         std::vector<std::string>& left_behind) {
  const auto takes = [](const services::Service& service, const UnknownVolume& volume) {
    return volume.id.find("." + service.name_in_volumes() + ".") != std::string::npos;
  };
  const auto empty = std::ranges::find_if(state.services, [&](const services::Service& one) {
    return one.has_data() && !one.removed && one.volumes.empty() &&
           std::ranges::none_of(unknown, [&](auto& volume) { return takes(one, volume); });
  });
  if (empty == state.services.end()) return;
  for (const UnknownVolume& volume : unknown) {
    if (std::ranges::any_of(state.services, [&](auto& one) { return takes(one, volume); }))
      continue;
    left_behind.push_back(
        "'" + empty->name + "' gets an empty volume, while no service uses the volume " +
        volume.id + " on " + volume.hostname +
        "; to use that volume, give the service the name that appears in the volume's id");
  }
}

std::string encoded_preview(const services::State& state, std::uint32_t encoding) {
  std::string bytes;
  Encoder(bytes, encoding).encode(state);
  return to_base64(bytes);
}

}  // namespace

Result<void> write_dry_run(const services::Change& change, const services::ChangeFacts& facts,
                           services::State before, const std::vector<UnknownVolume>& unknown,
                           JsonWriter& json) {
  services::State after = before;
  TRY(services::make_change(change, facts, after));
  auto plan = services::plan_data(change.stack, before);
  TRY(plan);
  add_unknown_volumes(unknown, after, plan->unused_data_warnings);
  write_texts(plan->unused_data_warnings, json.key("left_behind"));
  services::State renamed = before;
  services::hand_over_data(*plan, renamed);
  json.key("changes").open_array();
  for (const services::ServiceSpec& spec : plan->stack.services) {
    const services::Service* const old = renamed.find(spec.name);
    const bool is_new = old == nullptr || old->removed;
    json.open_object();
    json.key("service").text(spec.name);
    json.key("new").boolean(is_new);
    json.key("new_version")
        .boolean(is_new || old->target.number != after.find(spec.name)->target.number);
    write_texts(services::changed_keys(is_new ? spec.task : old->target.task, spec.task),
                json.key("keys"));
    json.close();
  }
  json.close();
  forget_earlier_counts(before);
  forget_earlier_counts(after);
  // A client that sends no registry logins may be too old to decode a state that contains logins.
  if (std::ranges::all_of(change.stack.services, [](auto& one) { return one.logins.empty(); })) {
    for (services::State* const state : {&before, &after}) {
      for (services::Service& service : state->services) service.logins.clear();
    }
  }
  json.key("takes_logins").boolean(true);
  TextEraser()("", before);
  TextEraser()("", after);
  const std::uint32_t encoding =
      std::max(services::oldest_encoding_of(before), services::oldest_encoding_of(after));
  json.key("encoding").number(encoding);
  json.key("before").text(encoded_preview(before, encoding));
  json.key("after").text(encoded_preview(after, encoding));
  return {};
}

}  // namespace meseta
