#include "model/results/loss_text.hpp"

#include <algorithm>

#include "text/readable.hpp"

namespace meseta {

namespace {

std::string common_direction(std::span<const LossSummary> losses) {
  const auto agrees = [&](const LossSummary& loss) {
    return loss.error_direction == losses.front().error_direction;
  };
  return std::all_of(losses.begin(), losses.end(), agrees) ? losses.front().error_direction
                                                           : "either";
}

std::string line_of_loss(const LossSummary& loss, bool with_direction) {
  std::string about;
  if (loss.tasks > 0) about += ", " + counted(loss.tasks, "task");
  if (loss.agents > 0) about += ", " + counted(loss.agents, "agent");
  if (with_direction) about += ", too " + loss.error_direction;
  std::string line = loss.what + (about.empty() ? "" : " (" + about.substr(2) + ")");
  std::replace_if(
      line.begin(), line.end(), [](unsigned char c) { return c < ' '; }, ' ');
  return line;
}

}  // namespace

std::vector<std::string> caveats_of(std::span<const LossSummary> losses) {
  if (losses.empty()) return {};
  const std::string errs = common_direction(losses);
  std::vector<std::string> lines{
      errs == "either" ? "This may be wrong in either direction: the real cluster may have more or "
                         "less free capacity."
                       : "This may be too " + errs + ": the real cluster may have " +
                             (errs == "optimistic" ? "less" : "more") + " free capacity."};
  for (const LossSummary& loss : losses)
    lines.push_back(line_of_loss(loss, loss.error_direction != errs));
  return lines;
}

std::string caveats_text(std::span<const LossSummary> losses) {
  std::string text;
  for (const std::string& line : caveats_of(losses))
    text += (text.empty() ? "\n" : "  - ") + line + "\n";
  return text;
}

std::string caveat_suffix(std::span<const LossSummary> losses) {
  if (losses.empty()) return "";
  const std::string errs = common_direction(losses);
  return " Some facts are left out, so this may be " +
         (errs == "either" ? "wrong" : "too " + errs) + ".";
}

void write_losses(JsonWriter& json, std::span<const LossSummary> losses) {
  json.key("errs");
  losses.empty() ? json.null() : json.text(common_direction(losses));
  json.key("losses").open_array();
  for (const LossSummary& loss : losses) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("what").text(loss.what);
    json.key("tasks").number(loss.tasks);
    json.key("agents").number(loss.agents);
    json.key("errs").text(loss.error_direction);
    json.close();
  }
  json.close();
}

}  // namespace meseta
