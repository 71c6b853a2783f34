// This file has the part of SlurmCluster that reads `sinfo --json`, `scontrol show nodes --json`
// and `squeue --json`. Their fields differ between Slurm versions, so each value is looked up in
// all of its known forms.
#include <algorithm>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "planning/import/slurm_cluster.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

namespace {

// Returns the number under `key`, or nullopt if it is unset or infinite. The value is a plain
// number or, since Slurm 23.02, an object with `set`, `infinite` and `number`.
std::optional<std::int64_t> slurm_number(Json object, std::string_view key) {
  const auto value = json_at(object, key);
  if (!value || (value->is_object() && (!is_set(*value, "set") || is_set(*value, "infinite")))) {
    return std::nullopt;
  }
  const auto number = integer_in(object_in(*value, "number"), "");
  // The two largest 32-bit numbers stand for "none" and "infinite".
  return number && *number >= 0 && *number < UINT32_MAX - 1 ? number : std::nullopt;
}

// Returns the words under `key`, whose value is a JSON list or a comma-separated string.
std::vector<std::string> slurm_words(Json object, std::string_view key) {
  return has_list(object, key) ? texts_in(object, key) : slurm_items(text_in(object, key));
}

SlurmNodes slurm_node(Json node) {
  std::vector<std::string> state = slurm_words(node, "state");
  for (std::string& flag : texts_in(node, "state_flags")) state.push_back(std::move(flag));
  const std::int64_t mem = slurm_number(node, "real_memory").value_or(0);
  const std::int64_t kept = slurm_number(node, "specialized_memory").value_or(0);
  const std::int64_t effective = slurm_number(node, "effective_cpus").value_or(0);
  const auto used_mem = slurm_number(node, "alloc_memory");
  return {.names = {text_in(node, "name")},
          .state = join_texts(state, "+"),
          .cpus = effective > 0 ? effective : slurm_number(node, "cpus").value_or(0),
          .mem_milli = (mem - std::min(mem, kept)) * 1000,
          .gres = text_in(node, "gres"),
          .partitions = slurm_words(node, "partitions"),
          .features = slurm_words(node, "features"),
          .used_cpus = slurm_number(node, "alloc_cpus"),
          .used_mem_milli = used_mem ? std::optional(*used_mem * 1000) : std::nullopt,
          .used_gres = text_in(node, "gres_used"),
          .threads = slurm_number(node, "threads").value_or(1),
          .instance_type = text_in(node, "instance_type")};
}

// Reads one row of `sinfo --json`, in the format used since Slurm 23.02.
SlurmNodes slurm_row(Json row, ClusterSnapshot& snapshot) {
  SlurmNodes nodes{.names = texts_in(row, "/nodes/nodes"),
                   .state = join_texts(slurm_words(row, "/node/state"), "+"),
                   .gres = text_in(row, "/gres/total"),
                   .partitions = slurm_words(row, "/partition/name"),
                   .features = slurm_words(row, "/features/total")};
  if (nodes.names.empty()) return nodes;
  const auto least = [&](const std::string& of, std::int64_t otherwise) {
    const auto most = slurm_number(row, of + "/maximum");
    const std::int64_t found =
        slurm_number(row, of + "/minimum").value_or(most.value_or(otherwise));
    if (most && *most != found) {
      snapshot.fail("the nodes in the row of " + quote_input(nodes.names.front()) +
                    " differ; expected the output of `scontrol show nodes --json`");
    }
    return found;
  };
  const auto count = static_cast<std::int64_t>(nodes.names.size());
  nodes.cpus = least("/cpus", slurm_number(row, "/cpus/total").value_or(0) / count);
  nodes.mem_milli = least("/memory", 0) * 1000;
  nodes.threads = slurm_number(row, "/threads/maximum").value_or(1);
  if (count > 1) return nodes;
  nodes.used_cpus = slurm_number(row, "/cpus/allocated");
  if (const auto used = slurm_number(row, "/memory/allocated")) nodes.used_mem_milli = *used * 1000;
  nodes.used_gres = text_in(row, "/gres/used");
  return nodes;
}

SlurmJob::Part slurm_part(Json node) {
  SlurmJob::Part part;
  for (const auto& [number, socket] : members_in(node, "sockets")) {
    for (const auto& [core, status] : members_in(socket, "cores")) {
      if (text_in(status, "").starts_with("allocated")) ++part.cores;
    }
  }
  part.cores =
      slurm_number(node, "/cpus/count").value_or(slurm_number(node, "cpus").value_or(part.cores));
  for (const char* const key : {"/memory/allocated", "memory_allocated", "memory"}) {
    if (part.mem == 0) part.mem = slurm_number(node, key).value_or(0);
  }
  return part;
}

std::vector<SlurmJob::Part> slurm_parts(Json job) {
  std::vector<SlurmJob::Part> parts;
  for (const char* const key :
       {"/job_resources/nodes/allocation", "/job_resources/allocated_nodes"}) {
    for (const Json node : list_in(job, key)) parts.push_back(slurm_part(node));
    for (const auto& [number, node] : members_in(job, key)) parts.push_back(slurm_part(node));
  }
  const std::vector<std::string> devices = texts_in(job, "gres_detail");
  for (std::size_t i = 0; i < parts.size() && devices.size() == parts.size(); ++i) {
    parts[i].gpus = slurm_resources(devices[i]).value_or(SlurmResources()).amounts.gpus;
  }
  return parts;
}

void add_slurm_constraints(Json job, SlurmJob& to) {
  const auto words = [&](const char* key) { return join_texts(slurm_words(job, key), ","); };
  to.user = text_in(job, "user_name");
  to.features = text_in(job, "features");
  to.reservation = text_in(job, "resv_name");
  to.sharing = words("shared");
  if (to.sharing.empty()) to.sharing = words("exclusive") == "true" ? "none" : words("exclusive");
  to.required_hosts = words("required_nodes");
  to.excluded_hosts = words("excluded_nodes");
  to.requeues = !json_at(job, "requeue") || is_set(job, "requeue");
  if (to.sum.other.empty()) to.sum.other = words("licenses");
  for (const char* const key : {"tres_per_job", "tres_per_node", "tres_per_task"}) {
    const auto wanted = slurm_resources(text_in(job, key));
    to.names_model = to.names_model || (wanted && !wanted->gpu_models.empty());
  }
}

SlurmJob slurm_job(Json job, std::int64_t now, ClusterSnapshot& snapshot) {
  const std::vector<std::string> state = slurm_words(job, "job_state");
  SlurmJob parsed{.id = std::to_string(slurm_number(job, "job_id").value_or(0)),
                  .account = text_in(job, "account"),
                  .partitions = text_in(job, "partition"),
                  .state = state.empty() ? "" : state.front(),
                  .array = text_in(job, "array_task_string"),
                  .hosts = text_in(job, "nodes")};
  const bool waits = parsed.state == "PENDING";
  std::string tres = waits ? "" : text_in(job, "tres_alloc_str");
  if (tres.empty()) tres = text_in(job, "tres_req_str");
  const auto sum = slurm_resources(tres);
  if (!sum || (tres.empty() && (waits || parsed.state == "RUNNING"))) {
    snapshot.fail("job " + quote_input(parsed.id) + ": tres_alloc_str or tres_req_str is " +
                  quote_input(tres) + "; expected a value such as cpu=8,mem=16G,node=2");
  }
  parsed.sum = sum.value_or(SlurmResources());
  const auto complete = [&](const std::string& devices, std::int64_t times) {
    parsed.sum.complete_gpus(slurm_resources(devices).value_or(SlurmResources()), times);
  };
  complete(join_texts(texts_in(job, "gres_detail"), ","), 1);
  complete(text_in(job, "tres_per_job"), 1);
  complete(text_in(job, "tres_per_node"), parsed.sum.nodes);
  complete(text_in(job, "tres_per_task"), slurm_number(job, "tasks").value_or(1));
  add_slurm_constraints(job, parsed);
  if (!waits) parsed.parts = slurm_parts(job);
  if (const auto minutes = slurm_number(job, "time_limit")) {
    const std::int64_t ran = waits ? 0 : now - slurm_number(job, "start_time").value_or(now);
    parsed.seconds_left = *minutes * 60 - std::max<std::int64_t>(ran, 0);
  }
  return parsed;
}

// Estimates when the file was written, which the file does not say. Returns the latest time that
// the file mentions, in seconds since 1970.
std::int64_t estimate_listing_time(Json document) {
  std::int64_t now = slurm_number(document, "last_update").value_or(0);
  for (const Json job : list_in(document, "jobs")) {
    for (const char* const key : {"submit_time", "last_sched_evaluation"}) {
      now = std::max(now, slurm_number(job, key).value_or(0));
    }
  }
  return now;
}

}  // namespace

bool SlurmCluster::read_json(Json document) {
  const auto lists = [&](const std::string& list, const char* key) {
    const auto first = json_at(document, "/" + list + "/0");
    return has_list(document, list) && (!first || json_at(*first, key));
  };
  const bool has_jobs = lists("jobs", "job_state");
  if (!has_jobs && !lists("nodes", "cpus") && !lists("sinfo", "nodes")) return false;
  for (const Json node : list_in(document, "nodes")) add(slurm_node(node));
  for (const Json row : list_in(document, "sinfo")) add(slurm_row(row, into_));
  const std::int64_t now = estimate_listing_time(document);
  for (const Json job : list_in(document, "jobs")) add(slurm_job(job, now, into_));
  if (has_jobs) into_.has_task_list = true;
  return true;
}

}  // namespace meseta::planning
