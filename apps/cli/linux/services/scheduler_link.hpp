// A SchedulerLink is how a command reaches a scheduler of services: through the masters for a
// namespace, or through its state folder. All else in the commands is the same for both.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/containers/common/registry_login.hpp"
#include "backends/linux/services/folder/state_folder.hpp"
#include "cli/linux/services/namespace_client.hpp"
#include "cli/linux/services/services_view.hpp"
#include "cli/linux/services/stack_file.hpp"
#include "services/report/released_texts.hpp"

namespace meseta::cli {

// The login for one registry, and the services that have an image from there.
struct AskedLogin {
  std::string registry;
  RegistryLogin login;
  std::vector<std::string> services;
};

struct AskedChange {
  services::Change change;
  services::ChangeFacts facts;
  ServicesFile file;  // Of Up, as are the sources.
  SourceTexts sources;
  std::vector<AskedLogin> logins = {};  // Only a namespace takes these two.
  bool forgets_logins = false;
};

// What an Up would do. The states of a namespace lack the values of variables and texts of files.
struct ChangePreview {
  std::string lines;
  std::map<std::string, std::vector<std::string>> keys;  // That differ, for services that exist.
  std::optional<services::State> before;  // Nothing: it is from a later version of Meseta.
  std::optional<services::State> after;
  std::string masters;  // Empty: the folder has none yet.
  // Sentences about data that the services would no longer see. A user hears them first.
  std::vector<std::string> left_behind;
  std::string user = {};      // The user of tasks that name none. Empty: it is unknown.
  bool takes_logins = false;  // True if the scheduler can store logins for registries.
};

struct PresentImage {
  std::string name;
  std::string digest;
  bool only_if_missing = false;
  bool keeps_version = false;  // In the change that is asked for.
};
using PresentImages = std::map<std::string, PresentImage>;  // By service.

// What a scheduler answers when it has stored a change.
struct StoredChange {
  std::string lines;
  std::vector<services::ChangeEffect> effects = {};
};

// Takes the effects from the lines if the scheduler has named none, as those before 0.4.0 do not.
[[nodiscard]] inline StoredChange stored_change(std::string lines,
                                                std::vector<services::ChangeEffect> effects) {
  if (effects.empty()) effects = services::effects_in_answer(lines);
  return {std::move(lines), std::move(effects)};
}

class SchedulerLink {
 public:
  SchedulerLink() = default;
  SchedulerLink(const SchedulerLink&) = delete;
  SchedulerLink& operator=(const SchedulerLink&) = delete;
  virtual ~SchedulerLink() = default;

  // For questions, as `the namespace shop at HOST:PORT`.
  [[nodiscard]] virtual std::string shown() = 0;
  [[nodiscard]] virtual MasterQuery* own_masters() { return nullptr; }  // Null for a folder.
  [[nodiscard]] virtual Result<MasterQuery> masters(const Flags& flags) = 0;
  // Only `service`, which must exist, or all. A namespace that does not exist has no services.
  [[nodiscard]] virtual Result<ServicesView> look(Detail detail, const std::string& service) = 0;
  // A brief view. Each call but the first waits a moment for news.
  [[nodiscard]] virtual Result<ServicesView> watch() = 0;
  [[nodiscard]] virtual bool takes_digests() const { return true; }
  [[nodiscard]] virtual Result<PresentImages> images(const AskedChange& asked) = 0;
  [[nodiscard]] virtual Result<ChangePreview> preview(const AskedChange& asked) = 0;
  [[nodiscard]] virtual Result<StoredChange> submit(const AskedChange& asked) = 0;
};

[[nodiscard]] std::unique_ptr<SchedulerLink> namespace_link(NamespaceClient client);

// Starts a scheduler for the request with this id.
using SchedulerStart = std::function<Result<void>(const std::string& request)>;
// Without `start`, a change needs a scheduler that runs. An error in place of the folder stands for
// one that is not made yet: only images() and preview() work.
[[nodiscard]] std::unique_ptr<SchedulerLink> folder_link(Result<StateFolder> folder,
                                                         SchedulerStart start = {});

}  // namespace meseta::cli
