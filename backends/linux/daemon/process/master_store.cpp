#include "backends/linux/daemon/process/master_store.hpp"

#include <optional>
#include <utility>

#include "api/master_info.hpp"
#include "backends/linux/daemon/election/folder_election.hpp"
#include "backends/linux/daemon/election/store_election.hpp"
#include "backends/linux/io/store/folder_registry.hpp"
#include "backends/linux/io/store/remote_registry.hpp"
#include "backends/linux/io/store/store_guard.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

class MasterInFolder final : public MasterStore {
 public:
  MasterInFolder(Reactor& reactor, EventLog& log, const DaemonOptions& options,
                 std::unique_ptr<FolderElection> election)
      : reactor_(reactor), log_(log), options_(options), election_(std::move(election)) {}

  Election& enter(const api::MasterAddress& /*master*/) override { return *election_; }

  std::shared_ptr<RegistryStore> registry(const Election::Mandate& mandate) override {
    return std::make_shared<FolderRegistry>(FolderRegistry::Options{
        .folder = options_.work,
        .replaced = mandate.replaced,
        .next_lock = leader_lock_path(options_.work, mandate.replaced + 1),
        .log = {.exclusive = options_.standby,
                .convert = !options_.standby || options_.upgrade_registry,
                .reserve_bytes = static_cast<std::uint64_t>(options_.disk_reserve_bytes)},
        .limits = {.removed_frameworks_max = options_.policy.completed_frameworks_max,
                   .gone_agents_max = options_.policy.gone_agents_max}});
  }

  // Saves the cluster's identity in the work folder. It does so in the background, so that agents
  // and frameworks need not wait for another disk write.
  void claimed(const RegistryContent& content) override {
    const auto written = std::make_shared<Result<void>>();
    reactor_.run_in_background(
        Reactor::BackgroundQueue::General,
        [written, folder = options_.work, known = content.identity] {
          *written = write_identity(folder, known);
        },
        [this, written] {
          if (*written) return;
          log_.write(LogLevel::Error, "records_not_stored",
                     {{"file", options_.work + "/cluster"}, {"why", written->error().message}});
        });
  }

  // Does nothing, because the lock must stay held until all writes have ended.
  void leave() override {}

 private:
  Reactor& reactor_;
  EventLog& log_;
  const DaemonOptions& options_;
  std::unique_ptr<FolderElection> election_;
};

class MasterInStore final : public MasterStore {
 public:
  MasterInStore(Reactor& reactor, EventLog& log, const DaemonOptions& options, FileLock lock,
                std::unique_ptr<ElectionKeeper> keeper)
      : reactor_(reactor),
        log_(log),
        options_(options),
        lock_(std::move(lock)),
        place_(options.store.url.display_text()),
        guard_(options.work, place_, options.cluster_id),
        keeper_(std::move(keeper)) {}

  Election& enter(const api::MasterAddress& master) override {
    return election_.emplace(
        reactor_, log_, *keeper_,
        StoreElection::Options{
            .place = place_,
            .info = api::master_info(master),
            .head_check = [this](const Coordinator::Head& head) { return guard_.admit(head); },
            .tls = options_.security.caller.tls});
  }

  std::shared_ptr<RegistryStore> registry(const Election::Mandate& mandate) override {
    return registry_ = std::make_shared<RemoteRegistry>(
               keeper_->store(),
               RemoteRegistry::Options{
                   .location = place_,
                   .election_entry = mandate.election_entry,
                   .retry_timeout = options_.store.session_timeout,
                   .convert = options_.upgrade_registry,
                   .limits = {.removed_frameworks_max = options_.policy.completed_frameworks_max,
                              .gone_agents_max = options_.policy.gone_agents_max}});
  }

  void claimed(const RegistryContent& content) override {
    if (!registry_->was_lost()) return;
    log_.write(LogLevel::Error, "registry_lost",
               {{"store", place_}, {"cluster", to_string(content.identity.id)}});
  }

  void leave() override {
    if (registry_) static_cast<void>(registry_->abandon());
    keeper_->stop();
  }

 private:
  Reactor& reactor_;
  EventLog& log_;
  const DaemonOptions& options_;
  FileLock lock_;
  std::string place_;
  StoreGuard guard_;
  std::unique_ptr<ElectionKeeper> keeper_;
  std::optional<StoreElection> election_;
  // The registry that registry() has returned most recently.
  std::shared_ptr<RemoteRegistry> registry_;
};

}  // namespace

Result<std::unique_ptr<MasterStore>> MasterStore::open(Reactor& reactor, EventLog& log,
                                                       const DaemonOptions& options) {
  if (options.store.url.servers.empty()) {
    auto election =
        FolderElection::enter(reactor, log, options.work,
                              {.standby = options.standby, .timeout = options.leader_timeout});
    TRY(election);
    return std::make_unique<MasterInFolder>(reactor, log, options, *std::move(election));
  }
  StoreAccess access = options.store;
  if (options.v0.enabled) access.protobuf_info = api::master_info_as_protobuf;
  auto keeper = ElectionKeeper::of(access);
  if (!keeper) return refuse("--store: " + keeper.error().message);
  auto lock = lock_work(options.work);
  TRY(lock);
  return std::make_unique<MasterInStore>(reactor, log, options, *std::move(lock),
                                         *std::move(keeper));
}

}  // namespace meseta
