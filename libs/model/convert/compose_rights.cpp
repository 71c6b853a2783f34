#include "model/convert/compose_rights.hpp"

#include <algorithm>

#include "engine/resources/text_cursor.hpp"
#include "model/convert/compose_service.hpp"
#include "model/convert/compose_table.hpp"

namespace meseta::convert {

namespace {

// Converts one item of Compose's `tmpfs` key. For example, `/run:size=64m,mode=755` becomes
// `/run:64MB`.
void convert_compose_tmpfs(const ForeignValue& from, ServiceDraft& to) {
  const std::vector<std::string> parts = split_text(':', from.text());
  std::string size;
  for (const std::string& option : split_text(',', parts.size() > 1 ? parts[1] : "rw")) {
    const bool holds = option.empty() || option == "rw" || option == "exec" || option == "nosuid" ||
                       option == "nodev" || option == "mode=1777";
    if (option.starts_with("size=")) {
      size = ":" + compose_size(option.substr(5));
    } else if (!holds) {
      const bool names_owner = option.starts_with("uid=") || option.starts_with("gid=");
      report(names_owner ? ComposeCase::TmpfsOwner : ComposeCase::TmpfsRestriction, from,
             {quote_input(option)});
    }
  }
  to.append("tmpfs", text_node(parts.front() + size), from);
}

void convert_compose_device(const ForeignValue& from, ServiceDraft& to, const NewerKeys& newer) {
  const std::vector<std::string> parts = split_text(':', from.text(from["source"].text()));
  const bool moves = parts.size() > 1 && parts[1].starts_with('/');
  const std::string target = from["target"].text(moves ? parts[1] : "");
  const std::string permissions =
      from["permissions"].text(parts.size() > (moves ? 2U : 1U) ? parts.back() : "rwm");
  const auto lacks = [&](char c) { return permissions.find(c) == std::string::npos; };
  const bool is_read_only = lacks('w') && newer.are_supported();
  const std::string item = is_read_only
                               ? parts[0] + ":" + (target.empty() ? parts[0] : target) + ":ro"
                               : parts[0] + (target.empty() ? "" : ":" + target);
  if (to.append("devices", text_node(item), from) && (lacks('r') || (lacks('w') && !is_read_only)))
    report(ComposeCase::DevicePermissions, from);
}

void convert_security_option(const ForeignValue& from, const NewerKeys& newer) {
  const std::string text = from.text();
  const std::size_t end = std::min(text.find_first_of(":="), text.size());
  const std::string value = text.substr(std::min(end + 1, text.size()));
  if (text.substr(0, end) == "no-new-privileges") {
    if (compose_flag(value).value_or(value != "0"))
      newer.set("no_new_privileges", text_node("true"), from);
    return;
  }
  const bool loosens =
      value == "unconfined" || value == "disable" || text == "writable-cgroups=true";
  report(loosens ? ComposeCase::Unconfined : ComposeCase::SecurityProfile, from);
}

// Sets `cpu_limit` from Compose's `cpus`, or else from `cpu_quota` and `cpu_period`. A value of 0,
// or a quota of -1, means that there is no limit.
void convert_cpu_limit(const ForeignValue& service, const NewerKeys& newer) {
  constexpr std::uint64_t kQuotaMax = 1'000'000'000'000;
  constexpr std::uint64_t kUsualPeriod = 100'000;
  const ForeignValue cpus =
      first_given(service["deploy"]["resources"]["limits"]["cpus"], service["cpus"]);
  const std::uint64_t period = read_number(service["cpu_period"].text()).value_or(0);
  const ForeignValue quota = service["cpu_quota"];
  for (const char* const none : {"0", "-1"}) quota.skip_if(none);
  if (const std::string text = compose_cpus(cpus.text()); !text.empty() && text != "0") {
    newer.set("cpu_limit", text_node(text), cpus);
    return;
  }
  const std::uint64_t microseconds = read_number(quota.peek()).value_or(0);
  if (microseconds == 0 || microseconds > kQuotaMax) return;
  quota.skip();
  const std::uint64_t thousandths = microseconds * 1000 / (period == 0 ? kUsualPeriod : period);
  const std::string decimals = std::to_string(1000 + thousandths % 1000).substr(1);
  const std::string text = compose_cpus(std::to_string(thousandths / 1000) + "." + decimals);
  // An instance reserves 0.1 CPUs by default, but cannot reserve more than its limit. Lower the
  // reservation if the limit is smaller.
  if (thousandths < 100 && newer.are_supported())
    newer.set("resources.cpus", text_node(text), quota);
  newer.set("cpu_limit", text_node(text), quota);
}

// Converts one request for GPUs. `is_gpu` is true if the request is for GPUs even without the
// capability `gpu`. As in Compose, a request without `count` and `device_ids` asks for all GPUs.
void convert_gpu_request(const ForeignValue& from, bool is_gpu, ServiceDraft& to,
                         const NewerKeys& newer) {
  for (const ForeignValue& one : from["capabilities"].items())
    is_gpu = one.peek() == "gpu" || is_gpu;
  if (!is_gpu) return from.reject("expected the capability gpu");
  for (const ForeignValue& one : from["capabilities"].items()) {
    for (const char* const usual : {"gpu", "compute", "utility"}) one.skip_if(usual);
  }
  from["driver"].skip_if("nvidia");
  const ForeignValue count = from.is_text() ? from : from["count"];
  if (!count.given() && !from["device_ids"].is_empty()) return;
  if (count.given() && !count.is("all") && !count.is("-1")) return to.copy("resources.gpus", count);
  if (!newer.are_supported() || to.set("resources.gpus", text_node("1"), from))
    newer.set("all_gpus", text_node("true"), from);
}

void convert_compose_gpus(const ForeignValue& service, ServiceDraft& to, const NewerKeys& newer) {
  for (const ForeignValue& one : service["deploy"]["resources"]["reservations"]["devices"].items())
    convert_gpu_request(one, /*is_gpu=*/false, to, newer);
  for (const ForeignValue& one : text_or_items(service["gpus"]))
    convert_gpu_request(one, /*is_gpu=*/true, to, newer);
}

void convert_compose_sysctls(const ForeignValue& from, const NewerKeys& newer) {
  for (const ForeignValue& entry : from.entries())
    newer.set("sysctls." + entry.key(), text_node(entry.text()), entry);
  for (const ForeignValue& item : from.items()) {
    const std::string text = item.text();
    const std::size_t equals = text.find('=');
    if (equals == std::string::npos) {
      item.reject("expected NAME=VALUE");
    } else {
      newer.set("sysctls." + text.substr(0, equals), text_node(text.substr(equals + 1)), item);
    }
  }
}

}  // namespace

void convert_compose_tmpfs_mount(const ForeignValue& from, ServiceDraft& to) {
  const std::string size = compose_size(from["tmpfs"]["size"].text());
  // Accept the default mode 1777 without a note. It is written in octal in a Compose file, and in
  // decimal (1023) in the output of `docker compose config`.
  for (const char* const usual : {"01777", "0o1777", "1023"}) from["tmpfs"]["mode"].skip_if(usual);
  to.append("tmpfs", text_node(from["target"].text() + (size.empty() ? "" : ":" + size)), from);
}

void convert_compose_rights(const ForeignValue& service, ServiceDraft& to, const NewerKeys& newer) {
  if (is_switched_on(service["read_only"]))
    to.set("read_only", text_node("true"), service["read_only"]);
  for (const ForeignValue& item : text_or_items(service["tmpfs"])) convert_compose_tmpfs(item, to);
  for (const ForeignValue& one : service["ulimits"].entries()) {
    const std::string both = one["soft"].text() + ":" + one["hard"].text();
    to.set("rlimits." + one.key(), text_node(one.text(both)), one);
  }
  for (const ForeignValue& item : service["cap_add"].items())
    to.append("capabilities", text_node(item.text()), item);
  for (const ForeignValue& item : service["cap_drop"].items()) {
    const std::string name = item.text();
    newer.append("dropped_capabilities", lower_case(name) == "all" ? "ALL" : name, item);
  }
  for (const ForeignValue& item : service["security_opt"].items())
    convert_security_option(item, newer);
  for (const ForeignValue& item : service["devices"].items())
    convert_compose_device(item, to, newer);
  const ForeignValue pids =
      first_given(service["deploy"]["resources"]["limits"]["pids"], service["pids_limit"]);
  if (!pids.peek().empty() && !pids.is("0") && !pids.is("-1"))
    newer.set("pids_limit", text_node(pids.text()), pids);
  convert_cpu_limit(service, newer);
  convert_compose_gpus(service, to, newer);
  convert_compose_sysctls(service["sysctls"], newer);
  if (service["privileged"].is_true()) report_as("privileged", service["privileged"]);
  // These values describe the default for a container, so they need no conversion.
  service["runtime"].skip_if("runc");
  service["cgroup"].skip_if("private");
  if (service["ipc"].is("private") || service["ipc"].is("shareable"))
    report(ComposeCase::PrivateIpc, service["ipc"]);
}

}  // namespace meseta::convert
