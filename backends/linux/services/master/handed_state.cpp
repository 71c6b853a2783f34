#include "backends/linux/services/master/handed_state.hpp"

#include <algorithm>
#include <set>

#include "backends/linux/services/common/listing_text.hpp"
#include "engine/base/try.hpp"
#include "engine/event/decoder.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_form.hpp"
#include "model/reader/services_file.hpp"
#include "services/change.hpp"
#include "services/state_encoding.hpp"

namespace meseta {

namespace {

constexpr std::size_t kHandedMemoryMax = 128U << 20U;
// The maximum length of a list, and the maximum value of most counts.
constexpr std::size_t kHandedItemsMax = 100'000;
// The maximum number of a task's ports, templates or sidecars, and of a service's versions.
constexpr std::size_t kHandedPartsMax = 100;
// Templates are limited because the memory for parsing one grows quadratically with its size.
constexpr std::size_t kHandedTemplateBytesMax = 32'768;
constexpr std::size_t kHandedResourcesBytesMax = 4096;
constexpr Duration kHandedDurationMax = days(3650);
constexpr Duration kHandedAgeMax = days(80'000);  // The latest valid time, measured from 1970.

bool are_plain_amounts(const std::string& text) {
  if (text.size() > kHandedResourcesBytesMax) return false;
  const Resources resources = parse_resources(text).value_or(Resources());
  bool plain = !resources.empty();
  resources.for_each([&](const Resource& one) { plain = plain && one.ordinary() && !one.disk; });
  return plain;
}

// Each overload of problem_of() checks one value whose parts have already been checked. It returns
// the name of what is invalid, or null if the value is valid.
const char* problem_of(const auto& /*value*/) { return nullptr; }

const char* problem_of(const Duration& span) {
  return span < Duration{} || span > kHandedDurationMax ? "a duration" : nullptr;
}

const char* problem_of(const Time& time) {
  return time == kTimeMax || (time.ns >= 0 && time.ns < kHandedAgeMax.ns) ? nullptr : "a time";
}

const char* problem_of(const StatusUpdate& end) {
  return static_cast<int>(end.state) < kTaskStates ? nullptr : "an instance's final status";
}

const char* problem_of(const services::Port& port) {
  return std::max(port.inner, port.host) > UINT16_MAX ? "a port" : nullptr;
}

const char* problem_of(const services::Template& one) {
  const std::string& text = one.file.text;
  return text.size() <= kHandedTemplateBytesMax && services_in_template(text) ? nullptr
                                                                              : "a template";
}

const char* problem_of(const services::Companion& one) {
  return check_namespace(one.name) && are_plain_amounts(one.resources) ? nullptr : "a sidecar";
}

const char* problem_of(const services::TaskSpec& task) {
  if (!are_plain_amounts(task.resources)) return "resources";
  if (!validate_role(task.role)) return "a role";
  if (!task.data.empty() && (task.role == "*" || task.data.megabytes == 0)) return "data";
  if (!validate_priority("priority", task.priority)) return "a priority";
  if (task.containerizer > services::TaskSpec::Containerizer::Mesos) return "a containerizer";
  if (std::max({task.ports.size(), task.templates.size(), task.sidecars.size(), task.before.size(),
                task.uses.size(), task.constraints.size()}) > kHandedPartsMax) {
    return "the length of a list";
  }
  const bool lacks_port =
      task.health.kind > CheckKind::Command && task.health.port >= task.ports.size();
  return task.health.kind > CheckKind::Tcp || lacks_port ? "a health check" : nullptr;
}

const char* problem_of(const services::Terms& terms) {
  const services::UpdateTerms& update = terms.update;
  if (std::max({terms.instances, terms.at_once, terms.retries, update.at_once, update.unavailable,
                update.canary, terms.at_least}) > kHandedItemsMax) {
    return "a number of instances";
  }
  if (update.order > services::UpdateTerms::Order::StopFirst) return "an update order";
  return std::min(terms.backoff, terms.backoff_max) < milliseconds(100) ? "a backoff" : nullptr;
}

const char* problem_of(const services::DataVolume& volume) {
  const bool valid = volume.phase <= services::DataVolume::Phase::Deleting &&
                     volume.index < services::kInstancesMax && volume.megabytes > 0 &&
                     volume.role != "*" && validate_role(volume.role);
  return valid ? nullptr : "a volume";
}

const char* problem_of(const services::Service& service) {
  if (!check_namespace(service.name)) return "the name of a service";
  if (service.stage > services::Service::Stage::Stopped) return "the stage of a service";
  if (service.history.size() > kHandedPartsMax) return "the length of a history";
  if (service.terms.job && service.has_slots()) return "a job";
  std::set<Text> tasks;
  for (const services::Instance& one : service.instances) {
    const services::Version* const version = service.version(one.version);
    if (one.phase > services::Instance::Phase::Lost || !tasks.insert(one.task).second ||
        one.task != services::task_name(service.name, services::launch_number_of(one.task)) ||
        one.index >= services::kInstancesMax ||
        (version != nullptr && version->task.ports.size() != one.ports.size())) {
      return "an instance";
    }
  }
  const auto disordered = [](const auto& a, const auto& b) { return a.index >= b.index; };
  const std::vector<services::Binding>& bindings = service.bindings;
  if (std::adjacent_find(bindings.begin(), bindings.end(), disordered) != bindings.end() ||
      (!bindings.empty() && bindings.back().index >= services::kInstancesMax) || service.adopted ||
      service.instances_before.value_or(0) > services::kInstancesMax) {
    return "instance placements";
  }
  const auto end = service.volumes.end();
  return std::adjacent_find(service.volumes.begin(), end, disordered) == end ? nullptr : "volumes";
}

const char* problem_of(const services::State& state) {
  if (!state.listings.empty() || !state.origins.empty()) return "listings";
  if (state.held) return "a hold";
  const std::string* before = nullptr;
  for (const services::Service& service : state.services) {
    if (before != nullptr && *before >= service.name) return "the order of the services";
    before = &service.name;
    for (const services::Instance& one : service.instances) {
      if (services::launch_number_of(one.task) > state.launches) return "the launch count";
    }
  }
  return nullptr;
}

// A decoder for untrusted input, which checks each value and limits the total memory. A plain
// Decoder allocates a whole list at once, which can take kilobytes for each byte of input.
class CheckingDecoder {
 public:
  CheckingDecoder(std::string_view bytes, std::uint32_t encoding)
      : decoder_(encoding), encoding_(encoding) {
    decoder_.feed(bytes);
  }

  template <class T>
  void operator()(const char* /*name*/, T& value) {
    if (should_continue()) read(value);
    if (should_continue()) problem_ = problem_of(std::as_const(value));
  }
  template <class T>
  void since(std::uint32_t since, const char* name, T& value) {
    if (encoding_ >= since) (*this)(name, value);
  }
  [[nodiscard]] Result<void> finish() const {
    if (problem_ != nullptr)
      return refuse(std::string("it has an impossible value for ") + problem_);
    return decoder_.done() ? Result<void>() : refuse("the data is damaged");
  }

 private:
  [[nodiscard]] bool should_continue() const { return problem_ == nullptr && decoder_.ok(); }

  template <class T>
  void read(T& value) {
    if constexpr (Visitable<T>) {
      T::visit_fields(value, *this);
    } else {
      decoder_.decode(value);
    }
  }
  template <class T>
  void read(std::optional<T>& value) {
    if (decoder_.get_word() != 0) (*this)("", value.emplace());
  }
  template <class T>
  void read(Ref<T>& /*value*/) {
    if (decoder_.get_word() != 0) problem_ = "an instance's final status";
  }
  template <class T>
  void read(std::vector<T>& values) {
    const std::uint64_t size = decoder_.get_word();
    if (size > kHandedItemsMax || size * sizeof(T) > memory_left_) {
      problem_ = "the length of a list";
      return;
    }
    memory_left_ -= size * sizeof(T);
    while (values.size() < size && should_continue()) (*this)("", values.emplace_back());
  }

  Decoder decoder_;
  std::uint32_t encoding_;
  std::size_t memory_left_ = kHandedMemoryMax;
  const char* problem_ = nullptr;
};

}  // namespace

std::string handed_state_bytes(services::State state) {
  state.listings.clear();
  state.origins.clear();
  for (services::Service& service : state.services) {
    for (services::Instance& one : service.instances) {
      if (one.end) one.end->details = nullptr;
    }
  }
  std::string bytes;
  Encoder(bytes, services::oldest_encoding_of(state)).encode(state);
  return bytes;
}

Result<services::State> read_handed_state(std::string_view bytes, std::uint32_t encoding) {
  if (encoding < services::kNamespacesEncoding || encoding > services::kAvailabilityEncoding) {
    return refuse("it uses encoding version " + std::to_string(encoding) +
                  "; use the same version of meseta as the master");
  }
  services::State state;
  CheckingDecoder decoder(bytes, encoding);
  decoder("", state);
  TRY(decoder.finish());
  // Apply an empty change, because make_change() then still checks the totals and the dependencies
  // between services.
  TRY(services::make_change({.kind = services::Change::Kind::Scale}, state));
  return state;
}

}  // namespace meseta
