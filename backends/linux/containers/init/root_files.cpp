#include "backends/linux/containers/init/root_files.hpp"

#include <fcntl.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <cerrno>
#include <map>
#include <string>
#include <string_view>

#include "backends/linux/containers/common/resolver_lines.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

namespace {

constexpr std::string_view kEtc = "/etc/";

// Writes `text` as the new file `name` in /etc. If the image has a symbolic link there, the link is
// replaced and not followed, because it may lead into a volume or to a folder such as /run.
void replace_file(int etc, const std::string& name, std::string_view text,
                  const ErrorPipe& errors) {
  unlinkat(etc, name.c_str(), 0);
  const Descriptor file(openat(etc, name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644));
  errors.check(file.get() >= 0 && write_all(file.get(), text) == text.size(),
               std::string(kEtc) + name);
}

}  // namespace

bool is_copied(const ContainerPlan& plan, const ContainerPlan::Mount& mount) {
  return !plan.layers.empty() && mount.kind == ContainerPlan::Mount::Kind::Agent &&
         mount.target.starts_with(kEtc) && mount.target.rfind('/') < kEtc.size();
}

void write_root_files(const ContainerPlan& plan, const OwnRoot& root, const ErrorPipe& errors) {
  const Descriptor etc(root.make(std::string(kEtc), true));
  errors.check(etc.get() >= 0, kEtc);
  utsname names{};
  uname(&names);
  replace_file(etc.get(), "hostname", std::string(names.nodename) + "\n", errors);
  // The contents of the files to write in /etc, by file name.
  std::map<std::string, std::string> texts;
  for (const ContainerPlan::Mount& mount : plan.mounts) {
    if (!is_copied(plan, mount)) continue;
    const int source = open(mount.source.c_str(), O_RDONLY | O_CLOEXEC);
    errors.check(source >= 0, mount.source);
    texts[mount.target.substr(kEtc.size())] = read_and_close(source);
  }
  for (const std::string& line : plan.network.extra_hosts) {
    std::string& hosts = texts["hosts"];
    hosts += (hosts.empty() || hosts.ends_with('\n') ? "" : "\n") + line + "\n";
  }
  if (!plan.network.resolver.empty()) {
    std::string& resolver = texts["resolv.conf"];
    resolver = with_resolver_lines(resolver, plan.network.resolver);
  }
  for (const auto& [name, text] : texts) replace_file(etc.get(), name, text, errors);
  unlinkat(etc.get(), "mtab", 0);
  symlinkat("/proc/mounts", etc.get(), "mtab");
  const auto make_folder = [&](const std::string& path) {
    errors.check(Descriptor(root.make(path, true)).get() >= 0 || errno == EBUSY, path);
  };
  for (const std::string& volume : plan.image.volumes) make_folder(volume);
  make_folder(plan.image.folder);
}

}  // namespace meseta::init
