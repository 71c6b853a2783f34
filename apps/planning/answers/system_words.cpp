#include "planning/answers/system_words.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "model/results/system_nouns.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

class SystemWords {
 public:
  SystemWords(const Scenario& scenario, const std::vector<std::string>& names) {
    const SystemNouns nouns = SystemNouns::of(scenario.imported_from);
    add("agent", nouns.agent);
    add("task", nouns.task);
    add("framework", nouns.framework);
    // Do not replace a word that is also the name of a workload, framework, class or agent, because
    // the word and the name cannot be distinguished in a text.
    for (const std::string& name : names) words_.erase(name);
    for (const FrameworkSpec& framework : scenario.frameworks) words_.erase(framework.name);
    for (const AgentClass& agents : scenario.cluster) {
      words_.erase(agents.name);
      for (const std::string& name : agents.agent_names) words_.erase(name);
    }
  }

  void operator()(std::string& text) const {
    std::string translated;
    for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
      end = std::min(text.find(' ', at), text.size());
      const std::string_view token = std::string_view(text).substr(at, end - at);
      const std::string_view word = token.substr(0, token.find_last_not_of(".,;:?)") + 1);
      const auto other = words_.find(word);
      // A word that follows `==` or `!=` is the value of a label, and must stay unchanged.
      if (other == words_.end() || translated.ends_with("= ")) {
        translated += token;
      } else {
        if (translated.ends_with(" an ") || translated.ends_with("An "))
          translated.erase(translated.size() - 2, 1);
        translated.append(other->second) += token.substr(word.size());
      }
      if (end < text.size()) translated += ' ';
    }
    text = std::move(translated);
  }

 private:
  void add(const std::string& meseta_word, const std::string& system_word) {
    for (const char* const ending : {"", "s"}) {
      words_[meseta_word + ending] = system_word + ending;
      words_[with_capital(meseta_word) + ending] = with_capital(system_word) + ending;
    }
  }

  std::map<std::string, std::string, std::less<>> words_;
};

}  // namespace

void use_system_words(const Scenario& scenario, Answer& answer) {
  if (SystemNouns::of(scenario.imported_from) == SystemNouns{}) return;
  const SystemWords translate(scenario, answer.names);
  for (std::string* const text :
       {&answer.sentence, &answer.certainty, &answer.title, &answer.agents.title})
    translate(*text);
  translate(answer.agents.noun);
  for (std::string& doubt : answer.loss_warnings) translate(doubt);
  for (std::string& note : answer.notes) translate(note);
  for (FigurePage::Fact& fact : answer.facts) {
    translate(fact.label);
    translate(fact.text);
  }
  for (AgentPicture::Agent& agent : answer.agents.agents) translate(agent.note);
  for (FigurePage::Headline& headline : answer.headlines) {
    for (std::string* const text : {&headline.label, &headline.value, &headline.note})
      translate(*text);
  }
  for (Answer::Table& table : answer.tables) {
    translate(table.title);
    for (std::vector<std::string>& row : table.rows) {
      for (std::string& cell : row) {
        if (&row == table.rows.data() || cell.find(' ') != std::string::npos) translate(cell);
      }
    }
  }
  for (std::vector<PageChart>* const charts : {&answer.charts, &answer.more_charts}) {
    for (PageChart& chart : *charts) {
      translate(chart.title);
      translate(chart.steps_title);
      for (PageChart::Series& series : chart.series) translate(series.name);
    }
  }
}

}  // namespace meseta::planning
