#include "engine/allocator/offer_diagnosis.hpp"

#include <array>
#include <utility>

#include "engine/resources/text_form.hpp"

namespace meseta {

namespace {

constexpr std::array<std::string_view, 24> kWaitReasonNames{"not connected",
                                                            "not subscribed",
                                                            "suppressed",
                                                            "deactivated",
                                                            "not whitelisted",
                                                            "GPU agent",
                                                            "remote region",
                                                            "offer constraints",
                                                            "allocation policy",
                                                            "agent too small",
                                                            "nothing free",
                                                            "not enough free",
                                                            "reserved for other roles",
                                                            "missing capability",
                                                            "refused before",
                                                            "recently offered",
                                                            "quota limit",
                                                            "maximum offer size",
                                                            "held for quota guarantees",
                                                            "waiting for a run",
                                                            "other client first",
                                                            "random order",
                                                            "next in order",
                                                            "demand is met"};

// Formats a duration in seconds, such as `1.5s`.
std::string seconds_of(Duration span) {
  std::string decimals = std::to_string(span.ns % 1'000'000'000 + 1'000'000'000).substr(1);
  decimals.erase(decimals.find_last_not_of('0') + 1);
  return std::to_string(span.ns / 1'000'000'000) + (decimals.empty() ? "" : "." + decimals) + "s";
}

std::string format_time(Time when, Time now) {
  return when > now ? "in " + seconds_of(when - now) : "now";
}

std::string format_amounts(const Quantities& quantities) {
  return quantities.empty() ? "nothing" : to_string(quantities);
}

std::string format_bound(const RoleAmount& bound, std::string_view joint) {
  return std::string(bound.name.view()) + ":" + to_string(bound.amount) + std::string(joint) +
         (bound.team.empty() ? bound.role.str() : "the team " + bound.team.str());
}

std::string names_of(const Capabilities& needed) {
  std::string names;
  if (needed.revocable_resources) names += " REVOCABLE_RESOURCES";
  if (needed.shared_resources) names += " SHARED_RESOURCES";
  if (needed.reservation_refinement) names += " RESERVATION_REFINEMENT";
  return names;
}

// Formats the details of an obstacle, for the end of the line that describes a group of agents.
std::string format_details(const ObstacleDetails& of, Time now, const DiagnosisNames& names) {
  std::string text;
  const bool sized = (OfferObstacle::TooSmall <= of.kind && of.kind <= OfferObstacle::Unusable) ||
                     (OfferObstacle::Limit <= of.kind && of.kind <= OfferObstacle::Headroom);
  if (sized) text += ", available " + format_amounts(of.there);
  if (!of.lacking.empty()) text += ", missing " + to_string(of.lacking);
  if (of.kind == OfferObstacle::Unusable) text += ", needs" + names_of(of.needed);
  for (const RoleAmount& one : of.bounds) {
    text += of.kind == OfferObstacle::Limit ? ", limit " + format_bound(one, " for ")
                                            : ", guaranteed " + format_bound(one, " to ");
  }
  if (of.when && of.kind < OfferObstacle::Waits) text += ", for " + seconds_of(*of.when - now);
  if (of.when && of.kind == OfferObstacle::Waits)
    text += ", next run " + format_time(*of.when, now);
  if (of.kind == OfferObstacle::OthersFirst) {
    text += ", " + names.of(of.first) + " in " + of.first_role.str();
  }
  return text;
}

std::string format_count(std::uint32_t n, const char* noun, const char* plural) {
  return std::to_string(n) + " " + (n == 1 ? noun : plural);
}

void add_lines(const ObstacleSummary& reason, Time now, const DiagnosisNames& names,
               std::vector<std::string>& lines) {
  lines.push_back("  " + std::string(to_string(reason.kind)) + ": " +
                  format_count(reason.agents, "agent", "agents"));
  for (const SimilarAgents& of : reason.classes) {
    lines.push_back("    " + std::to_string(of.agents) + " like " + names.of(of.example) + " " +
                    to_string(of.total) + format_details(of.obstacle, now, names));
  }
  if (reason.classes_left > 0) {
    lines.push_back("    and " + format_count(reason.classes_left, "more group", "more groups"));
  }
}

void add_lines(const ClientDiagnosis& client, Time now, const DiagnosisNames& names,
               std::vector<std::string>& lines) {
  std::string head = names.of(client.framework) + " in " + client.role.str() + ": ";
  for (const OfferObstacle own : client.own) head += std::string(to_string(own)) + ", ";
  if (client.own.empty()) {
    head +=
        client.next ? "next possible offer " + format_time(*client.next, now) : "no offer expected";
    head += ", ";
  }
  lines.push_back(head.substr(0, head.size() - 2));
  for (const RoleAmount& one : client.at_limit) {
    lines.push_back((one.team.empty() ? "  quota limit reached, " : "  limit reached, ") +
                    format_bound(one, " for "));
  }
  if (client.paused) lines.emplace_back("  allocator is paused");
  if (client.blocked) lines.emplace_back("  blocked: its resources do not count for its roles");
  for (const ObstacleSummary& reason : client.reasons) add_lines(reason, now, names, lines);
}

}  // namespace

std::string_view to_string(OfferObstacle reason) {
  return kWaitReasonNames[static_cast<std::size_t>(reason)];
}

std::vector<std::string> lines(const OfferDiagnosis& answer, Time now,
                               const DiagnosisNames& names) {
  std::vector<std::string> lines;
  if (answer.clients.empty()) lines.emplace_back("no framework is subscribed");
  for (const ClientDiagnosis& client : answer.clients) add_lines(client, now, names, lines);
  if (answer.clients_left > 0) {
    lines.push_back("and " + format_count(answer.clients_left, "more client", "more clients"));
  }
  return lines;
}

}  // namespace meseta
