#include "services/abilities/needs.hpp"

#include <algorithm>
#include <array>

#include "engine/resources/text_form.hpp"

namespace meseta::services {

namespace {

using QueryRef = const KeyNeed::Query&;
using Importance = KeyNeed::Importance;

// The memory that a task gets if its file names no amount. A task with exactly this amount is
// assumed not to have asked for a memory limit.
constexpr Quantity kDefaultMegabytes{128'000};

bool asks_for_docker(QueryRef q) { return q.task.containerizer == TaskSpec::Containerizer::Docker; }

bool has_image(QueryRef q) {
  const auto has_own = [](const Companion& one) { return !one.image.empty(); };
  return !q.task.image.empty() || std::ranges::any_of(q.task.sidecars, has_own) ||
         std::ranges::any_of(q.task.before, has_own);
}

// Returns true if a volume needs a real mount. A volume with two relative paths does not, because
// an agent can make a link within the sandbox instead.
bool mounts_volumes(QueryRef q) {
  return std::ranges::any_of(q.task.volumes, [](const Volume& one) {
    return one.inner.starts_with('/') || one.host.starts_with('/');
  });
}

bool mounts_data(QueryRef q) {
  return q.task.data.path.starts_with('/') && q.task.container.data_folders.empty();
}

bool mounts_folders(QueryRef q) {
  return std::ranges::any_of(q.task.container.data_folders,
                             [](const Volume& one) { return one.inner.starts_with('/'); });
}

// Returns true if the task must run as a user other than the agent's user. The image's own user
// does not count, because an agent that cannot switch to that user runs the task as the default
// user instead.
bool names_other_user(QueryRef q) {
  const std::string& user = q.task.user.empty() ? q.service.default_user : q.task.user;
  return !user.empty() && user != q.agent.user;
}

bool refers_to_secrets(QueryRef q) {
  const auto has_reference = [](const auto& one) {
    return std::ranges::any_of(one.environment, &NamedText::reference);
  };
  return has_reference(q.task) || std::ranges::any_of(q.task.sidecars, has_reference) ||
         std::ranges::any_of(q.task.before, has_reference);
}

bool has_memory_limit(QueryRef q) {
  const std::uint32_t most = q.task.container.megabytes_max;
  return most != 0 && most != UINT32_MAX;
}

// Returns true if the requested memory acts as the limit. That is the case if the file requests an
// amount other than the default, and has no `memory_limit`.
bool is_limited_by_request(QueryRef q) {
  return q.task.container.megabytes_max == 0 &&
         parse_resources(q.task.resources).value_or(Resources()).scalars().get(KnownName::Mem) !=
             kDefaultMegabytes;
}

// Returns true if the task has a memory limit and is a plain command, which the containerizer
// `process` runs itself. That containerizer passes all other tasks on to the containerizer `mesos`.
bool is_limited_plain_command(QueryRef q) {
  return is_limited_by_request(q) && !has_image(q) && !mounts_volumes(q) && !mounts_data(q) &&
         !names_network(q.task) && !q.task.private_network;
}

// Returns true if the task sets a host name while it uses the agent's network. In the private
// network or a CNI network, the network's isolator sets the host name.
bool sets_hostname_on_host_network(QueryRef q) {
  return !q.task.container.hostname.empty() && !q.task.private_network && !names_network(q.task);
}

// Returns true if the size of the task's volume is meant as a limit. Compose files have no volume
// sizes, so their users expect no limit.
bool limits_data_size(QueryRef q) { return !q.task.data.empty() && q.service.project.empty(); }

bool has_private_udp(QueryRef q) {
  return q.task.private_network &&
         (std::ranges::any_of(q.task.private_ports, &Port::udp) ||
          std::ranges::any_of(q.service.terms.published, &PublishedPort::udp));
}

// Returns true if a port of the agent must be forwarded to a different port of the container. Only
// Docker does that without further configuration.
bool maps_ports(QueryRef q) {
  const auto is_mapped = [](const Port& one) { return one.inner != 0 && one.inner != one.host; };
  return !q.task.image.empty() && !q.task.is_group() && !q.task.private_network &&
         !names_network(q.task) && q.task.network != "host" &&
         q.task.containerizer == TaskSpec::Containerizer::Any &&
         std::ranges::any_of(q.task.ports, is_mapped);
}

// The order of the rows matters for placement: a row that is not essential outweighs all earlier
// non-essential rows together.
constexpr auto kKeyNeeds = std::to_array<KeyNeed>({
    {"containerizer: docker", Ability::Docker, Importance::Essential, false, asks_for_docker},
    {"image", Ability::DockerEngine, Importance::Essential, false,
     [](QueryRef q) { return runs_in_docker(q.task, q.agent); }},
    {"image", Ability::Images, Importance::Essential, true, has_image},
    {"volumes", Ability::Mounts, Importance::Essential, true, mounts_volumes},
    {"data.path", Ability::Mounts, Importance::Essential, true, mounts_data},
    {"data.folders", Ability::Mounts, Importance::Essential, true, mounts_folders},
    {"network", Ability::Networks, Importance::Essential, true,
     [](QueryRef q) { return names_network(q.task); }},
    {"private_network", Ability::PrivateNetwork, Importance::Essential, false,
     [](QueryRef q) { return q.task.private_network; }},
    {"user", Ability::OtherUsers, Importance::Essential, false, names_other_user},
    {"agent_secrets", Ability::Secrets, Importance::Essential, false, refers_to_secrets},
    {"--with-registry-auth", Ability::RegistryLogins, Importance::Essential, false,
     [](QueryRef q) { return !q.service.logins.empty() && has_image(q); }},
    {"rlimits", Ability::ProcessLimits, Importance::Essential, true,
     [](QueryRef q) { return !q.task.container.rlimits.empty(); }},
    {"shm_size", Ability::SharedMemory, Importance::Essential, true,
     [](QueryRef q) { return q.task.container.shared_megabytes != 0; }},
    {"memory_limit", Ability::MemoryLimit, Importance::Limit, true, has_memory_limit},
    {"mem", Ability::MemoryLimit, Importance::Limit, true, is_limited_by_request},
    {"mem", Ability::IsolatedCommands, Importance::Limit, true, is_limited_plain_command},
    {"cpu_limit", Ability::CpuCgroup, Importance::Limit, true,
     [](QueryRef q) { return q.task.container.millicpus_max != 0; }},
    {"pids_limit", Ability::ProcessCount, Importance::Limit, true,
     [](QueryRef q) { return q.task.container.processes_max != 0; }},
    {"data.size", Ability::DiskLimit, Importance::Limit, false, limits_data_size},
    {"hostname", Ability::HostNames, Importance::Wanted, true, sets_hostname_on_host_network},
    {"networks", Ability::NetworkParts, Importance::Wanted, false,
     [](QueryRef q) { return q.task.private_network && !q.service.terms.networks.empty(); }},
    {"ports with /udp", Ability::Conntrack, Importance::Wanted, false, has_private_udp},
    {"ports with an image", Ability::Docker, Importance::Preferred, false, maps_ports},
    {"", Ability::WorkingDisk, Importance::Preferred, false, [](QueryRef) { return true; }},
});
static_assert(kKeyNeeds.size() <= 32, "Fitness has one bit for each row");

bool may_choose_docker(const TaskSpec& task) {
  return task.containerizer == TaskSpec::Containerizer::Any && !task.image.empty() &&
         !task.is_group();
}

}  // namespace

std::span<const KeyNeed> key_needs() { return kKeyNeeds; }

bool names_network(const TaskSpec& task) {
  const std::string& name = task.network;
  return !task.private_network && !name.empty() && name != "host" && name != "bridge" &&
         name != "default";
}

bool runs_in_docker(const TaskSpec& task, const Abilities& agent) {
  return task.containerizer == TaskSpec::Containerizer::Docker ||
         (may_choose_docker(task) && !agent.lacks.contains(Ability::Docker));
}

Fitness fitness_of(const KeyNeed::Query& question) {
  return fitness_of(question, runs_in_docker(question.task, question.agent));
}

Fitness fitness_of(const KeyNeed::Query& question, bool in_docker) {
  Fitness fitness;
  for (std::size_t row = 0; row < kKeyNeeds.size(); ++row) {
    const KeyNeed& need = kKeyNeeds.at(row);
    if (!question.agent.lacks.contains(need.ability) || (need.met_by_docker && in_docker) ||
        !need.applies(question))
      continue;
    if (need.importance != Importance::Essential) {
      fitness.unmet |= 1U << row;
    } else if (fitness.missing == nullptr) {
      fitness.missing = &need;
    }
  }
  return fitness;
}

bool has_essential_needs(const Service& service, const TaskSpec& task) {
  const Abilities unknown;
  return std::ranges::any_of(kKeyNeeds, [&](const KeyNeed& need) {
    return need.importance == Importance::Essential && need.applies({service, task, unknown});
  });
}

Abilities::Lack describe_lack(const KeyNeed& need, const TaskSpec& task, const Abilities& agent) {
  const Abilities::Lack& lack = agent.lacks.at(need.ability);
  Abilities::Lack text{std::string(traits_of(need.ability).lack_text) + " (" + lack.why + ")",
                       lack.remedy};
  const auto docker = agent.lacks.find(Ability::Docker);
  if (need.met_by_docker && may_choose_docker(task) && docker != agent.lacks.end())
    text.remedy += (text.remedy.empty() ? "" : ", or ") + docker->second.remedy;
  return text;
}

}  // namespace meseta::services
