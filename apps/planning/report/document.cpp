#include "planning/report/document.hpp"

#include <boost/algorithm/hex.hpp>

#include "text/base64.hpp"

namespace meseta::planning {
namespace {

std::string policy_source_of(const std::string& file) {
  const std::string hex(report_files().at(file + ".sha256"));
  return " 'sha256-" + to_base64(boost::algorithm::unhex(hex)) + "'";
}

}  // namespace

std::string html_document(std::string_view data, TimeCharts time_charts) {
  const auto& files = report_files();
  const bool dygraphs = time_charts == TimeCharts::Yes && files.contains("dygraphs.js");
  std::string html =
      "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
      "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src";
  html += policy_source_of("report.js") + (dygraphs ? policy_source_of("dygraphs.js") : "");
  html += "; style-src" + policy_source_of("report.css");
  html += "; img-src data:; base-uri 'none'; form-action 'none'\">\n<title>Meseta</title>\n";
  html += R"(<link rel="icon" href="data:image/svg+xml;base64,)";
  html += to_base64(files.at("icon.svg")) + "\">\n<style>";
  html += files.at("report.css");
  html += "</style>\n</head>\n<body>\n<noscript>This page needs JavaScript.</noscript>\n";
  html += R"(<script type="application/json" id="data">)";
  html += data;
  if (dygraphs) html.append("</script>\n<script>").append(files.at("dygraphs.js"));
  html.append("</script>\n<script type=\"module\">").append(files.at("report.js"));
  html += "</script>\n</body>\n</html>\n";
  return html;
}

}  // namespace meseta::planning
