// The answer of `meseta plan` or `meseta sweep`: cli/html/figure_page.hpp.
import {element} from '../../app/common/dom.js';
import {chooser, headlines, textTable} from '../parts/widgets.js';
import {StepChart} from './step_chart.js';

export function figurePage({headlines: figures, notes, charts, moreCharts, tables}) {
  const more = moreCharts.length > 0 &&
    new StepChart('more-charts', moreCharts[0], chooser('Chart', moreCharts.map(chart => chart.title), at => more.show(moreCharts[at])));
  return {
    content: [
      headlines(figures),
      notes.length > 0 && element('div', {class: 'card notes', id: 'notes'}, notes.map(note => element('p', {}, note))),
      charts.map((chart, index) => new StepChart(`chart-${index + 1}`, chart).node),
      more && more.node,
      tables.map((table, index) => textTable(table, `table-${index + 1}`)),
    ],
  };
}
