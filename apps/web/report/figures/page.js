// The answer of `meseta plan` or `meseta sweep`: planning/report/figure_page.hpp.
import {chooser, headlines, noteCard, textTable} from '../parts/widgets.js';
import {agentPicture} from './agent_picture.js';
import {StepChart} from './step_chart.js';

export function figurePage({page: {headlines: figures, notes, charts, moreCharts, tables, agents = [], agentsTitle, agentsNoun}}) {
  const more = moreCharts.length > 0 &&
    new StepChart('more-charts', moreCharts[0], chooser('Chart', moreCharts.map(chart => chart.title), at => more.show(moreCharts[at])));
  return {
    content: [
      headlines(figures),
      agents.length > 0 && agentPicture(agentsTitle, agents, agentsNoun),
      charts.map((chart, index) => new StepChart(`chart-${index + 1}`, chart).node),
      noteCard('notes', notes),
      more && more.node,
      tables.map((table, index) => textTable(table, `table-${index + 1}`)),
    ],
  };
}
