#include "backends/linux/containers/common/container_namespace.hpp"

#include <map>
#include <mutex>
#include <optional>

#include "engine/base/try.hpp"

namespace meseta {

namespace {

using TcpSettings = std::map<std::string, std::string>;

Result<TcpSettings> read_tcp_settings() {
  TcpSettings settings;
  for (const char* const name :
       {"core/somaxconn", "ipv4/ip_unprivileged_port_start", "ipv4/ping_group_range",
        "ipv4/tcp_fin_timeout", "ipv4/tcp_keepalive_intvl", "ipv4/tcp_keepalive_probes",
        "ipv4/tcp_keepalive_time", "ipv4/tcp_max_syn_backlog", "ipv4/tcp_max_tw_buckets",
        "ipv4/tcp_retries2", "ipv4/tcp_synack_retries", "ipv4/tcp_tw_reuse"}) {
    if (auto value = network_setting(name)) settings.emplace(name, *std::move(value));
  }
  return settings;
}

struct NamespaceTemplate {
  // The namespace from which the namespaces of containers are created. Its settings decide whether
  // they get their own tables of TCP sockets.
  NetworkNamespace parent;
  // The settings in which the host differs from a new namespace, with the host's values.
  TcpSettings changes;
};

Result<NamespaceTemplate> make_namespace_template() {
  auto parent = NetworkNamespace::make();
  TRY(parent);
  const auto sample = parent->run([] {
    static_cast<void>(set_network_setting("ipv4/tcp_child_ehash_entries", "8192"));
    return NetworkNamespace::make();
  });
  TRY(sample);
  auto defaults = sample->run(read_tcp_settings);
  TRY(defaults);
  TcpSettings changes = *read_tcp_settings();
  std::erase_if(changes, [&](const auto& each) { return (*defaults)[each.first] == each.second; });
  return NamespaceTemplate{*std::move(parent), std::move(changes)};
}

}  // namespace

Result<NetworkNamespace> make_container_namespace() {
  static std::mutex mutex;
  static std::optional<NamespaceTemplate> pattern;
  if (const std::scoped_lock lock(mutex); !pattern) {
    auto first = make_namespace_template();
    TRY(first);
    pattern.emplace(*std::move(first));
  }
  auto new_namespace = pattern->parent.run(NetworkNamespace::make);
  TRY(new_namespace);
  const auto apply_changes = []() -> Result<void> {
    for (const auto& [name, value] : pattern->changes) {
      TRY(set_network_setting(name, value));
    }
    return {};
  };
  TRY(new_namespace->run(apply_changes));
  return new_namespace;
}

}  // namespace meseta
