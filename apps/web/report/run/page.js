// The report of one run: planning/report/run_page.hpp.
import {element} from '../../app/common/dom.js';
import {headlines, noteCard, textTable} from '../parts/widgets.js';
import {courseCharts, resourcesOf, sentences} from './course.js';
import {faultLane} from './faults.js';
import {Gantt} from './gantt.js';
import {HeatMap} from './heat_map.js';
import {hasDygraphs} from './line_chart.js';
import {TimeAxis} from './time_axis.js';
import {waitReasons, waitingTimes} from './waiting.js';
import {inTerms, useTermsOf} from './words.js';

// Maps a table's title, or the title's first word, to its id.
const TABLE_IDS = {
  Jobs: 'jobs', Frameworks: 'frameworks', Services: 'services', Preemptions: 'preemptions', Recorded: 'recorded', Cost: 'money',
  All: 'figures', Limits: 'limits', 'Waits by account': 'accounts', 'Waits by QOS': 'qos',
};
const IN_SUMMARY = ['recorded', 'accounts', 'qos', 'limits', 'money'];

export const NO_DYGRAPHS = 'This page has no line charts over time, as Meseta was built without dygraphs (package libjs-dygraphs).';
export const GESTURES = 'Drag to zoom all charts, Shift-drag to move, double-click to see all. ' +
  'A legend shows the values at the cursor, or else those of the whole time in view.';

export const part = (id, title, ...about) => element('div', {class: 'part', id},
  element('h2', {}, title), about.filter(Boolean).map(text => element('p', {class: 'muted'}, text)));

function goalCard(goals) {
  const missed = goals.filter(goal => !goal.met).length;
  const verdict = goals.length === 1 ? `The goal was ${missed ? 'missed' : 'met'}`
    : missed ? `${missed} of ${goals.length} goals missed` : `All ${goals.length} goals met`;
  return goals.length > 0 && element('section', {class: `card goals ${missed ? 'missed' : 'met'}`, id: 'goals'},
    element('h2', {}, verdict),
    element('ul', {}, goals.map(({goal, words, value, met}) => element('li', {},
      element('span', {class: met ? 'good' : 'bad'}, met ? '✓ met' : '✗ missed'), element('p', {}, words), element('b', {}, value),
      element('code', {}, goal)))));
}

function agentCharts(axis, course, remarks) {
  const resources = resourcesOf(course.cluster);
  const hatching = course.faults.some(fault => fault.agents.length > 0) && 'Hatching marks agents that a fault hits.';
  return [
    resources.length > 0 && new HeatMap(axis, course.heatMap, resources, inTerms(sentences(remarks.heatMap, hatching))).node,
    course.gantt.agents.length > 0 && new Gantt(axis, course.gantt, course.frameworks.map(line => line.name),
      sentences(course.cluster.onlyJobs ? 'The bars of a job have one colour, and cover its CPUs.'
        : inTerms('A bar is a task, as high as its number of CPUs.'), inTerms(remarks.gantt)), course.cluster).node,
  ];
}

export function runPage({page, goals, violations, reasons, remarks, course, system}) {
  useTermsOf(system);
  page.assumptions = page.assumptions.map(inTerms);
  page.doubts = page.doubts.map(inTerms);
  page.headlines = page.headlines.map(one => ({...one, label: inTerms(one.label), note: inTerms(one.note)}));
  const axis = new TimeAxis(course.cluster.end, course.faults);
  const tables = page.tables.map(table => textTable(table, TABLE_IDS[table.title] || TABLE_IDS[table.title.match(/\w+/)[0]]));
  return {
    tools: axis.tools,
    sections: [['top', 'Summary'], ['course', 'Over time'], ['agents', inTerms('Agents')], ['waits', 'Waiting'], ['tables', 'Tables']],
    content: [
      noteCard('violations', violations.map(text => `Violation: ${text}`), 'bad'),
      noteCard('notes', page.notes, 'warn'),
      element('div', {class: 'stack', id: 'summary'}, headlines(page.headlines), goalCard(goals),
        tables.filter(({id}) => IN_SUMMARY.includes(id))),
      part('course', 'Over time', GESTURES, hasDygraphs() && remarks.points),
      faultLane(axis),
      hasDygraphs() ? courseCharts(axis, course, remarks) : noteCard('no-charts', [NO_DYGRAPHS], 'warn'),
      part('agents', inTerms('Agents')),
      agentCharts(axis, course, remarks),
      part('waits', 'Waiting'),
      waitingTimes('job-waiting-times', 'job', course.jobWaiting, course.frameworks, remarks.jobWaiting, course.recorded),
      !course.cluster.onlyJobs && waitingTimes('waiting-times', inTerms('task'), course.waiting, course.frameworks, remarks.waiting),
      !(system === 'slurm' && course.cluster.onlyJobs) && waitReasons(reasons),
      part('tables', 'Tables'),
      tables.filter(({id}) => !IN_SUMMARY.includes(id)),
    ],
  };
}
