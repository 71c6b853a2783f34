#include "cli/linux/services/service_tables.hpp"

#include "services/printed_commands.hpp"
#include "services/report/condition.hpp"
#include "text/readable.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

using ViewRows = TableRows (*)(const ServicesView&);

std::string left_aligned_table(TableRows rows) {
  const std::size_t columns = rows.front().size();
  return shown_table(std::move(rows), columns);
}

std::string optional_table(TableRows rows) {
  return rows.size() > 1 ? "\n" + left_aligned_table(std::move(rows)) : "";
}

std::string time_cell(Time time) {
  return time.ns == 0 || time == kTimeMax ? "-" : utc_text(time.ns);
}

TableRows rows_of_all(const std::vector<ServicesView>& views, bool name_spaces, ViewRows rows_of) {
  TableRows all = rows_of({});
  if (name_spaces) all.front().insert(all.front().begin(), "NAMESPACE");
  for (const ServicesView& view : views) {
    TableRows rows = rows_of(view);
    for (auto row = rows.begin() + 1; row != rows.end(); ++row) {
      if (name_spaces) row->insert(row->begin(), view.space.empty() ? "(folder)" : view.space);
      all.push_back(std::move(*row));
    }
  }
  return all;
}

TableRows service_rows(const ServicesView& view) {
  TableRows rows{{"NAME", "STATE", "VERSION", "HEALTHY", "DETAIL"}};
  for (const services::ServiceStatus& one : view.services) {
    std::vector<std::string> details;
    if (!one.detail.empty()) details.push_back(one.detail);
    if (one.next_run != kTimeMax) details.push_back("next run at " + utc_text(one.next_run.ns));
    rows.push_back({one.name, one.state, std::to_string(one.version),
                    one.job || one.state == "finished"
                        ? "-"
                        : std::to_string(one.healthy) + "/" + std::to_string(one.wanted),
                    join_texts(details, "; ")});
  }
  return rows;
}

TableRows instance_rows(const services::ServiceStatus& service) {
  TableRows rows{{"TASK", "STATE", "VERSION", "AGENT", "PORTS"}};
  for (const services::InstanceStatus& one : service.instances) {
    std::vector<std::string> ports;
    ports.reserve(one.ports.size());
    for (const services::Port& port : one.ports) {
      ports.push_back(one.address + ":" + std::to_string(port.host) + (port.udp ? "/udp" : ""));
    }
    rows.push_back(
        {one.task, one.state, std::to_string(one.version), one.hostname, join_texts(ports, ",")});
  }
  return rows;
}

TableRows data_rows(const ServicesView& view) {
  TableRows rows{{"DATA OF", "INDEX", "STATE", "SIZE", "AGENT", "VOLUME"}};
  for (const services::ServiceStatus& service : view.services) {
    for (const services::VolumeStatus& one : service.volumes) {
      rows.push_back({service.name, std::to_string(one.index), one.state,
                      readable_amount("disk", one.megabytes), one.hostname, one.id});
    }
  }
  for (const auto& one : view.unknown_volumes)
    rows.push_back({"-", "-", "unknown", "-", one.agent, one.id});
  return rows;
}

TableRows unknown_instance_rows(const ServicesView& view) {
  TableRows rows{{"UNKNOWN INSTANCE", "AGENT", "DETAIL"}};
  for (const auto& one : view.unknown_instances) {
    rows.push_back(
        {one.id, one.agent,
         services::with_namespace_in_commands(
             "runs until `meseta down " + services::instance_of(Text(one.id)).str() + "`",
             view.space)});
  }
  return rows;
}

TableRows job_run_rows(const services::ServiceStatus& job) {
  TableRows rows{{"RUN", "VERSION", "BEGAN", "ENDED", "FINISHED", "FAILURE"}};
  for (const services::JobRun& run : job.runs) {
    if (run.missed()) continue;
    rows.push_back({std::to_string(run.number), std::to_string(run.version), time_cell(run.began),
                    time_cell(run.ended),
                    std::to_string(run.finished) + "/" + std::to_string(run.instances),
                    run.failure});
  }
  return rows;
}

TableRows missed_run_rows(const services::ServiceStatus& job) {
  TableRows rows{{"MISSED", "FIRST", "LAST", "REASON"}};
  for (const services::JobRun& run : job.runs) {
    if (!run.missed()) continue;
    rows.push_back(
        {std::to_string(run.instances), time_cell(run.began), time_cell(run.ended), run.failure});
  }
  return rows;
}

std::string age_cell(Time time) {
  return readable_age(static_cast<double>(std::max<std::int64_t>(utc_now() - time.ns, 0)) / 1e9) +
         " ago";
}

TableRows condition_rows(const services::ServiceStatus& service) {
  TableRows rows{{"CONDITION", "SEVERITY", "SINCE", "WHAT"}};
  for (const services::ConditionStatus& one : service.conditions)
    rows.push_back(
        {one.kind, one.severity, one.since == Time{} ? "-" : age_cell(one.since), to_string(one)});
  return rows;
}

TableRows end_rows(const services::ServiceStatus& service) {
  // The table shows only the latest failures. The output of --json has all of them.
  constexpr std::size_t kShownMax = 5;
  TableRows rows{{"ENDED", "WHEN", "AGENT", "CAUSE"}};
  const std::vector<services::InstanceEnd>& ends = service.journal.ends;
  for (auto end = ends.rbegin(); end != ends.rend() && rows.size() <= kShownMax; ++end) {
    if (!end->failed) continue;
    const std::string of_run =
        end->run == 0
            ? ""
            : "run " + std::to_string(end->run) +
                  (service.wanted > 1 ? ", index " + std::to_string(end->index) : "") + ": ";
    const bool sums_up = rows.size() == 1 && !service.job;
    rows.insert(rows.begin() + 1,
                {end->task, age_cell(end->at), end->hostname,
                 of_run + (sums_up ? service.journal.last_end(0, {utc_now()}) : end->cause)});
  }
  return rows;
}

TableRows event_rows(const services::ServiceStatus& service) {
  constexpr std::size_t kShownMax = 10;
  TableRows rows{{"EVENT", "WHEN", "WHAT"}};
  const std::vector<services::ServiceEvent>& events = service.journal.events;
  for (auto event = events.rbegin(); event != events.rend() && rows.size() <= kShownMax; ++event) {
    rows.insert(rows.begin() + 1,
                {event->kind, age_cell(event->at),
                 event->text + (event->author.empty() ? "" : " (by " + event->author + ")") +
                     (event->times > 1 ? " (" + std::to_string(event->times) + " times since " +
                                             age_cell(event->first) + ")"
                                       : "")});
  }
  return rows;
}

}  // namespace

std::string services_table(const std::vector<ServicesView>& views, bool name_spaces) {
  return left_aligned_table(rows_of_all(views, name_spaces, service_rows)) +
         optional_table(rows_of_all(views, name_spaces, data_rows)) +
         optional_table(rows_of_all(views, name_spaces, unknown_instance_rows));
}

std::string data_table(const std::vector<ServicesView>& views, bool name_spaces) {
  return left_aligned_table(rows_of_all(views, name_spaces, data_rows));
}

std::string instances_table(const services::ServiceStatus& service) {
  TableRows rows = instance_rows(service);
  if (!service.volumes.empty() || (service.job && service.wanted > 1)) {
    rows.front().emplace_back("INDEX");
    for (std::size_t i = 0; i < service.instances.size(); ++i) {
      const auto index = service.instances[i].index;
      rows[i + 1].push_back(index ? std::to_string(*index) : "-");
    }
  }
  rows.front().insert(rows.front().end(), {"RESTARTS", "LAST END"});
  for (std::size_t i = 0; i < service.instances.size(); ++i) {
    const auto* const count =
        service.journal.count_of(services::launch_number_of(Text(service.instances[i].task)));
    const std::string end =
        count == nullptr ? "" : service.journal.last_end(count->first, {utc_now()});
    rows[i + 1].insert(rows[i + 1].end(), {std::to_string(count == nullptr ? 0 : count->restarts),
                                           end.empty() ? "-" : end});
  }
  return left_aligned_table(std::move(rows));
}

std::string detail_tables(const services::ServiceStatus& service) {
  const ServicesView alone{.services = {service}};
  return (service.detail.empty() ? "" : optional_table(service_rows(alone))) +
         optional_table(condition_rows(service)) + optional_table(data_rows(alone)) +
         optional_table(job_run_rows(service)) + optional_table(missed_run_rows(service)) +
         optional_table(end_rows(service)) + optional_table(event_rows(service));
}

std::string history_table(const services::ServiceStatus& service) {
  TableRows rows{{"VERSION", "OUTCOME", "AT", "AUTHOR", "CHANGES", "IMAGE"}};
  for (const services::VersionStatus& one : service.history) {
    rows.push_back({std::to_string(one.version) + (one.version == service.version ? "*" : ""),
                    one.outcome, time_cell(one.at), one.author.empty() ? "-" : one.author,
                    one.changes.empty() ? "-" : join_texts(one.changes, ","), one.image});
  }
  return left_aligned_table(std::move(rows));
}

}  // namespace meseta::cli
