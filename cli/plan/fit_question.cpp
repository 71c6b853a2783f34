// `meseta plan fit`: how many more tasks of a shape fit, now and after the loss of a domain?
#include <algorithm>
#include <map>
#include <numeric>

#include "cli/plan/plan_commands.hpp"
#include "cli/plan/question_flags.hpp"
#include "cli/plan/state_source.hpp"
#include "cli/plan/wanted_task.hpp"
#include "engine/resources/text_form.hpp"
#include "planning/questions/estimate.hpp"
#include "planning/questions/failure_domains.hpp"
#include "planning/questions/room.hpp"

namespace meseta::cli::planning {

namespace {

constexpr std::size_t kChartedDomainsMax = 15;

struct FitLoss {
  std::uint64_t lost = 0;  // Tasks of the domain.
  std::uint64_t unplaced = 0;
  std::uint64_t room = 0;  // New tasks that fit beside the moved tasks.
  std::string limit;

  // The tasks that ran come first.
  [[nodiscard]] std::uint64_t fit() const { return unplaced > 0 ? 0 : room; }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("lost", self.lost);
    v("unplaced", self.unplaced);
    v("room", self.room);
    v("limit", self.limit);
  }
};

struct FitSample {
  StateFacts facts;
  Room now;
  std::vector<FitLoss> losses;  // By domain.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("facts", self.facts);
    v("now", self.now);
    v("losses", self.losses);
  }
};

struct FitFigures {
  struct Domain {
    const FailureDomains::Domain* domain;
    Estimate lost;
    Estimate unplaced;
    Estimate room;
    Estimate fit;
    std::string limit;
  };

  Estimate now;
  std::string limit;
  std::vector<std::pair<std::string, Estimate>> bounds;
  Estimate after;               // Of the worst domain of each seed.
  std::vector<Domain> domains;  // The worst first.
};

FitSample look_at_fit(ClusterState& state, const WantedTask& task, const FailureDomains& domains) {
  const std::uint32_t shape =
      state.shape_of({task.needs, task.models, state.tenant_of(task.framework, task.role)});
  Packing packing(state);
  const RoomCounter counter(state, packing, shape);
  FitSample sample{.now = counter.room()};
  for (const FailureDomains::Domain& domain : domains.list) {
    const Packing::Moves moves = packing.remove(domain.agents);
    const Room room = counter.room();
    sample.losses.push_back({moves.all.size(), moves.unplaced, room.tasks, room.limit});
  }
  return sample;
}

template <class Get>
std::string commonest_limit(const std::vector<FitSample>& samples, Get get) {
  std::map<std::string, std::size_t> seeds;
  for (const FitSample& sample : samples) ++seeds[get(sample)];
  return std::ranges::max_element(seeds, {}, [](const auto& one) { return one.second; })->first;
}

FitFigures figures_of_fit(const std::vector<FitSample>& samples, const FailureDomains& domains) {
  FitFigures figures{
      .now = Estimate::of(samples, [](const FitSample& one) { return one.now.tasks; }),
      .limit = commonest_limit(samples, [](const FitSample& one) { return one.now.limit; }),
      .after = Estimate::of(samples, [](const FitSample& one) {
        return std::ranges::min(one.losses, {}, &FitLoss::fit).fit();
      })};
  // A guarantee is no bound in a seed in which it is used up.
  std::map<std::string, std::vector<double>> bounds;
  for (const FitSample& sample : samples) {
    for (const Room::Bound& bound : sample.now.bounds) {
      bounds[bound.name].push_back(static_cast<double>(bound.tasks));
    }
  }
  for (const auto& [name, values] : bounds) figures.bounds.emplace_back(name, Estimate::of(values));
  for (std::size_t i = 0; i < domains.list.size(); ++i) {
    const auto figure = [&](auto field) {
      return Estimate::of(samples,
                          [&](const FitSample& one) { return std::invoke(field, one.losses[i]); });
    };
    figures.domains.push_back(
        {&domains.list[i], figure(&FitLoss::lost), figure(&FitLoss::unplaced),
         figure(&FitLoss::room), figure(&FitLoss::fit),
         commonest_limit(samples, [i](const FitSample& one) { return one.losses[i].limit; })});
  }
  std::ranges::stable_sort(figures.domains, {}, [](const FitFigures::Domain& one) {
    return std::pair(-one.unplaced.mean, one.fit.mean);
  });
  return figures;
}

std::string limit_in_words(const std::string& limit) {
  if (limit == "quota-limit") return "the quota limit of the role";
  if (limit == "quota-guarantee") return "the guarantees of other roles";
  if (limit == "max-offer") return "policy.max_offer";
  if (limit == "too-large") return "the size of the agents";
  if (limit == "no-agent") return "a lack of suitable agents";
  return limit;
}

std::string sentence_of_fit(const FitFigures& figures, const FailureDomains& domains) {
  const FitFigures::Domain& worst = figures.domains.front();
  const Estimate& now = figures.now;
  std::string text = now.max == 0 ? "No more tasks" : now.words("more task");
  text += std::string(now.is_one() ? " fits" : " fit") + " now, limited by " +
          limit_in_words(figures.limit) + "; after the loss of the worst " + domains.noun + ", " +
          worst.domain->name + ", ";
  const Estimate& after = figures.after;
  text += (after.max == 0 ? "none" : after.words("task")) +
          (after.max == 0 || after.is_one() ? " fits" : " fit");
  if (worst.unplaced.max == 0) return text + ".";
  return text + ", and there is no room for " + worst.unplaced.words("running task") + ".";
}

Answer answer_of_fit(const FitFigures& figures, const FailureDomains& domains) {
  const FitFigures::Domain& worst = figures.domains.front();
  Answer answer{.question = "fit", .sentence = sentence_of_fit(figures, domains)};
  answer.headlines = {
      {"More tasks now", figures.now.text(), "limited by " + limit_in_words(figures.limit)},
      {"After the loss of any one " + domains.noun, figures.after.text(),
       "the worst is " + worst.domain->name},
      {"Running tasks without room", worst.unplaced.text(), "without " + worst.domain->name}};

  Answer::Table bounds{.title = "Tasks that fit now", .rows = {{"counting only", "tasks"}}};
  PageChart by_bound{.kind = PageChart::Kind::Bars,
                     .title = "Tasks that fit now if only one thing counts",
                     .series = {{.name = "tasks"}}};
  auto all = figures.bounds;
  all.emplace_back("all together", figures.now);
  for (const auto& [name, tasks] : all) {
    bounds.rows.push_back({name, tasks.text()});
    by_bound.steps.push_back(name);
    by_bound.series[0].points.push_back(tasks.point());
  }

  Answer::Table losses{
      .title = "After the loss of one " + domains.noun + ", the worst first",
      .left = 2,
      .rows = {{domains.noun, "limited by", "agents", "its tasks", "without room", "more fit"}}};
  PageChart by_loss{.kind = PageChart::Kind::Bars,
                    .title = "More tasks that fit after the loss of one " + domains.noun,
                    .steps_title = "lost " + domains.noun + ", the worst first",
                    .steps = {"none"},
                    .series = {{"more tasks that fit", {figures.now.point()}},
                               {"running tasks without room", {{.value = 0}}}}};
  for (const FitFigures::Domain& one : figures.domains) {
    losses.add([&]() -> std::vector<std::string> {
      return {one.domain->name, one.limit,           with_separators(one.domain->agents.size()),
              one.lost.text(),  one.unplaced.text(), one.fit.text()};
    });
    if (by_loss.steps.size() > kChartedDomainsMax) continue;
    by_loss.steps.push_back(one.domain->name);
    by_loss.series[0].points.push_back(one.fit.point());
    by_loss.series[1].points.push_back(one.unplaced.point());
  }
  if (worst.unplaced.max == 0) by_loss.series.pop_back();
  answer.tables = {bounds, losses};
  answer.charts = {by_loss, by_bound};
  if (domains.alone > 0) {
    answer.notes.push_back("Agents without a " + domains.noun +
                           " fail one by one: " + with_separators(domains.alone) + " of them.");
  }
  return answer;
}

void write_fit(JsonWriter& json, const WantedTask& task, const FitFigures& figures,
               const FailureDomains& domains) {
  json.key("task").open_object(JsonWriter::Shape::Flat);
  json.key("resources").text(to_string(task.needs.resources));
  json.key("cards").number(task.needs.cards);
  json.key("models").open_array(JsonWriter::Shape::Flat);
  for (const std::string& model : task.models) json.text(model);
  json.close();
  json.key("role").text(task.role);
  json.close();
  figures.now.write(json.key("fit_now"));
  json.key("limited_by").text(figures.limit);
  json.key("bounds").open_object();
  for (const auto& [name, tasks] : figures.bounds) tasks.write(json.key(name));
  json.close();
  json.key("failure_domain").text(domains.kind);
  figures.after.write(json.key("fit_after_loss"));
  json.key("worst_domain").text(figures.domains.front().domain->name);
  json.key("domains").open_array();
  for (const FitFigures::Domain& one : figures.domains) {
    json.open_object();
    json.key("name").text(one.domain->name);
    json.key("agents").number(one.domain->agents.size());
    one.lost.write(json.key("tasks"));
    one.unplaced.write(json.key("unplaced"));
    one.fit.write(json.key("fit"));
    one.room.write(json.key("room"));
    json.key("limited_by").text(one.limit);
    json.close();
  }
  json.close();
}

int answer_fit(const Flags& flags) {
  const auto question = read_question(*plan_fit_command().line, flags);
  if (!question) return bad_input(question.error().message);
  const auto task = read_wanted_task(flags, question->plan.scenario);
  if (!task) return bad_input(task.error().message);
  const auto domains = failure_domains(question->plan.scenario, flags.get("failure-domain"));
  if (!domains) return bad_input(domains.error().message);
  auto source = StateSource::read(*question, flags);
  if (!source) return bad_input(source.error().message);
  const auto samples = source->each<FitSample>(
      [&](ClusterState& state) { return look_at_fit(state, *task, *domains); });
  if (!samples) return bad_input(samples.error().message);

  const FitFigures figures = figures_of_fit(*samples, *domains);
  Answer answer = answer_of_fit(figures, *domains);
  source->describe(answer);
  answer.certainty +=
      " After a loss, the lost tasks go to the fullest agents with room. Another placement can "
      "leave more or less.";
  return deliver(*question, std::move(answer), [&](JsonWriter& json) {
    source->write(json);
    write_fit(json, *task, figures, *domains);
  });
}

CommandLine line_of_fit() {
  CommandLine line{
      .command = "plan fit",
      .summary = "Count how many more tasks fit, now and after the loss of a failure domain.",
      .about = "The tasks of a lost domain are placed first. Quotas and reservations count.",
      .flags = wanted_task_flags()};
  line.flags.push_back(
      {.name = "failure-domain",
       .value = "KIND",
       .help = "Agents that fail together: those with the same domain, region, zone, level:N (the "
               "first N names of the domain), attribute:NAME or class, or each agent.",
       .standard = "domain if there are several, else agent"});
  line.flags.push_back(StateSource::flag());
  return with_question_flags(std::move(line), "1..10");
}

}  // namespace

}  // namespace meseta::cli::planning

namespace meseta::cli {

Command plan_fit_command() {
  static const CommandLine kLine = planning::line_of_fit();
  return {Purpose::Simulate, &kLine, planning::answer_fit};
}

}  // namespace meseta::cli
