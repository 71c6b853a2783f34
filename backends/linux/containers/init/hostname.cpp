#include "backends/linux/containers/init/hostname.hpp"

#include <fcntl.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <algorithm>

#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

namespace {

std::string address_of_host(std::string hosts) {
  utsname names{};
  uname(&names);
  std::replace(hosts.begin(), hosts.end(), '\t', ' ');
  for (const std::string_view line : parts_of(hosts, '\n')) {
    std::vector<std::string_view> words = parts_of(line.substr(0, line.find('#')), ' ');
    std::erase(words, "");
    if (std::find(words.begin(), words.end(), names.nodename) != words.end()) {
      return std::string(words.front());
    }
  }
  return "127.0.1.1";
}

}  // namespace

void enter_hostname(const std::string& folder, ContainerPlan& plan, const ErrorPipe& errors) {
  const std::string& name = plan.hostname;
  if (name.empty()) return;
  for (ContainerPlan::Mount& mount : plan.mounts) {
    if (mount.kind != ContainerPlan::Mount::Kind::Agent) continue;
    std::string text = name + "\n";
    if (mount.source == "/etc/hosts") {
      const std::string hosts = text_of(mount.source);
      text.insert(0, hosts + "\n" + address_of_host(hosts) + " ");
    } else if (mount.source != "/etc/hostname") {
      continue;
    }
    mount.source = folder + mount.source.substr(mount.source.rfind('/'));
    const Descriptor file(
        open(mount.source.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0644));
    errors.check(file.get() >= 0 && write_all(file.get(), text) == text.size(), mount.source);
  }
  errors.check(sethostname(name.data(), name.size()) == 0, "hostname");
}

}  // namespace meseta::init
