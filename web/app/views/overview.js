// The overview: the cluster's totals, their history, and what needs attention.
import {Chart} from '../common/chart.js';
import {element, fill} from '../common/dom.js';
import {number, percent} from '../common/format.js';
import {askingSchedulers} from '../data/other_services.js';
import {RESOURCES} from '../data/records.js';
import {repeat} from '../data/repeat.js';
import {SAMPLE_MS} from '../data/timeline.js';
import {calmOf, serviceTable} from '../parts/service_table.js';
import {taskTable} from '../parts/task_table.js';
import {address, amount, bar, heading, muted, RESOURCE_TITLES, stack} from '../parts/widgets.js';
import {waitingTables} from './waiting.js';

function figure(title, section, value, ...notes) {
  return element('a', {class: 'card figure', href: address(section), 'data-figure': title},
    muted(title), element('strong', {}, value), notes);
}

// `2 draining, 1 unreachable`, or that all have the usual state.
function exceptions(records, usual) {
  const counts = new Map();
  for (const {state} of records) if (state !== usual) counts.set(state, (counts.get(state) || 0) + 1);
  if (counts.size === 0) return records.length > 0 && muted(`all ${usual}`);
  return element('span', {class: 'warn'}, [...counts].map(([state, count]) => `${number(count)} ${state}`).join(', '));
}

function waitingFigure(app) {
  const count = app.cluster.totals().waiting + app.namespaces.waiting;
  if (askingSchedulers(app).length === 0) return figure('Waiting tasks', 'waiting', number(count));
  return figure('Waiting tasks', 'waiting', count > 0 ? `${number(count)}+` : '?', element('span', {class: 'warn'}, 'see meseta ps'));
}

export function overview(app) {
  const {cluster, namespaces, timeline} = app;
  const figures = element('div', {class: 'figures'});
  const allocation = new Chart({title: 'Allocated', series: ['CPUs', 'Memory'], format: percent, max: 100});
  const counts = new Chart({title: 'Tasks', series: ['Running', 'Waiting'], format: number, maxAtLeast: 4});
  const services = serviceTable({title: 'Services and jobs', pageSize: 5, filtered: false});
  const waiting = waitingTables(app, {pageSize: 5, filtered: false});
  const latest = taskTable(app, {title: 'Latest tasks', pageSize: 10, filtered: false,
    empty: `No tasks. Start one with: meseta execute --master ${location.host} --command 'echo hello'`});
  app.signal.addEventListener('abort', () => [allocation, counts].forEach(chart => chart.destroy()));
  const showCharts = () => {
    allocation.show(timeline.allocation);
    counts.show(timeline.tasks);
  };
  repeat(app.signal, SAMPLE_MS, async () => {
    await timeline.poll();
    if (!app.signal.aborted) showCharts();
  });
  return {
    title: 'Overview',
    node: stack(heading('Overview'), figures, services.node, element('div', {class: 'pair'}, allocation.node, counts.node),
      waiting.tables.map(table => table.node), latest.node),
    update() {
      const {total, used, running} = cluster.totals();
      const frameworks = [...cluster.frameworks.values()].filter(framework => framework.state !== 'completed');
      fill(figures,
        figure('Agents', 'agents', number(cluster.agents.size), exceptions(cluster.allAgents(), 'active')),
        figure('Frameworks', 'frameworks', number(frameworks.length), exceptions(frameworks, 'active')),
        figure('Running tasks', 'tasks', number(running)),
        waitingFigure(app),
        RESOURCES.filter(name => total[name] > 0).map(name => figure(RESOURCE_TITLES[name], 'agents',
          amount(name, used[name]), muted(`of ${amount(name, total[name])}`), bar(used[name], total[name]))));
      showCharts();
      services.show([...namespaces.services].sort((a, b) => calmOf(a) - calmOf(b)));
      waiting.update();
      for (const table of [services, ...waiting.tables]) table.node.hidden = table.rows.length === 0;
      latest.show([...cluster.tasks.values()]);
    },
  };
}
