#include "planning/import/kubernetes_security.hpp"

#include <algorithm>

#include "placement/matcher.hpp"

namespace meseta::planning::kubernetes {

namespace {

using SecurityFaults = std::vector<SecurityFault>;

constexpr std::int64_t kLatestStandards = 34;

std::int64_t sysctl_allowed_since(std::string_view name) {
  constexpr std::string_view kNetwork = "net.ipv4.";
  if (!name.starts_with(kNetwork)) return name == "kernel.shm_rmid_forced" ? 0 : INT64_MAX;
  name.remove_prefix(kNetwork.size());
  if (is_one_of(name, {"ip_local_port_range", "tcp_syncookies", "ping_group_range",
                       "ip_unprivileged_port_start"}))
    return 0;
  if (name == "ip_local_reserved_ports") return 27;
  if (is_one_of(name, {"tcp_keepalive_time", "tcp_fin_timeout", "tcp_keepalive_intvl",
                       "tcp_keepalive_probes"}))
    return 29;
  return is_one_of(name, {"tcp_rmem", "tcp_wmem"}) ? 32 : INT64_MAX;
}

// Appends the faults in the `securityContext` of a pod or a container.
void check_security_context(Field context, SecurityFaults& to) {
  if (!context) return;
  if (context["privileged"].is_true()) to.push_back({"a container is privileged"});
  if (context["windowsOptions"]["hostProcess"].is_true()) to.push_back({"it has hostProcess"});
  if (context["procMount"].text("Default") != "Default") to.push_back({"it has a procMount"});
  if (context["appArmorProfile"]["type"].text() == "Unconfined")
    to.push_back({"its appArmorProfile is Unconfined"});
  if (context["seccompProfile"]["type"].text() == "Unconfined")
    to.push_back({"its seccompProfile is Unconfined", 19});
  const Field options = context["seLinuxOptions"];
  if (!options["user"].text().empty() || !options["role"].text().empty())
    to.push_back({"it has an SELinux user or role"});
  if (const auto type = options["type"].text();
      !is_one_of(type, {"", "container_t", "container_init_t", "container_kvm_t"}))
    to.push_back(
        {"it has a forbidden SELinux type", 0, type == "container_engine_t" ? 31 : INT64_MAX});
  for (const Field sysctl : context["sysctls"].items())
    to.push_back({"it sets an unsafe sysctl", 0, sysctl_allowed_since(sysctl["name"].text())});
  for (const Field added : context["capabilities"]["add"].items()) {
    if (is_one_of(added.text(),
                  {"AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD",
                   "NET_BIND_SERVICE", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"}))
      continue;
    to.push_back({"a container adds a forbidden capability"});
  }
  if (context["runAsUser"].scalar() == "0")
    to.push_back({.what = "runAsUser is 0", .since = 23, .in_baseline = false});
  if (context["runAsNonRoot"] && !context["runAsNonRoot"].is_true())
    to.push_back({.what = "runAsNonRoot is false", .in_baseline = false});
}

void check_baseline_container(Field container, SecurityFaults& to) {
  for (const Field port : container["ports"].items()) {
    if (!is_one_of(port["hostPort"].scalar(), {"", "0"})) to.push_back({"it has a hostPort"});
  }
  for (const Field action :
       {container["livenessProbe"], container["readinessProbe"], container["startupProbe"],
        container["lifecycle"]["postStart"], container["lifecycle"]["preStop"]}) {
    if (!action["httpGet"]["host"].text().empty() || !action["tcpSocket"]["host"].text().empty())
      to.push_back({"a probe or a hook names a host", 34});
  }
}

void check_restricted_container(Field context, Field spec, SecurityFaults& to) {
  const Field shared = spec["securityContext"];
  if (!context["runAsNonRoot"] && !shared["runAsNonRoot"])
    to.push_back({.what = "runAsNonRoot is not set", .in_baseline = false});
  const std::int64_t until = spec["os"]["name"].text() == "windows" ? 25 : INT64_MAX;
  if (const Field may = context["allowPrivilegeEscalation"]; !may || may.is_true())
    to.push_back({"allowPrivilegeEscalation is not false", 8, until, false});
  if (!context["seccompProfile"] && !shared["seccompProfile"])
    to.push_back({"it has no seccompProfile", 19, until, false});
  const Field capabilities = context["capabilities"];
  if (std::ranges::none_of(capabilities["drop"].items(),
                           [](Field one) { return one.text() == "ALL"; }))
    to.push_back({"a container does not drop ALL capabilities", 22, until, false});
  for (const Field added : capabilities["add"].items()) {
    if (added.text() != "NET_BIND_SERVICE")
      to.push_back({"a container adds a capability", 22, until, false});
  }
}

}  // namespace

bool is_harmless_volume(std::string_view source) {
  return is_one_of(source, {"name", "projected", "configMap", "secret", "emptyDir", "downwardAPI",
                            "csi", "image", "ephemeral", "persistentVolumeClaim"});
}

std::vector<SecurityFault> read_security_faults(Field pod) {
  SecurityFaults faults;
  const Field spec = pod["spec"];
  if (spec["hostNetwork"].is_true() || spec["hostPID"].is_true() || spec["hostIPC"].is_true())
    faults.push_back({"it has hostNetwork, hostPID or hostIPC"});
  for (const Field note : pod["metadata"]["annotations"].members()) {
    if (note.key().starts_with("container.apparmor.security.beta.kubernetes.io/") &&
        note.text() == "unconfined")
      faults.push_back({"its AppArmor profile is unconfined"});
  }
  for (const Field volume : spec["volumes"].items()) {
    for (const Field source : volume.members()) {
      if (!source || is_harmless_volume(source.key())) continue;
      const bool of_host = source.key() == "hostPath";
      faults.push_back({.what = of_host ? "it has a hostPath" : "it has a forbidden volume type",
                        .in_baseline = of_host});
    }
  }
  check_security_context(spec["securityContext"], faults);
  for (const char* const list : {"initContainers", "containers"}) {
    for (const Field container : spec[list].items()) {
      check_security_context(container["securityContext"], faults);
      check_baseline_container(container, faults);
      check_restricted_container(container["securityContext"], spec, faults);
    }
  }
  return faults;
}

std::string security_refusal(const std::vector<SecurityFault>& faults, const Labels& space) {
  const std::string* const level = find_label(space, "pod-security.kubernetes.io/enforce");
  if (level == nullptr || *level == "privileged") return "";
  const bool baseline = *level == "baseline";  // An invalid level counts as `restricted`.
  const std::string* const pinned = find_label(space, "pod-security.kubernetes.io/enforce-version");
  std::int64_t version = kLatestStandards;
  if (pinned != nullptr && pinned->starts_with("v1."))
    version = std::min(version, placement::integer_of(pinned->substr(3)).value_or(version));
  for (const SecurityFault& fault : faults) {
    if ((baseline && !fault.in_baseline) || version < fault.since || version >= fault.until)
      continue;
    return std::string("Pod Security ") + (baseline ? "baseline" : "restricted") +
           " refuses it: " + fault.what;
  }
  return "";
}

}  // namespace meseta::planning::kubernetes
