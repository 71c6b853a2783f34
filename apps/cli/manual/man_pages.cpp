#include "cli/manual/man_pages.hpp"

#include <algorithm>
#include <cctype>

#include "cli/manual/command_list.hpp"
#include "cli/manual/examples.hpp"

namespace meseta::cli {

namespace {

// Escapes text for roff. Without this, roff would interpret some characters as commands, or print
// typographic variants that cannot be pasted into a shell.
std::string roff(const std::string& text) {
  std::string escaped;
  for (const char c : text) {
    switch (c) {
      case '\\':
        escaped += "\\e";
        break;
      case '-':
        escaped += "\\-";
        break;
      case '\'':
        escaped += "\\(aq";
        break;
      case '`':
        escaped += "\\(ga";
        break;
      case '~':
        escaped += "\\(ti";
        break;
      case '^':
        escaped += "\\(ha";
        break;
      case '\n':
        escaped += "\n.br\n";
        break;
      case '.':
        escaped += escaped.empty() || escaped.back() == '\n' ? "\\&." : ".";
        break;
      default:
        escaped += c;
    }
  }
  return escaped;
}

std::string page_name(const std::string& command) {
  std::string name = "meseta-" + command;
  std::replace(name.begin(), name.end(), ' ', '-');
  return name;
}

// Returns the title line and the NAME section of a man page. Hyphenation is turned off, because it
// would split the names of flags.
std::string page_head(const HelpEntry& page, const std::string& version) {
  std::string title = page.name;
  std::transform(title.begin(), title.end(), title.begin(),
                 [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
  return ".TH " + roff(title) + R"( 1 "" "Meseta )" + version +
         "\" \"Meseta Manual\"\n.nh\n.ad l\n" + ".SH NAME\n" + roff(page.name) + " \\- " +
         roff(page.text) + "\n";
}

std::string tagged_paragraphs(const std::vector<HelpEntry>& entries) {
  std::string text;
  for (const auto& [name, about] : entries) {
    text += ".TP\n\\fB" + roff(name) + "\\fR\n" + roff(about) + "\n";
  }
  return text;
}

std::string page_references(const std::vector<HelpEntry>& commands) {
  std::string text;
  for (const auto& [command, summary] : commands) {
    text += ".TP\n.BR " + roff(page_name(command)) + " (1)\n" + roff(summary) + "\n";
  }
  return text;
}

ManPage program_page(std::span<const Command> commands, const std::string& version) {
  std::string text = page_head({"meseta", "cluster scheduler and simulator"}, version) +
                     ".SH SYNOPSIS\nmeseta SUBCOMMAND [FLAGS]\n.SH DESCRIPTION\n" +
                     roff(kIntroduction) + "\n.SH SUBCOMMANDS\n";
  for (const auto& [heading, entries] : by_purpose(commands)) {
    text += ".SS " + roff(heading) + "\n" + page_references(entries);
  }
  return {"meseta.1", text};
}

ManPage command_page(const CommandLine& line, std::span<const Command> commands,
                     const std::string& version) {
  const std::string name = page_name(line.command);
  std::string text = page_head({name, line.summary}, version) + ".SH SYNOPSIS\n" +
                     roff(usage_of(line)) + "\n.SH DESCRIPTION\n" + roff(line.summary) + "\n";
  if (!line.about.empty()) text += ".PP\n" + roff(line.about) + "\n";

  std::vector<HelpEntry> verbs;
  for (const CommandLine* verb : verbs_of(line, commands)) {
    verbs.push_back({verb->command, verb->summary});
  }
  if (!verbs.empty()) text += ".SH SUBCOMMANDS\n" + page_references(verbs);

  if (const std::string examples = examples_of(line.command, 0); !examples.empty()) {
    text += ".SH EXAMPLES\n.nf\n" + roff(examples) + ".fi\n";
  }

  text += ".SH OPTIONS\n";
  const std::vector<HelpGroup> groups = flag_groups(line);
  for (const auto& [heading, entries] : groups) {
    if (groups.size() > 1) text += ".SS " + roff(heading) + "\n";
    text += tagged_paragraphs(entries);
  }
  if (const auto kinds = value_kinds(line); !kinds.empty()) {
    text += ".SH VALUES\n" + tagged_paragraphs(kinds);
  }
  if (const std::string sources = other_sources(line); !sources.empty()) {
    text += ".SH ENVIRONMENT\n" + roff(sources) + "\n";
  }
  return {name + ".1", text + ".SH SEE ALSO\n.BR meseta (1)\n"};
}

}  // namespace

std::vector<ManPage> man_pages(std::span<const Command> commands, const std::string& version) {
  std::vector<ManPage> pages{program_page(commands, version)};
  for (const Command& command : commands) {
    pages.push_back(command_page(*command.line, commands, version));
  }
  return pages;
}

}  // namespace meseta::cli
