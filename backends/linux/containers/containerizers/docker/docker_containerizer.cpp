#include "backends/linux/containers/containerizers/docker/docker_containerizer.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/container_processes.hpp"
#include "backends/linux/containers/containerizers/docker/engine_isolator.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/resources/compact_json.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta {

DockerContainerizer::DockerContainerizer(Reactor& reactor, std::string keeper,
                                         const DockerOptions& options)
    : InitContainerizer(reactor, "docker", std::move(keeper),
                        Isolation::of("engine", std::make_unique<EngineIsolator>(options))),
      options_(options),
      rescues_(reactor, init_program()) {}

Preparation DockerContainerizer::prepare(const ContainerConfig& container) const {
  using Answer = Preparation::Answer;
  if (container.spec.type != api::Container::Type::Docker) {
    return {.answer = Answer::Unsupported,
            .reason = "the task does not ask for a Docker container",
            .plan = {}};
  }
  ContainerPlan plan;
  if (auto done = EngineIsolator(options_).prepare(container, plan); !done) {
    return {.answer = Answer::Refused, .reason = done.error().message, .plan = {}};
  }
  return {.plan = std::move(plan)};
}

void DockerContainerizer::launch(ContainerLaunch launch, std::any plan, Callbacks callbacks) {
  auto docker_plan = std::any_cast<ContainerPlan>(std::move(plan));
  // Drop the agent's PATH, because the image has its own.
  std::erase_if(launch.variables, [](const auto& each) { return each.starts_with("PATH="); });
  launch.variables.push_back("MESOS_CONTAINER_NAME=" + docker_plan.docker.name);
  const bool is_instance = std::ranges::any_of(launch.command.environment, [](const auto& one) {
    return one.starts_with("SERVICE_VERSION=");
  });
  // As in Mesos, the agent's variables override those of the command.
  std::swap(launch.variables, launch.command.environment);
  if (launch.command.is_secret && !launch.command.entrypoint_args.empty()) {
    launch.command.environment.push_back(
        keeper_protocol::kSecretCommandVariable +
        ("=" + json_array(launch.command.entrypoint_args, json_quoted)));
  }
  // The task's variables can be secret, so they are passed in meseta-docker's environment. They are
  // not in the request, which is stored on disk with the plan.
  auto request = docker_request(launch.container, launch.command,
                                {launch.folder.work(), launch.folder.path()}, options_);
  docker_plan.docker.record = launch.folder.path() + init_protocol::kDockerFile;
  std::vector<std::string>& arguments = launch.command.argv;
  arguments = {std::to_string(options_.timeout / milliseconds(1)),
               keeper_protocol::kVariables + std::string("=own")};
  arguments.push_back(keeper_protocol::kFreeMilli + ("=" + std::to_string(options_.free_milli)));
  // Only for instances of services does an outside `docker stop` count as a kill. The tasks of
  // other frameworks get TASK_FINISHED in that case, as they do in Mesos.
  if (is_instance) arguments.push_back(keeper_protocol::kDetectsStops + std::string("=true"));
  if (request) {
    docker_plan.docker.request = std::move(request->body);
    arguments.insert(arguments.end(), request->orders.begin(), request->orders.end());
  } else {
    // The request was valid in prepare(), but a seccomp profile can have been removed since.
    arguments.push_back(keeper_protocol::kRefusal + ("=" + request.error().message));
  }
  InitContainerizer::launch(std::move(launch), std::move(docker_plan), std::move(callbacks));
}

// A volume rescue needs a container that exists. If meseta-docker is still starting the container,
// the rescue therefore begins only when the container has started.
void DockerContainerizer::recover(const TaskFolder& folder, Callbacks callbacks) {
  if (InitFolder(folder.path()).has_program_started()) {
    rescues_.begin(folder);
  } else {
    callbacks.started = [this, folder, started = std::move(callbacks.started)] {
      rescues_.begin(folder);
      started();
    };
  }
  InitContainerizer::recover(folder, std::move(callbacks));
}

void DockerContainerizer::wait(const std::string& id, Callback<const ContainerEnd&> ended) {
  InitContainerizer::wait(id, [this, id, ended = std::move(ended)](const ContainerEnd& end) {
    rescues_.when_saved(id, [ended, end] { ended(end); });
  });
}

void DockerContainerizer::kill(const std::string& id, Duration grace) {
  rescues_.when_held(id, [this, id, grace] { InitContainerizer::kill(id, grace); });
}

void DockerContainerizer::update(const std::string& id, const ContainerConfig& resources) {
  if (options_.gpus) update_cards(id, resources);
  worker_.update(docker_name(id), resources);
}

void DockerContainerizer::destroy(const TaskFolder& folder, Callback<const ContainerSteps&> done) {
  ContainerSteps own;
  own.parse_report(
      read_file(folder.path() + init_protocol::kDockerFile + keeper_protocol::kDestroyFile)
          .value_or(""));
  auto destroyed = [this, own, name = docker_name(folder.container()), socket = socket_of(folder),
                    done = std::move(done)](const ContainerSteps& steps) {
    worker_.remove(name, socket);
    done(own.list.empty() ? steps : own);
  };
  InitContainerizer::destroy(folder, std::move(destroyed));
}

void DockerContainerizer::destroy_now(const TaskFolder& folder) const {
  const InitFolder init_folder(folder.path());
  const ContainerPlan::Docker container = init_folder.plan().docker;
  rescues_.hold_now(folder);
  if (!init_folder.has_live_init() && !init_folder.status())
    docker::kill_processes(init_folder.path());
  InitContainerizer::destroy_now(folder);
  if (!container.socket.empty()) worker_.remove(container.name, container.socket);
}

// Returns the socket of the Docker engine that runs the container in `folder`. The agent process
// that launched the container may have had another --docker-socket.
std::string DockerContainerizer::socket_of(const TaskFolder& folder) const {
  const std::string socket = InitFolder(folder.path()).plan().docker.socket;
  return socket.empty() ? options_.socket : socket;
}

void DockerContainerizer::remove_orphans(const std::string& work) const {
  worker_.limit_images(work);
  if (options_.kill_orphans) worker_.remove_orphans(agent_label(work));
}

}  // namespace meseta
