#include "services/data/path_verdict.hpp"

#include <algorithm>

#include "services/data/path_kinds.hpp"
#include "services/data/path_memory.hpp"
#include "services/data/shared_data.hpp"

namespace meseta::services {

namespace {

using Status = PathFindings::Status;
using Hostnames = std::set<std::string>;

bool share_a_folder(const TaskSpec& a, const TaskSpec& b,
                    const std::function<bool(const std::string&)>& is_folder) {
  for (const Volume& one : a.volumes) {
    for (const Volume& other : b.volumes) {
      const bool nested =
          contains_path(one.host, other.host) || contains_path(other.host, one.host);
      if (nested && !(one.read_only && other.read_only) && is_folder(one.host) &&
          is_folder(other.host))
        return true;
    }
  }
  return false;
}

// Returns true if `user` shares the volume of `owner`, so that both must run on one agent. An owner
// with several instances does not count, because its other instances have their own volumes, which
// can be on any agent.
bool uses_volume_of(const Service& user, const Service& owner) {
  return owner.terms.instances <= 1 && shares_with(user, owner.name);
}

bool is_tied_by_paths(const Service& service, const TaskSpec& task) {
  const PathHome& home = service.path_home;
  return !home.hostname.empty() && std::ranges::any_of(task.volumes, [&](const Volume& one) {
    return std::ranges::count(home.paths, one.host) > 0;
  });
}

// Returns the machines to which the service's instances are tied by host paths, volumes or
// bindings.
Hostnames bound_hosts(const Service& service, const TaskSpec& task) {
  if (is_tied_by_paths(service, task)) return {service.path_home.hostname};
  Hostnames all;
  const std::uint32_t count = std::max(service.terms.instances, 1U);
  for (const DataVolume& one : service.volumes) {
    if (one.index < count) all.insert(one.hostname);
  }
  for (const Binding& one : service.bindings) {
    if (one.index < count && one.used) all.insert(one.hostname);
  }
  return all;
}

Hostnames present_hosts(const Service& service, const TaskSpec& task) {
  Hostnames all = bound_hosts(service, task);
  if (!all.empty()) return all;
  for (const Instance& one : service.instances) {
    if (one.live()) all.insert(one.hostname);
  }
  return all;
}

// Returns true if a version of the service that has already been launched mounts the path. A
// version that is only about to be deployed does not count.
bool runs_with(const Service& service, const std::string& path) {
  const auto mounts_it = [&](const Version* version) {
    return version != nullptr && std::ranges::count(version->task.volumes, path, &Volume::host) > 0;
  };
  const bool has_started =
      service.failures > 0 || std::ranges::any_of(service.bindings, &Binding::used);
  return (service.versions == 1 && has_started && mounts_it(&service.target)) ||
         (service.stable && mounts_it(&*service.stable)) ||
         std::ranges::any_of(service.instances, [&](const Instance& one) {
           return mounts_it(service.version(one.version));
         });
}

// Joins the first three names for a message, as in `a, b, c and 3 more`.
std::string abbreviated_list(const std::set<std::string>& names) {
  constexpr std::size_t kNamedMax = 3;
  std::string text;
  std::size_t count = 0;
  for (const std::string& name : names) {
    if (count++ == kNamedMax)
      return text + " and " + std::to_string(names.size() - kNamedMax) + " more";
    text += (text.empty() ? "" : ", ") + name;
  }
  return text;
}

class PathJudge {
 public:
  PathJudge(const PathGroup& group, const std::vector<PathFindings>& agents, bool moves)
      : group_(group), service_(*group.service), agents_(agents), moves_(moves) {
    if (!service_.terms.everywhere) find_homes();
    paths_ = homes_.empty() ? group.paths() : PathGroup{group.service, group.task}.paths();
    const bool is_any_away = !hosts_with_status(Status::Absent).empty();
    for (const auto& [path, written] : paths_) {
      names_.insert(path);
      if (may_be_created(path)) verdict_.created.insert(path);
      if (written && !service_.terms.everywhere &&
          (is_any_away || !hosts_with(path, PathKind::Folder).empty()))
        filled_.insert(path);
    }
  }

  PathVerdict judge() && {
    for (const PathFindings& agent : agents_) {
      if (agent.status == Status::Answered && suits(agent)) allow(agent);
    }
    const Hostnames mute = hosts_with_status(Status::CannotAnswer);
    const bool is_known = !verdict_.allowed.empty();
    for (const PathFindings& agent : agents_) {
      if (agent.status == Status::CannotAnswer && may_host(agent) &&
          (!is_known || own_.contains(agent.hostname) || service_.terms.everywhere))
        allow(agent);
    }
    if (own_.empty() && homes_.empty() && !hosts_with_status(Status::Asked).empty()) {
      verdict_.allowed.clear();
      allowed_.clear();
    }
    verdict_.hostnames.assign(allowed_.begin(), allowed_.end());
    verdict_.reason = homes_.empty()
                          ? "lacks " + abbreviated_list(names_)
                          : "is not " + abbreviated_list(homes_) + ", where its folders are";
    verdict_.wait_reason = wait_reason();
    verdict_.warning = warning(mute);
    choose_binding_paths();
    return std::move(verdict_);
  }

 private:
  void find_homes() {
    const bool is_pinned = is_tied_by_paths(service_, *group_.task);
    if (moves_ && !is_pinned && !group_.shares_folder) return;
    own_ = present_hosts(service_, *group_.task);
    if (!is_pinned && group_.others.empty()) return;
    if (!moves_ || is_pinned)
      homes_ = group_.shares_folder ? own_ : bound_hosts(service_, *group_.task);
    // Otherwise the service goes where the group's other services are. A service that only shares a
    // volume follows that volume, wherever its own instances currently run.
    for (const auto hosts_of : {bound_hosts, present_hosts}) {
      for (const Service* const other : group_.others) {
        const Hostnames hosts = homes_.empty() ? hosts_of(*other, other->target.task) : Hostnames();
        if (hosts.empty()) continue;
        // A service that has been taken down counts only if its machine meets the constraints of
        // this service.
        if (!remembers_folders(*other) ||
            std::ranges::count(agents_, *hosts.begin(), &PathFindings::hostname) > 0)
          homes_ = {*hosts.begin()};
      }
    }
  }

  [[nodiscard]] Hostnames hosts_with_status(Status standing) const {
    Hostnames all;
    for (const PathFindings& agent : agents_) {
      if (agent.status == standing) all.insert(agent.hostname);
    }
    return all;
  }

  // Returns the machines that have answered that the path is of the kind `least`, or of a later
  // kind in PathKind.
  [[nodiscard]] Hostnames hosts_with(const std::string& path, PathKind least) const {
    Hostnames all;
    for (const PathFindings& agent : agents_) {
      if (agent.status == Status::Answered && agent.kinds.at(path) >= least)
        all.insert(agent.hostname);
    }
    return all;
  }

  [[nodiscard]] bool is_file(const std::string& path) const {
    const auto says_so = [&](const Service* one) {
      return std::ranges::count(one->path_home.files, path) > 0;
    };
    return says_so(&service_) || std::ranges::any_of(group_.others, says_so);
  }

  [[nodiscard]] bool may_be_created(const std::string& path) const {
    const PathHome& home = service_.path_home;
    if (is_file(path) || moves_) return false;
    if (home.created && std::ranges::count(home.paths, path) > 0) return true;
    return std::ranges::all_of(agents_, [&](const PathFindings& one) {
      return one.status == Status::Answered && one.kinds.at(path) == PathKind::Missing;
    });
  }

  [[nodiscard]] bool may_host(const PathFindings& agent) const {
    return homes_.empty() || homes_.contains(agent.hostname);
  }

  // Returns the machines on which other services of the group already use exactly this folder. The
  // result is empty if no member of the group writes to the folder.
  [[nodiscard]] Hostnames hosts_of_sharers(const std::string& path) const {
    Hostnames all;
    for (const Service* const other : group_.others) {
      if (!other->removed && runs_with(*other, path) && group_paths_.at(path))
        all.merge(present_hosts(*other, other->target.task));
    }
    return all;
  }

  [[nodiscard]] bool has(const PathFindings& agent, const std::string& path) const {
    const PathKind kind = agent.kinds.at(path);
    const bool is_there = own_.contains(agent.hostname) || homes_.contains(agent.hostname);
    if (kind == PathKind::Missing)
      return verdict_.created.contains(path) && (is_there || own_.empty());
    if (kind == PathKind::Other || service_.terms.everywhere) return true;
    if (own_.contains(agent.hostname) && runs_with(service_, path)) return true;
    if (const Hostnames users = hosts_of_sharers(path); !users.empty())
      return users.contains(agent.hostname);
    if (kind == PathKind::Folder || !filled_.contains(path)) return true;
    return is_there && hosts_with(path, PathKind::Folder).empty();
  }

  [[nodiscard]] bool suits(const PathFindings& agent) const {
    return may_host(agent) &&
           std::ranges::all_of(names_, [&](const std::string& path) { return has(agent, path); });
  }

  void allow(const PathFindings& agent) {
    if (!agent.offered) {
      unoffered_.insert(agent.hostname);
      return;
    }
    verdict_.allowed.insert(agent.agent);
    allowed_.insert(agent.hostname);
  }

  [[nodiscard]] std::string why_missing(const std::string& path) const {
    const Hostnames others =
        hosts_with(path, filled_.contains(path) ? PathKind::Folder : PathKind::EmptyFolder);
    if (!others.empty()) return path + " is on " + abbreviated_list(others);
    if (is_file(path))
      return "no agent has the file " + path + "; put it there, or name it as ./FILE";
    Hostnames unsure = hosts_with_status(Status::Absent);
    const bool is_away = !unsure.empty();
    if (!is_away) unsure = hosts_with_status(Status::CannotAnswer);
    return path + " may be on " + abbreviated_list(unsure) +
           (is_away ? ", which is unavailable" : ", which cannot check paths") +
           "; if it is not, name the right agent in a constraint";
  }

  // Returns the reason why the service cannot use `path` on `agent`, which is the machine that the
  // service is tied to.
  [[nodiscard]] std::string why_unfit(const PathFindings& agent, const std::string& path) const {
    const bool is_missing = agent.kinds.at(path) == PathKind::Missing;
    if (const Hostnames users = hosts_of_sharers(path); !users.empty() && !is_missing) {
      return "is not " + abbreviated_list(users) + ", where another service uses " + path +
             (service_.has_data()
                  ? "; use `meseta data move " + service_.name + " --to " + *users.begin() + "`"
                  : "");
    }
    std::string text =
        (is_missing ? "lacks " : "has no files in ") + path + "; " + why_missing(path);
    if (service_.instances.empty() && !service_.has_data() &&
        std::ranges::count(service_.path_home.paths, path) > 0 &&
        !hosts_with(path, PathKind::Folder).empty())
      text += "; if you have moved it there, use `meseta data forget " + service_.name + "`";
    return is_missing
               ? text
               : text + "; to use the empty folder, name " + agent.hostname + " in a constraint";
  }

  [[nodiscard]] std::string why_not_on(const std::string& hostname) const {
    const auto agent = std::ranges::find(agents_, hostname, &PathFindings::hostname);
    const std::string prefix = "its folders are on " + hostname + ", which ";
    if (agent == agents_.end()) {
      return prefix +
             "does not meet its constraints, or is gone; correct the constraints; use `meseta data "
             "forget " +
             service_.name + "` only if the folders are lost or you have moved them";
    }
    if (agent->status == Status::Absent) {
      const bool returns =
          service_.instances.empty() && service_.bindings.empty() && !service_.has_data();
      return prefix + "is unavailable" +
             (returns ? "; bring that agent back; use `meseta data forget " + service_.name +
                            "` only if the folders are not needed"
                      : "");
    }
    if (unoffered_.contains(hostname)) return prefix + "is drained or deactivated";
    for (const std::string& path : names_) {
      if (agent->status != Status::Answered || has(*agent, path)) continue;
      return prefix + why_unfit(*agent, path);
    }
    return "";
  }

  [[nodiscard]] std::string wait_reason() const {
    Hostnames needed =
        moves_ || service_.terms.everywhere ? Hostnames() : bound_hosts(service_, *group_.task);
    if (needed.empty() && allowed_.empty()) needed = homes_;
    const auto lacking =
        std::ranges::find_if(needed, [&](const auto& one) { return !allowed_.contains(one); });
    if (lacking == needed.end() && !allowed_.empty()) return "";
    if (!hosts_with_status(Status::Asked).empty())
      return "checks which agents have " + abbreviated_list(names_);
    if (lacking != needed.end()) return why_not_on(*lacking);
    if (agents_.empty())
      return "no agent meets its constraints and those of the services that share its folders";
    if (!unoffered_.empty()) return why_not_on(*unoffered_.begin());
    std::string text;
    for (const std::string& path : names_) {
      if (verdict_.created.contains(path)) continue;
      if (hosts_with(path, PathKind::EmptyFolder).empty()) return why_missing(path);
      text += (text.empty() ? "" : "; ") + why_missing(path);
    }
    return "no agent has all its paths: " + text;
  }

  [[nodiscard]] std::string warning(const Hostnames& mute) const {
    if (!mute.empty() && !names_.empty()) {
      return abbreviated_list(mute) + " cannot tell whether " + abbreviated_list(names_) +
             " exists; agents older than 0.4.0 cannot check paths, and create a missing path as a "
             "folder";
    }
    if (!own_.empty() || !homes_.empty() || allowed_.size() < 2) return "";
    for (const std::string& path : filled_) {
      if (hosts_with(path, PathKind::Other).empty() &&
          hosts_with(path, PathKind::Folder).size() > 1) {
        return path + " has files on " + abbreviated_list(allowed_) +
               "; if they differ, choose the agent with a constraint";
      }
    }
    return "";
  }

  void choose_binding_paths() {
    const bool is_tied = group_.shares_folder || !verdict_.created.empty();
    verdict_.starts_alone = (is_tied || !group_.others.empty()) && own_.empty() && homes_.empty() &&
                            !service_.terms.everywhere;
    if (!is_tied || own_.size() > 1) return;
    for (const Volume& one : group_.task->volumes) {
      if (group_.shares_folder || verdict_.created.contains(one.host))
        verdict_.binding_paths.push_back(one.host);
    }
  }

  const PathGroup& group_;
  const Service& service_;
  const std::vector<PathFindings>& agents_;
  bool moves_;
  Hostnames own_;  // The machines on which the service is deployed.
  // The only machines on which the service may run. Empty if it may run on any machine.
  Hostnames homes_;
  std::map<std::string, bool> paths_;
  std::map<std::string, bool> group_paths_ = group_.paths();
  std::set<std::string> names_;  // The keys of paths_.
  // The paths that the group writes to and that have files on some agent, or may have files on an
  // unreachable agent.
  std::set<std::string> filled_;
  Hostnames allowed_;
  Hostnames unoffered_;  // The machines that would be suitable, but are drained or deactivated.
  PathVerdict verdict_;
};

}  // namespace

std::map<std::string, bool> PathGroup::paths() const {
  std::map<std::string, bool> all;
  const auto add = [&](const TaskSpec& member) {
    for (const Volume& one : member.volumes) all[one.host] |= !one.read_only;
  };
  add(*task);
  for (const Service* const other : others) {
    if (!other->removed) add(other->target.task);
  }
  return all;
}

PathGroup path_group_of(const State& state, const Service& service, const TaskSpec& task,
                        const std::function<bool(const std::string&)>& is_folder) {
  PathGroup group{&service, &task};
  if (service.terms.everywhere) return group;
  std::vector<const Service*> left;
  for (const Service& other : state.services) {
    if (&other != &service && !other.terms.everywhere &&
        (!other.target.task.volumes.empty() || other.has_data() ||
         !other.target.task.container.data_owner.empty()))
      left.push_back(&other);
  }
  for (std::size_t next = 0; next <= group.others.size(); ++next) {
    const Service& member = next == 0 ? service : *group.others[next - 1];
    std::erase_if(left, [&](const Service* other) {
      const bool shares =
          share_a_folder(next == 0 ? task : member.target.task, other->target.task, is_folder);
      if (!shares && !uses_volume_of(member, *other) && !uses_volume_of(*other, member))
        return false;
      group.shares_folder = group.shares_folder || (shares && next == 0 && !other->removed);
      group.others.push_back(other);
      return true;
    });
  }
  return group;
}

PathVerdict judge_paths(const PathGroup& group, const std::vector<PathFindings>& agents,
                        bool moves) {
  return PathJudge(group, agents, moves).judge();
}

}  // namespace meseta::services
