// The answer of `meseta plan` or `meseta sweep`: planning/report/figure_page.hpp.
import {chooser, headlines, noteCard, textTable} from '../parts/widgets.js';
import {StepChart} from './step_chart.js';

export function figurePage({page: {headlines: figures, notes, charts, moreCharts, tables}}) {
  const more = moreCharts.length > 0 &&
    new StepChart('more-charts', moreCharts[0], chooser('Chart', moreCharts.map(chart => chart.title), at => more.show(moreCharts[at])));
  return {
    content: [
      headlines(figures),
      noteCard('notes', notes),
      charts.map((chart, index) => new StepChart(`chart-${index + 1}`, chart).node),
      more && more.node,
      tables.map((table, index) => textTable(table, `table-${index + 1}`)),
    ],
  };
}
