// One scenario with several allocation policies: planning/report/comparison_page.hpp.
import {element} from '../../app/common/dom.js';
import {StepChart} from '../figures/step_chart.js';
import {headlines, noteCard, textTable} from '../parts/widgets.js';
import {resourcesOf} from './course.js';
import {faultLane} from './faults.js';
import {level} from './levels.js';
import {LineChart, hasDygraphs} from './line_chart.js';
import {GESTURES, NO_DYGRAPHS, part} from './page.js';
import {TimeAxis} from './time_axis.js';

const CHART_IDS = ['mean-waiting-time', 'p99-of-waiting-times', 'resources-used'];

function courseCharts(axis, runs) {
  const resources = new Map(resourcesOf(runs[0].cluster));
  const view = (key, unit, about) => ({unit, about, lines: runs.map(({name, cluster}) => level(name, cluster[key], cluster))});
  return [
    {id: 'queue', title: 'Queue length', view: () => runs[0].cluster.onlyJobs
      ? view('jobsWaiting', 'number', 'Jobs that wait for their start.') : view('waiting', 'number', 'Tasks that wait for their launch.')},
    resources.size > 0 && {
      id: 'utilization', title: 'Utilization', choices: [['resource', [...resources.keys()]]],
      view: name => view(resources.get(name), 'fraction', `${name}: the fraction of the cluster that running tasks use.`),
    },
    runs[0].cluster.cards && {
      id: 'gpu-cards', title: 'Fragmented GPU cards',
      view: () => view('fragmented', 'fraction', 'The free parts of partly used cards, as a part of all cards.'),
    },
  ].filter(Boolean).map(chart => new LineChart(axis, chart).node);
}

export function comparisonPage({page, faults, runs}) {
  const axis = new TimeAxis(Math.max(...runs.map(run => run.cluster.end)), faults);
  return {
    tools: axis.tools,
    sections: [['top', 'Summary'], ['course', 'Over time'], ['reports', 'Reports']],
    content: [
      noteCard('notes', page.notes, 'warn'),
      headlines(page.headlines),
      page.charts.map((chart, index) => new StepChart(CHART_IDS[index], chart).node),
      page.tables.map(table => textTable(table, table.title.toLowerCase())),
      part('course', 'Over time', GESTURES),
      faultLane(axis),
      hasDygraphs() ? courseCharts(axis, runs) : noteCard('no-charts', [NO_DYGRAPHS], 'warn'),
      part('reports', 'Reports', 'Each policy has a report of its own, in a folder beside this file.'),
      element('div', {class: 'card row'},
        runs.map(({name, folder}) => element('a', {href: `./${encodeURIComponent(folder)}/report.html`}, name))),
    ],
  };
}
