// A SchedulerLink is the interface through which a command reaches a scheduler of services. The
// scheduler of a namespace is reached through the masters, and any other scheduler through its
// state folder. The rest of each command works the same way for both.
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

// The login for one image registry, and the services that use images from that registry.
struct RequestedLogin {
  std::string registry;
  RegistryLogin login;
  std::vector<std::string> services;
};

struct RequestedChange {
  services::Change change;
  services::ChangeFacts facts;
  // The services file, followed by the texts of the files that it refers to. Both are set only for
  // a change of the kind Up.
  ServicesFile file;
  SourceTexts sources;
  // The registry logins to store, and whether to remove the stored logins. Only a namespace
  // supports these two fields.
  std::vector<RequestedLogin> logins = {};
  bool forgets_logins = false;
};

// ChangePreview describes what `meseta up` would change. For a namespace, `before` and `after` omit
// the values of environment variables and the contents of files.
struct ChangePreview {
  std::string lines;
  // For each service that already exists, the keys whose values would change.
  std::map<std::string, std::vector<std::string>> keys;
  // The scheduler's state before the change, or nullopt if a later version of Meseta has encoded
  // it.
  std::optional<services::State> before;
  std::optional<services::State> after;
  // The addresses of the masters, or empty if the state folder has not used a cluster yet.
  std::string masters;
  // Messages about data that the services would lose access to. They are shown to the user before
  // the change is made.
  std::vector<std::string> left_behind;
  // The user that tasks run as if they name none, or empty if it is unknown.
  std::string user = {};
  bool accepts_logins = false;  // True if the scheduler can store logins for image registries.
};

struct CurrentImage {
  std::string name;
  std::string digest;
  bool only_if_missing = false;
  // True if the requested change does not create a new version of the service.
  bool keeps_version = false;
};
// The current image of each service, keyed by service name.
using CurrentImages = std::map<std::string, CurrentImage>;

// The scheduler's answer after it has stored a change.
struct StoredChange {
  std::string lines;
  std::vector<services::ChangeEffect> effects = {};
};

// Builds a StoredChange. If `effects` is empty, they are parsed from `lines`, because schedulers
// before 0.4.0 do not report effects separately.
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

  // Returns a description of the scheduler for messages, such as `the namespace shop at HOST:PORT`.
  [[nodiscard]] virtual std::string description() = 0;
  // Returns the connection to the masters for a namespace, or null for a state folder.
  [[nodiscard]] virtual MasterQuery* own_masters() { return nullptr; }
  [[nodiscard]] virtual Result<MasterQuery> masters(const Flags& flags) = 0;
  // Returns the current status of `service`, which must exist, or of all services if `service` is
  // empty. A namespace that does not exist is reported as having no services.
  [[nodiscard]] virtual Result<ServicesView> fetch_view(Detail detail,
                                                        const std::string& service) = 0;
  // Returns a brief view of all services, for polling. Each call except the first waits briefly for
  // changes.
  [[nodiscard]] virtual Result<ServicesView> watch() = 0;
  [[nodiscard]] virtual bool accepts_digests() const { return true; }
  [[nodiscard]] virtual Result<CurrentImages> images(const RequestedChange& asked) = 0;
  [[nodiscard]] virtual Result<ChangePreview> preview(const RequestedChange& asked) = 0;
  [[nodiscard]] virtual Result<StoredChange> submit(const RequestedChange& asked) = 0;
};

[[nodiscard]] std::unique_ptr<SchedulerLink> namespace_link(NamespaceClient client);

// A function that starts a scheduler to process the request with the given id.
using SchedulerStart = std::function<Result<void>(const std::string& request)>;
// Returns a link to the scheduler of a state folder. If no scheduler runs, submit() calls `start`,
// or fails if `start` is empty. `folder` may be an error, which stands for a folder that does not
// exist yet. In that case only images() and preview() work.
[[nodiscard]] std::unique_ptr<SchedulerLink> folder_link(Result<StateFolder> folder,
                                                         SchedulerStart start = {});

}  // namespace meseta::cli
