// ChangeFacts are what a command has found out about a Change on a real machine. They are no part
// of the Change, because scenarios and their histories have neither paths nor registries.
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

  // A task of the namespace, as the master knows it.
  struct RunningTask {
    std::string name;
    std::uint32_t version = 0;
    Ref<AgentInfo> agent;
    std::vector<Port> ports;
    bool docker = false;
    bool checked = false;
    std::string volume_mark;  // Empty: it has no volume.
    // The variables that may tell the addresses of the services that it uses, such as DB_HOST.
    std::map<std::string, std::string> variables;
    Ip private_address = 0;
  };

  std::string file;  // The absolute path of the services file. Empty: it has none, as a pipe.
  std::vector<Image> images;
  std::string author;                // The principal, or else the user.
  Time at;                           // By the wall clock.
  std::vector<RunningTask> running;  // For a resumption. Not encoded.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.file, self.images);
    visit_later(v, self.author, self.at);
  }
};

[[nodiscard]] Result<std::string> make_change(const Change& change, const ChangeFacts& facts,
                                              State& state);

}  // namespace meseta::services
