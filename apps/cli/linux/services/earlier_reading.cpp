#include "cli/linux/services/earlier_reading.hpp"

#include <algorithm>
#include <optional>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/convert/foreign_file.hpp"
#include "cli/linux/services/project_choice.hpp"
#include "engine/base/try.hpp"
#include "services/data/data_catalog.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

ComposeChoice single_file_choice(const Flags& flags) {
  ComposeChoice choice = compose_choice_in(flags);
  choice.single_file = true;
  return choice;
}

// `alone` is the Compose file read without override files. Returns the namespace in which its
// services may have been deployed that way, or an empty string if there is none.
Result<std::string> space_of_earlier_reading(const Flags& flags, const services::Stack& alone) {
  for (const std::string& space : {alone.space, alone.earlier_space}) {
    if (space.empty()) continue;
    const auto link = link_to_space(flags, space);
    if (!link) continue;
    const auto view = (*link)->fetch_view(Detail::Brief, "");
    TRY(view);
    const auto is_there = [&](const services::ServiceSpec& spec) {
      const services::ServiceStatus* const service = view->find(spec.name);
      return service != nullptr &&
             (service->project.empty() || service->project.file == alone.project.file);
    };
    if (std::ranges::any_of(alone.services, is_there)) return space;
  }
  return "";
}

// Returns a container path at which the service would not see the same data in `after` as in
// `before`, or an empty string if all mounts keep their data.
std::string lost_mount(const services::Service& before, const services::Service& after) {
  const auto mounts = services::mounts_of(after.name, after.target.task);
  for (const services::DataMount& mount : services::mounts_of(before.name, before.target.task)) {
    const auto is_same = [&](const services::DataMount& one) {
      return one.place == mount.place && one.target == mount.target;
    };
    if (std::ranges::none_of(mounts, is_same)) return mount.target;
  }
  for (const services::Volume& volume : before.target.task.volumes) {
    const auto is_same = [&](const services::Volume& one) {
      return one.host == volume.host && one.inner == volume.inner;
    };
    if (!volume.read_only && std::ranges::none_of(after.target.task.volumes, is_same))
      return volume.inner;
  }
  return "";
}

// Fails unless the file `read` can update the services in the namespace `space` while all of them
// keep their current data.
Result<void> check_keeps_data(const Flags& flags, const Result<StackFile>& read,
                              const std::string& space) {
  TRY(read);
  if (!read->problems.empty()) return refuse(read->problems.front());
  StackFile file = *read;
  TRY(fit_to_cluster(flags, file));
  if (file.stack.space != space)
    return refuse("the project would move to the namespace " + file.stack.space);
  const auto link = link_to_space(flags, space);
  TRY(link);
  const auto preview = (*link)->preview(change_of_file(file));
  TRY(preview);
  if (const auto left = remaining_problems(file, preview->after); !left.empty())
    return refuse(left.front());
  if (!preview->left_behind.empty()) return refuse(preview->left_behind.front());
  if (!preview->before || !preview->after) return {};
  for (const services::Service& before : preview->before->services) {
    const services::Service* const after = preview->after->find(before.name);
    const std::string path = after == nullptr ? "" : lost_mount(before, *after);
    if (!path.empty()) return refuse("'" + before.name + "' would have different data at " + path);
  }
  return {};
}

}  // namespace

Result<StackFile> read_file_to_deploy(const Flags& flags, ServicesFile file) {
  auto text = read_named_file(file.name);
  TRY(text);
  file.text = *std::move(text);
  auto whole = read_with_problems(file, compose_choice_in(flags));
  if (whole && whole->further_inputs.empty()) return without_problems(std::move(whole));
  auto alone = read_with_problems(file, single_file_choice(flags));
  if (!alone || !alone->problems.empty() || alone->compose_text.empty() ||
      (!whole && alone->further_inputs.empty()))
    return without_problems(std::move(whole));
  const auto found = space_of_earlier_reading(flags, alone->stack);
  if (!found && whole && whole->problems.empty()) TRY(found);
  const std::string space = found.value_or("");
  if (space.empty()) return without_problems(std::move(whole));
  const std::string inputs = join_texts((whole ? whole : alone)->further_inputs, ", ");
  const auto keeps_data = check_keeps_data(flags, whole, space);
  if (keeps_data) {
    complain(without_controls(file.name + ": this update applies " + inputs +
                              ", which an earlier release ignored"));
  }
  // If the file alone does not match the deployment either, use the merged files. The deployment
  // may have been made from them, for example with `docker compose config`.
  if (keeps_data || !check_keeps_data(flags, alone, space))
    return without_problems(std::move(whole));
  complain(without_controls("warning: " + file.name + " is deployed without " + inputs +
                            ", as in an earlier release, because: " + keeps_data.error().message));
  return alone;
}

Result<services::Stack> read_file_to_take_down(const Flags& flags, ServicesFile file) {
  auto text = read_named_file(file.name);
  TRY(text);
  file.text = *std::move(text);
  bool has_further_inputs = false;
  const auto read = [&](const ComposeChoice& choice) -> Result<services::Stack> {
    ServicesFile converted = file;
    const auto conversion = convert_if_compose(converted, choice);
    TRY(conversion);
    has_further_inputs = !conversion->extra_inputs.empty();
    return parse_stack(converted);
  };
  auto whole = read(compose_choice_in(flags));
  if (whole && !has_further_inputs) return whole;
  auto alone = read(single_file_choice(flags));
  const bool is_same_project =
      whole && alone && whole->space == alone->space && whole->project.name == alone->project.name;
  if (!alone || is_same_project) return whole;
  const auto space = space_of_earlier_reading(flags, *alone);
  TRY(space);
  return space->empty() ? whole : alone;
}

}  // namespace meseta::cli
