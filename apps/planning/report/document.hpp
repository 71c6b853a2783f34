// html_document() builds a self-contained HTML file from the scripts and styles in apps/web/report
// and the data to show. The file's Content Security Policy allows only these scripts and styles,
// and forbids all network requests.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace meseta {

// Returns the contents of the embedded files by name. These are the files that
// tools/cmake/MesetaBundle.cmake generates, and the icon.
const std::map<std::string_view, std::string_view>& report_files();

namespace planning {

// Whether the page has charts over time, which need the dygraphs library.
enum class TimeCharts : std::uint8_t { No, Yes };

// Returns the complete HTML file. `data` is the JSON that apps/web/report/main.js displays. It must
// be built with page_json.hpp, so that it is safe inside a script element.
std::string html_document(std::string_view data, TimeCharts time_charts);

}  // namespace planning
}  // namespace meseta
