#include "model/scenario/scenario.hpp"

#include <algorithm>
#include <charconv>
#include <set>

#include "engine/base/check.hpp"
#include "engine/event/decoder.hpp"

namespace meseta {

namespace {

// An encoded scenario begins with this mark and its own encoding version, so that adding a scenario
// field does not affect the daemons and their stored data. A scenario without the mark uses the
// encoding version of its history, and begins with the length of the scenario's name.
constexpr std::string_view kScenarioMark = "scenario\n";
constexpr std::uint32_t kScenarioEncoding = 22;
static_assert(kScenarioEncoding >= kEncoding);

std::string numbered(const std::string& name, std::uint32_t index) {
  std::string digits = std::to_string(index);
  if (digits.size() < 4) digits.insert(0, 4 - digits.size(), '0');
  return name + "-" + digits;
}

}  // namespace

std::string agent_name(const AgentClass& agents, std::uint32_t index) {
  CHECK(index < agents.count);
  const std::vector<std::string>& names = agents.agent_names;
  return index < names.size() ? names[index] : numbered(agents.name, index);
}

std::optional<std::uint32_t> find_agent(const AgentClass& agents, const std::string& name) {
  const std::vector<std::string>& names = agents.agent_names;
  auto index =
      static_cast<std::uint32_t>(std::find(names.begin(), names.end(), name) - names.begin());
  if (index < names.size() && index < agents.count) return index;
  const std::size_t dash = name.rfind('-');
  if (dash == std::string::npos) return std::nullopt;
  const char* const end = name.data() + name.size();
  const auto [stopped, error] = std::from_chars(name.data() + dash + 1, end, index);
  if (stopped != end || error != std::errc{} || index >= agents.count) return std::nullopt;
  return agent_name(agents, index) == name ? std::optional(index) : std::nullopt;
}

bool in_domain(const std::string& domain, const std::string& prefix) {
  if (!domain.starts_with(prefix)) return false;
  return domain.size() == prefix.size() || domain[prefix.size()] == '/';
}

std::string framework_name(const FrameworkSpec& framework, std::uint32_t index) {
  CHECK(index < framework.count);
  return framework.count == 1 ? framework.name : numbered(framework.name, index);
}

bool is_called(const FrameworkSpec& framework, std::uint32_t index, const std::string& name) {
  return name == framework.name || name == framework_name(framework, index);
}

std::uint32_t framework_count(const Scenario& scenario) {
  std::uint32_t count = 0;
  for (const FrameworkSpec& framework : scenario.frameworks) count += framework.count;
  return count;
}

std::vector<std::string> goal_subjects(const Scenario& scenario) {
  std::vector<std::string> names;
  std::set<std::string> services;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    for (std::uint32_t i = 0; i < framework.count; ++i)
      names.push_back(framework_name(framework, i));
    for (const services::Change& change : framework.changes) {
      for (const services::ServiceSpec& spec : change.stack.services) {
        if (!spec.terms.job) services.insert(spec.name);
      }
    }
  }
  names.insert(names.end(), services.begin(), services.end());
  return names;
}

std::string encode_scenario(const Scenario& scenario) {
  std::string bytes = std::string(kScenarioMark) + static_cast<char>(kScenarioEncoding);
  Encoder(bytes, kScenarioEncoding).encode(scenario);
  return bytes;
}

std::optional<Scenario> decode_scenario(std::string_view bytes, std::uint32_t encoding) {
  if (bytes.starts_with(kScenarioMark) && bytes.size() > kScenarioMark.size()) {
    encoding = static_cast<unsigned char>(bytes[kScenarioMark.size()]);
    if (encoding > kScenarioEncoding) return std::nullopt;
    bytes.remove_prefix(kScenarioMark.size() + 1);
  }
  Decoder decoder(encoding);
  decoder.feed(bytes);
  std::optional<Scenario> scenario(std::in_place);
  decoder.decode(*scenario);
  for (TraceSpec& trace : scenario->traces) {
    if (encoding < 13 && trace.use == TraceSpec::Use::Model) trace.even_model = true;
  }
  if (encoding < 15) scenario->allotments = scenario->detail != Scenario::Detail::Placement;
  if (!decoder.done()) scenario.reset();
  return scenario;
}

}  // namespace meseta
