#include "backends/linux/containers/launcher/describe_containers.hpp"

#include <map>
#include <memory>

namespace meseta {

namespace {

// Description collects the answers of several containerizers, which arrive at different times.
struct Description {
  HostLauncher::RunningContainers containers;
  std::size_t awaited = 0;  // The number of containerizers that have not answered yet.
  UsageQuestion question;
  std::function<void(HostLauncher::RunningContainers)> done;
};

// Asks `containerizer` about the containers `ids`, and stores the answers in `to`. `places` has the
// index in `to->containers` for each id.
void add_containers(Containerizer& containerizer, const Containerizer::Ids& ids,
                    const std::vector<std::size_t>& places,
                    const std::shared_ptr<Description>& to) {
  containerizer.status(ids, [&containerizer, ids, places, to](const auto& statuses) {
    (containerizer.*to->question)(ids, [ids, places, to, statuses](auto usages) {
      for (std::size_t i = 0; i < ids.size(); ++i) {
        if (!statuses[i] || !usages[i]) continue;
        to->containers[places[i]] = {ids[i], *statuses[i], *std::move(usages[i])};
      }
      if (--to->awaited == 0) to->done(std::move(to->containers));
    });
  });
}

}  // namespace

void describe_containers(Reactor& reactor,
                         const std::vector<std::pair<Containerizer*, std::string>>& containers,
                         UsageQuestion question,
                         std::function<void(HostLauncher::RunningContainers)> done) {
  struct Asked {
    Containerizer::Ids ids;
    std::vector<std::size_t> places;
  };
  std::map<Containerizer*, Asked> asked;
  for (std::size_t i = 0; i < containers.size(); ++i) {
    const auto& [containerizer, id] = containers[i];
    if (containerizer == nullptr) continue;
    asked[containerizer].ids.push_back(id);
    asked[containerizer].places.push_back(i);
  }
  const auto all = std::make_shared<Description>(Description{
      HostLauncher::RunningContainers(containers.size()), asked.size(), question, std::move(done)});
  if (asked.empty()) return reactor.after({}, [all] { all->done(std::move(all->containers)); });
  for (const auto& [containerizer, batch] : asked) {
    add_containers(*containerizer, batch.ids, batch.places, all);
  }
}

}  // namespace meseta
