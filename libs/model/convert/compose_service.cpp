#include "model/convert/compose_service.hpp"

#include <algorithm>

#include "engine/resources/text_cursor.hpp"
#include "model/convert/compose_table.hpp"
#include "model/reader/resource_texts.hpp"

namespace meseta::convert {

namespace {

// Returns the words of a `command` or `entrypoint`, which is a list or a string. Like Compose, this
// splits a string at whitespace outside quotes, without running a shell, and ignores everything
// from the first shell operator on. Whitespace between backticks or inside `$(...)` does not split
// the string.
std::vector<std::string> compose_words(const ForeignValue& from) {
  std::vector<std::string> words = from.texts();
  const std::string text = from.text();
  char quote = 0;
  char substitution_end = 0;
  bool in_word = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const bool is_bare = quote == 0 && substitution_end == 0;
    if (is_bare && std::string_view(";&|<>").find(c) != std::string_view::npos) {
      if (c == '>' && in_word && read_number(words.back().substr(0, 1))) words.pop_back();
      from.note(std::string("the command is cut off before the ") + c +
                ", as in Compose; use a shell to run the rest");
      return words;
    }
    const bool blank = is_bare && (c == ' ' || c == '\t' || c == '\n' || c == '\r');
    if (!blank && !in_word) words.emplace_back();
    in_word = !blank;
    if (c == '\\' && quote != '\'' && i + 1 < text.size()) {
      const char next = text[++i];
      words.back() += next == 'n' ? '\n' : (next == 't' ? '\t' : next);
    } else if (quote == 0 ? (c == '"' || c == '\'') && substitution_end != ')' : c == quote) {
      quote = quote == 0 ? c : '\0';
    } else if (!blank) {
      if (quote == 0 && c == substitution_end) substitution_end = 0;
      if (is_bare && c == '`') substitution_end = '`';
      if (is_bare && c == '(' && words.back().ends_with('$')) substitution_end = ')';
      words.back() += c;
    }
  }
  if (quote != 0) from.note("a quote is not closed");
  return words;
}

// Sets `key` (`command` or `entrypoint`) to `words`. A word that is too long is an obstacle and is
// not just left out, because the service would run a different program without these words.
void set_compose_words(const char* key, const std::vector<std::string>& words,
                       const ForeignValue& from, ServiceDraft& to, const NewerKeys& newer) {
  constexpr std::size_t kOlderWordBytesMax = 32'768;
  if (words.empty()) return;
  const auto is_too_long = [&](const std::string& word) {
    return !newer.are_supported() && word.size() > kOlderWordBytesMax;
  };
  if (std::ranges::any_of(words, is_too_long) ||
      (!to.set(key, list_node(words), from) && !words.front().empty()))
    report(ComposeCase::CommandTooLong, from);
}

// Converts `command` and `entrypoint`. An empty `entrypoint` only removes the image's entry point,
// so the command then becomes the entry point.
void convert_compose_command(const ForeignValue& from, ServiceDraft& to, const NewerKeys& newer) {
  const std::vector<std::string> words = compose_words(from["command"]);
  const std::vector<std::string> first = compose_words(from["entrypoint"]);
  if (from["entrypoint"].given() && (first.empty() || first.front().empty())) {
    if (words.empty()) report(ComposeCase::ImageEntrypointIsKept, from["entrypoint"]);
    return set_compose_words("entrypoint", words, from["command"], to, newer);
  }
  set_compose_words("command", words, from["command"], to, newer);
  set_compose_words("entrypoint", first, from["entrypoint"], to, newer);
}

void convert_compose_container(const ForeignValue& from, ServiceDraft& to, const NewerKeys& newer) {
  to.copy("working_dir", from["working_dir"]);
  to.copy("image_user", from["user"]);
  if (const ForeignValue size = from["shm_size"]; size.is_text())
    to.set("shm_size", text_node(compose_size(size.text())), size);
  if (is_switched_on(from["init"])) newer.set("init", text_node("true"), from["init"]);
  if (const ForeignValue signal = from["stop_signal"]; !signal.text().empty())
    newer.set("stop_signal", text_node(signal.text()), signal);
}

void convert_compose_resources(const ForeignValue& from, ServiceDraft& to) {
  const ForeignValue limits = from["deploy"]["resources"]["limits"];
  const ForeignValue reserved = from["deploy"]["resources"]["reservations"];
  const ForeignValue cpus = reserved["cpus"].otherwise(limits["cpus"]).otherwise(from["cpus"]);
  if (const std::string text = compose_cpus(cpus.text()); !text.empty() && text != "0")
    to.set("resources.cpus", text_node(text), cpus);
  const ForeignValue most = first_given(limits["memory"], from["mem_limit"]);
  const bool is_limited = !most.text().empty() && most.peek() != "0" && most.peek() != "-1";
  const std::string limit = is_limited ? compose_size(most.text()) : "none";
  const ForeignValue least = first_given(reserved["memory"], from["mem_reservation"]);
  const std::string request = compose_size(least.text(is_limited ? limit : "128m"));
  to.set("resources.mem", text_node(request), least.otherwise(most));
  if (limit != request) to.set("memory_limit", text_node(limit), most);
}

// Rewrites a Swarm placement expression for Meseta's agents, for example `node.labels.disk == ssd`
// to `disk == ssd`. Returns an empty string unless the expression is about a node label or the host
// name.
std::string agent_expression(const ForeignValue& from) {
  if (from.peek().starts_with("node.labels.")) return from.text().substr(sizeof("node.labels"));
  return from.peek().starts_with("node.hostname") ? from.text().substr(sizeof("node")) : "";
}

void convert_compose_placement(const ForeignValue& from, ServiceDraft& to) {
  for (const ForeignValue& item : from["constraints"].items()) {
    if (const std::string text = agent_expression(item); !text.empty())
      to.append("constraints", text_node(text), item);
  }
  if (const ForeignValue most = from["max_replicas_per_node"]; most.is_text()) {
    to.set("spread", map_node({{"by", "hostname"}, {"max", most.text()}}), most);
  }
  for (const ForeignValue& item : from["preferences"].items()) {
    if (to.has("spread")) return;
    if (const std::string by = agent_expression(item["spread"]); !by.empty())
      to.set("spread", text_node(by), item);
  }
}

void convert_compose_update(const ForeignValue& from, ServiceDraft& to) {
  to.copy("update.at_once", from["parallelism"]);
  to.copy("update.healthy_for", from["monitor"].otherwise(from["delay"]));
  to.copy("update.on_failure", from["failure_action"]);
  for (const char* const order : {"start-first", "stop-first"}) from["order"].skip_if(order);
  // By default, Compose stops the old instance before it starts the new instance.
  if (!to.is_job() && !from["order"].is("start-first"))
    to.set("update.order", text_node("stop_first"), from["order"]);
}

}  // namespace

std::string compose_size(const std::string& text) {
  const auto megabytes = parse_megabytes(text + (read_number(text) ? "b" : ""));
  return megabytes ? std::to_string(*megabytes) + "MB" : text;
}

void convert_compose_service(const ForeignValue& from, ServiceDraft& to, const NewerKeys& newer) {
  convert_compose_command(from, to, newer);
  const ForeignValue deploy = from["deploy"];
  deploy["mode"].skip_if("replicated");
  if (deploy["mode"].is("global")) {
    to.set("instances", text_node("all"), deploy["mode"]);
  } else {
    to.copy("instances", first_given(deploy["replicas"], from["scale"]));
  }
  convert_compose_resources(from, to);
  convert_compose_container(from, to, newer);
  convert_compose_placement(deploy["placement"], to);
  convert_compose_update(deploy["update_config"], to);
  to.copy("stop_grace", from["stop_grace_period"]);
}

}  // namespace meseta::convert
