// ChangeFacts hold what a command has found out about a Change on a real machine, such as the path
// of the file and the digests of the images. They are kept separate from the Change because
// scenarios and their history files have neither file paths nor image registries.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/event/info.hpp"
#include "services/change.hpp"
#include "services/image_choice.hpp"

namespace meseta::services {

struct ChangeFacts {
  struct Image {
    std::string service;
    std::string name;
    ImageChoice choice;

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.service, self.name, self.choice);
    }
  };

  // A running task of the namespace, as the master reports it.
  struct RunningTask {
    std::string name;
    std::uint32_t version = 0;
    Ref<AgentInfo> agent;
    std::vector<Port> ports;
    bool docker = false;
    bool checked = false;
    // The DataVolume::mark of the task's volume. Empty if the task has no volume.
    std::string volume_mark;
    // The environment variables of the task that may hold the addresses of the services that it
    // uses, such as DB_HOST.
    std::map<std::string, std::string> variables;
    Ip private_address = 0;
  };

  // The absolute path of the services file. Empty if the file has no path, for example because it
  // was read from a pipe.
  std::string file;
  std::vector<Image> images;
  // Who made the change: the principal, or the user name if there is no principal.
  std::string author;
  Time at;  // The wall-clock time of the change.
  // The tasks that are running, for a change that resumes a restored namespace. This field is not
  // encoded.
  std::vector<RunningTask> running;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.file, self.images);
    visit_for_namespaces(v, self.author, self.at);
  }
};

[[nodiscard]] Result<std::string> make_change(const Change& change, const ChangeFacts& facts,
                                              State& state);

}  // namespace meseta::services
