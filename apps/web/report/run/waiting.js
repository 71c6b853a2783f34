// How long tasks waited, and why.
import {element} from '../../app/common/dom.js';
import {Table} from '../../app/common/table.js';
import {StepChart} from '../figures/step_chart.js';
import {UNITS} from '../parts/units.js';
import {sentences} from './course.js';
import {clockText} from './time_axis.js';
import {percent} from './time_pane.js';
import {Waits} from './waits.js';
import {inTerms} from './words.js';

const times = (unit, counts) => counts.map(count => count * unit);
const LIMITS = [
  0, ...times(1e-3, [1, 2, 5, 10, 20, 50, 100, 200, 500]), 1, 2, 5, 10, 30, ...times(60, [1, 2, 5, 10, 30]),
  ...times(3600, [1, 2, 4, 8, 12]), ...times(86400, [1, 2, 4, 7, 14, 30, 90, 365, 3650, 36500]),
];
const MEANINGS = new Map([
  ['no-cpus', 'Most offered agents had too few CPUs left.'],
  ['no-mem', 'Most offered agents had too little memory left.'],
  ['no-gpu-card', 'Most offered agents had no GPU card with enough room.'],
  ['no-other', 'Most offered agents lacked another resource.'],
  ['not-offered', 'Most agents were not offered while the task waited.'],
  ['held-back', 'There was room, but the framework did not launch the task.'],
  ['quota-limit', 'The role may not use more.'],
  ['victims', 'Tasks that were preempted for it had their grace period.'],
  ['quota-guarantee', 'Enough is free, but kept for the guarantees of other roles.'],
  ['max-offer', 'The task is larger than the largest offer.'],
  ['too-large', 'No agent is large enough, or the job does not fit into the cluster.'],
  ['rule', 'There was room, but a placement rule forbade it.'],
  ['ruled-out', 'Its placement rules allow no agent that is large enough.'],
  ['wrong-model', 'No agent has a GPU model that the task can use.'],
  ['no-agents', 'There are no agents.'],
]);

export function waitingTimes(id, noun, waiting, frameworks, remark, recorded) {
  if (waiting.lengths.length === 0) return false;
  const all = new Waits(waiting);
  const {lengths} = all.tasks;
  const first = Math.max(0, LIMITS.findIndex(limit => limit >= lengths[0]) - 1);
  const limits = LIMITS.slice(first, Math.max(first + 2, LIMITS.findIndex(limit => limit >= lengths[lengths.length - 1]) + 1));
  const line = (name, waits) => ({name, values: waits.sharesWithin(limits), lows: [], highs: []});
  const series = frameworks.length > 1 ? frameworks.map(({name}, index) => line(name, new Waits(waiting, 'frameworks', index))) : [];
  if (recorded) series.push(line('Recorded', new Waits(recorded.waits)));
  const about = `Fraction of ${noun}s that waited at most this long. A ${noun} that was never launched counts as waiting until the end.`;
  return new StepChart(id, {
    kind: 'lines', title: `How long ${noun}s waited`, unit: 'fraction', stepsTitle: 'Waited at most', positions: [], goal: null,
    steps: limits.map(limit => clockText(limit, 1e-3)), series: [...series, line(`All ${noun}s`, all)],
  }, undefined, sentences(about, remark)).node;
}

export function waitReasons(reasons) {
  const most = Math.max(...reasons.map(row => row.tasks));
  const time = (title, key) => ({title, number: true, value: row => row[key], cell: row => UNITS.seconds.text(row[key])});
  const table = new Table({
    title: 'Why tasks waited', empty: inTerms('No task had to wait for an agent.'), key: row => row.reason, sort: '-Tasks', filtered: false,
    columns: [
      {title: 'Reason', value: row => row.reason},
      {title: 'Meaning', minor: true, cell: row => element('span', {class: 'muted'}, inTerms(MEANINGS.get(row.reason)))},
      {title: 'Tasks', number: true, value: row => row.tasks},
      {title: '', minor: true, cell: row => element('div', {class: 'bar'}, element('span', {style: {width: percent(row.tasks / most)}}))},
      {title: 'Never launched', number: true, value: row => row.unplaced},
      time('Mean wait', 'mean'),
      time('Longest', 'longest'),
    ],
  });
  table.show(reasons);
  table.node.id = 'wait-reasons';
  return table.node;
}
