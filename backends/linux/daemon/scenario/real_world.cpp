#include "backends/linux/daemon/scenario/real_world.hpp"

#include <utility>

#include "backends/linux/containers/launcher/container_launcher.hpp"
#include "backends/linux/daemon/scenario/script_launcher.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

std::unique_ptr<HostLauncher> make_script_launcher(Reactor& reactor, const std::string& init) {
  return std::make_unique<ScriptLauncher>(std::make_unique<ContainerLauncher>(reactor, init));
}

}  // namespace

RealWorld::RealWorld(const Scenario& scenario, Census& census, Options options)
    : scenario_(scenario),
      census_(census),
      options_(std::move(options)),
      components_(scenario, scenario.seed, census),
      usage_(Usage::amounts_of(components_.total())) {
  for (std::uint32_t i = 0; i < components_.count(Boot::Role::Scheduler); ++i) {
    frameworks_.push_back(components_.create(Boot::Role::Scheduler, i));
  }
}

Result<std::unique_ptr<RealWorld>> RealWorld::start(const Scenario& scenario, Census& census,
                                                    Options options) {
  std::unique_ptr<RealWorld> world(new RealWorld(scenario, census, std::move(options)));
  Daemon::Options daemon_options{.work = world->options_.work,
                                 .init = world->options_.init,
                                 .port = 0,
                                 .policy = world->components_.master(),
                                 .agents = 0};
  daemon_options.launcher = [init = daemon_options.init](Reactor& reactor) {
    return make_script_launcher(reactor, init);
  };
  for (std::uint32_t i = 0; i < world->components_.count(Boot::Role::Agent); ++i) {
    daemon_options.infos.push_back(world->components_.agent(i));
  }
  for (const ProcessComponent& framework : world->frameworks_) {
    daemon_options.frameworks.push_back(framework.component.get());
  }
  auto daemon = Daemon::start(std::move(daemon_options));
  TRY(daemon);
  world->daemon_ = *std::move(daemon);
  Reactor& reactor = world->daemon_->reactor();
  // This replaces the observer that feeds the daemon's pages. Nobody reads those pages during a
  // scenario.
  reactor.loop().dispatcher().observe(world.get());
  reactor.when_signaled([self = world.get()] {
    self->interrupted_ = true;
    self->finish();
  });
  return world;
}

void RealWorld::run() {
  Reactor& reactor = daemon_->reactor();
  begin_ = reactor.clock().now();
  series_ = Series(begin_, kSampleInterval);
  if (scenario_.duration) {
    reactor.after(*scenario_.duration, [this] { finish(); });
  } else {
    reactor.after_turns([this] {
      if (census_.over()) finish();
    });
  }
  sample();
  daemon_->run();
}

void RealWorld::finish() {
  end_ = daemon_->reactor().clock().now();
  series_.close(point());
  daemon_->stop();
}

void RealWorld::sample() {
  Reactor& reactor = daemon_->reactor();
  const Time now = reactor.clock().now();
  while (series_.next() <= now) series_.add(point());
  if (options_.progress) options_.progress(now, reactor.loop().dispatcher().events());
  reactor.after(kSampleInterval, [this] { sample(); });
}

Point RealWorld::point() const {
  const Census::Counts& counts = census_.total();
  return {.at = end_,
          .held = usage_.held(),
          .running = usage_.running(),
          .pending = counts.pending,
          .finished = counts.finished,
          .lost = counts.lost,
          .agents_up = components_.count(Boot::Role::Agent)};
}

void RealWorld::wake_frameworks(const Handled& what) {
  if (what.event.body.is<Boot>() && what.event.as<Boot>().role == Boot::Role::Scheduler) {
    nodes_[what.event.as<Boot>().index] = what.target;
  }
  for (const std::uint32_t framework : components_.take_frameworks_to_wake()) {
    const auto node = nodes_.find(framework);
    if (node == nodes_.end()) continue;
    daemon_->reactor().loop().post(node->second, ScenarioComponents::wake_alarm(), what.now);
  }
}

void RealWorld::handled(const Handled& what, std::span<const Want> wants) {
  if (options_.observer != nullptr) options_.observer->handled(what, wants);
  if (components_.has_job_chains()) wake_frameworks(what);
  series_.see(usage_.running(), census_.total().pending);
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Launch) continue;
    const RunTask& run = want.body.as<RunTask>();
    tasks_[{run.framework, run.task->name}] = {.resources = run.task->resources};
  }
  if (what.event.body.is<TaskStarted>()) {
    const auto& report = what.event.as<TaskStarted>();
    const auto task = tasks_.find({report.framework, report.task});
    if (task == tasks_.end()) return;
    task->second.started = what.now;
    usage_.begin(report.framework, *task->second.resources, what.now, what.now);
  } else if (what.event.body.is<TaskEnded>()) {
    const auto& report = what.event.as<TaskEnded>();
    const auto task = tasks_.extract({report.framework, report.task});
    if (task && task.mapped().started < kTimeMax) {
      usage_.end(report.framework, *task.mapped().resources, task.mapped().started, what.now);
    }
  }
}

}  // namespace meseta
