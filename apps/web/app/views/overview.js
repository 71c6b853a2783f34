// The overview: what needs attention, the cluster's totals, and their history.
import {Chart} from '../common/chart.js';
import {element, fill} from '../common/dom.js';
import {number, percent} from '../common/format.js';
import {askingSchedulers} from '../data/other_services.js';
import {RESOURCES} from '../data/records.js';
import {repeat} from '../data/repeat.js';
import {SAMPLE_MS} from '../data/timeline.js';
import {allConditions, conditionTable} from '../parts/conditions.js';
import {calmOf, serviceTable} from '../parts/service_table.js';
import {followedTable} from '../parts/task_table.js';
import {address, amount, bar, heading, muted, RESOURCE_TITLES, stack} from '../parts/widgets.js';
import {waitingTables} from './waiting.js';

const LISTED_MAX = 100; // The maximum number of tasks to list.
const CONDITIONS_POLL_MS = 3000;
const ABSENT = ['unreachable', 'not reregistered'];

function figure(title, section, value, ...notes) {
  return element('a', {class: 'card figure', href: address(section), 'data-figure': title},
    muted(title), element('strong', {}, value), notes);
}

// Summarizes the agents that are not active, as in `2 draining, 1 unreachable`, or says that all are active.
function exceptions({active, ...counts}) {
  if (Object.keys(counts).length === 0) return active > 0 && muted('all active');
  return element('span', {class: 'warn'}, Object.entries(counts).map(([state, count]) => `${number(count)} ${state}`).join(', '));
}

function waitingFigure(app) {
  const count = app.cluster.totals.waiting + app.namespaces.waiting;
  if (askingSchedulers(app).length === 0) return figure('Waiting tasks', 'waiting', number(count));
  return figure('Waiting tasks', 'waiting', count > 0 ? `${number(count)}+` : '?', element('span', {class: 'warn'}, 'see meseta ps'));
}

function figuresOf(app) {
  const {agents, total, used, running} = app.cluster.totals;
  const registered = Object.entries(agents).reduce((sum, [state, count]) => ABSENT.includes(state) ? sum : sum + count, 0);
  const frameworks = [...app.cluster.frameworks.values()].filter(framework => framework.state !== 'completed');
  const states = {};
  for (const {state} of frameworks) states[state] = (states[state] || 0) + 1;
  return [
    figure('Agents', 'agents', number(registered), exceptions(agents)),
    figure('Frameworks', 'frameworks', number(frameworks.length), exceptions(states)),
    figure('Running tasks', 'tasks', number(running)),
    waitingFigure(app),
    RESOURCES.filter(name => total[name] > 0).map(name => figure(RESOURCE_TITLES[name], 'agents',
      amount(name, used[name]), muted(`of ${amount(name, total[name])}`), bar(used[name], total[name]))),
  ];
}

export function overview(app) {
  const {cluster, namespaces, timeline} = app;
  const attention = conditionTable({title: 'Needs attention', named: true});
  let ofDaemons = [];
  const figures = element('div', {class: 'figures'});
  const allocation = new Chart({title: 'Allocated', series: ['CPUs', 'Memory'], format: percent, max: 100});
  const counts = new Chart({title: 'Tasks', series: ['Running', 'Waiting'], format: number, maxAtLeast: 4});
  const services = serviceTable({title: 'Services and jobs', pageSize: 5, filtered: false});
  const waiting = waitingTables(app, {pageSize: 5, filtered: false, limit: LISTED_MAX});
  const latest = followedTable(app, {}, {title: 'Latest tasks', pageSize: 10, filtered: false, limit: LISTED_MAX,
    empty: `No tasks. Start one with: meseta execute --master ${location.host} --command 'echo hello'`});
  app.signal.addEventListener('abort', () => [allocation, counts].forEach(chart => chart.destroy()));
  const showCharts = () => {
    allocation.show(timeline.allocation);
    counts.show(timeline.tasks);
  };
  repeat(app.signal, SAMPLE_MS, async () => {
    await timeline.poll();
    if (app.connection.live) timeline.sampleIfRefused();
    if (!app.signal.aborted) showCharts();
  });
  const showAttention = () => {
    attention.show(allConditions(namespaces.services, ofDaemons));
    attention.node.hidden = attention.rows.length === 0;
  };
  // The page stops requesting the daemons' conditions once the master has refused them.
  let mayAsk = true;
  repeat(app.signal, CONDITIONS_POLL_MS, async () => {
    if (!mayAsk) return;
    try {
      ofDaemons = (await namespaces.page('conditions')).conditions;
    } catch ({status}) {
      mayAsk = status !== 403 && status !== 404;
    }
    if (!app.signal.aborted) showAttention();
  });
  return {
    title: 'Overview',
    node: stack(heading('Overview'), attention.node, figures, services.node,
      element('div', {class: 'pair'}, allocation.node, counts.node), waiting.tables.map(table => table.node), latest.node),
    update() {
      if (cluster.totals) fill(figures, figuresOf(app));
      showAttention();
      showCharts();
      services.show([...namespaces.services].sort((a, b) => calmOf(a) - calmOf(b)));
      waiting.update();
      for (const table of [services, ...waiting.tables]) table.node.hidden = table.rows.length === 0;
      latest.update();
    },
  };
}
