// What a service uses: columns for its instances and volumes, and charts of the last day.
import {Chart} from '../common/chart.js';
import {element, fill} from '../common/dom.js';
import {bytes, number, percent} from '../common/format.js';
import {localTime} from './service_table.js';
import {bar, muted, stack} from './widgets.js';

const STEP_MS = 300000; // The time between two points of the leader's history.
const MEGABYTE = 2 ** 20;

const known = (value, format) => value === undefined ? '-' : format(value);
const share = value => percent(Math.round(100 * value));

function useCell(format, used, request, limit) {
  if (request === undefined) return '-';
  return element('span', {class: 'usage'}, `${known(used, format)} / ${format(request)}`, bar(used || 0, request),
    muted(limit === undefined ? 'no limit' : `limit ${format(limit)}`));
}

export function fillCell(measured) {
  if (!measured) return '-';
  const {used_bytes: used, size_bytes: size} = measured;
  return element('span', {class: 'usage'}, `${bytes(used)} / ${bytes(size)}`, bar(used, size));
}

// These columns show the instances that withUse() returns.
export const USE_COLUMNS = [
  {title: 'CPUs / request', number: true, value: ({use}) => use.cpus ?? -1,
    cell: ({use}) => useCell(number, use.cpus, use.cpus_request, use.cpus_limit)},
  {title: 'Throttled', number: true, minor: true, value: ({use}) => use.throttled ?? -1, cell: ({use}) => known(use.throttled, share)},
  {title: 'Memory / request', number: true, value: ({use}) => use.memory_bytes ?? -1,
    cell: ({use}) => useCell(bytes, use.memory_bytes, use.memory_request_bytes, use.memory_limit_bytes)},
  {title: 'Sidecar restarts', number: true, minor: true, optional: true, value: ({use}) => !use.sidecar_restarts ? '' :
    `${use.sidecar_restarts}${use.sidecar_memory_kills ? `, ${use.sidecar_memory_kills} killed for memory` : ''}`},
];

// Returns the service with `use` added to each instance, and `fill` added to its instances and volumes.
export function withUse(service, {instances = [], volumes = []}) {
  const byTask = new Map(instances.map(one => [one.task, one]));
  const byPlace = new Map(volumes.map(one => [`${one.id} ${one.hostname}`, one]));
  const filled = service.volumes.map(one => ({...one, fill: byPlace.get(`${one.id} ${one.hostname}`)}));
  const byIndex = new Map(filled.filter(one => one.state === 'used').map(one => [one.index, one.fill]));
  return {...service, volumes: filled,
    instances: service.instances.map(one => ({...one, use: byTask.get(one.task) || {}, fill: byIndex.get(one.index)}))};
}

// A point is drawn in the middle of its five minutes. The last one is the present, and a time without figures is a gap.
function pointsOf(use, now) {
  const timed = use.history.map(point => [Date.parse(point.at) + STEP_MS / 2, point]);
  if (use.measured > 0) {
    const [at, point] = timed.pop();
    timed.push([Math.min(at, (at - STEP_MS / 2 + now) / 2), point], [Math.max(now, at - STEP_MS / 2 + 1000), use]);
  }
  return timed.flatMap((one, index) => index > 0 && one[0] - timed[index - 1][0] > 1.5 * STEP_MS ? [[one[0] - STEP_MS, {}], one] : [one]);
}

export function useCharts(signal) {
  const series = ['Used', 'Requested'];
  const charts = [
    [new Chart({title: 'CPUs', series, format: number, maxAtLeast: 0.1, dots: true}), one => [one.cpus, one.cpus_request]],
    [new Chart({title: 'Memory', series, format: value => bytes(value * MEGABYTE), dots: true}),
      one => [one.memory_bytes / MEGABYTE, one.memory_request_bytes / MEGABYTE]],
    [new Chart({title: 'Throttled', series: ['Worst instance'], format: percent, max: 100, dots: true}), one => [100 * one.throttled]],
  ];
  signal.addEventListener('abort', () => charts.forEach(([chart]) => chart.destroy()));
  const note = element('p', {class: 'muted'});
  const node = stack(element('div', {class: 'pair charts'}, charts.map(([chart]) => chart.node)), note);
  node.hidden = true;
  return {
    node,
    show(use) {
      node.hidden = !use.history;
      if (!use.history) return;
      const points = pointsOf(use, Math.max(...use.peaks.map(one => Date.parse(one.latest)), 0));
      const all = charts.map(([, valuesOf]) => points.map(([at, one]) => [new Date(at), ...valuesOf(one).map(value => value ?? NaN)]));
      charts.forEach(([chart], index) => chart.node.hidden = all[index].every(([, ...values]) => values.every(Number.isNaN)));
      charts.forEach(([chart], index) => chart.node.hidden || chart.show(all[index]));
      fill(note, `All instances together since ${localTime(use.history[0].at)}, as five-minute averages. `,
        'The leader keeps the last day in memory: after a failover or a restart the charts begin again.');
    },
  };
}
