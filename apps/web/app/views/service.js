// The view of one service or job. It belongs to a namespace, or consists of another scheduler's tasks with that name.
import {element, fill} from '../common/dom.js';
import {duration, megabytes} from '../common/format.js';
import {serviceName} from '../data/other_services.js';
import {repeat} from '../data/repeat.js';
import {followTasks} from '../data/tasks.js';
import {allConditions, conditionTable} from '../parts/conditions.js';
import {serviceActions} from '../parts/service_actions.js';
import {serviceLog} from '../parts/service_log.js';
import {healthText, isUpdating, localTime, progress, serviceBadge} from '../parts/service_table.js';
import {fillCell, USE_COLUMNS, useCharts, withUse} from '../parts/service_use.js';
import {signInButton} from '../parts/sign_in.js';
import {followedTable, taskTables} from '../parts/task_table.js';
import {badge, heading, link, notice, showFacts, stack, table} from '../parts/widgets.js';

const POLL_MIN_MS = 1000; // The pause is one millisecond per instance if that is longer.
const USE_POLL_MIN_MS = 2000; // This pause also grows with the number of instances.

const numberColumn = (title, key, minor = false) => ({title, number: true, minor, value: row => row[key]});
const stateColumn = (title, value) => ({title, value, cell: row => badge(value(row))});
const portsOf = ({address, ports, port_details: details}) =>
  ports.map((port, at) => `${address}:${port}${details[at].udp ? '/udp' : ''}`).join(', ');

// Returns the tables, each under the key of the service that holds its rows.
function tablesOf(framework, hasData) {
  return {
    instances: table({title: 'Instances', key: one => one.task, pageSize: 20, columns: [
      {title: 'Task', value: one => one.task, cell: one => link(one.task, 'tasks', framework(), one.task)},
      stateColumn('State', one => one.state),
      numberColumn('Version', 'version', true),
      {title: 'Index', number: true, minor: true, optional: true, value: one => one.index === undefined ? '' : `${one.index}`},
      {title: 'Agent', minor: true, value: one => one.hostname},
      {title: 'Ports', minor: true, optional: true, value: portsOf},
      ...USE_COLUMNS,
      {title: 'Volume', number: true, minor: true, optional: true, cell: one => hasData() ? fillCell(one.fill) : ''},
      numberColumn('Restarts', 'restarts', true),
      {title: 'Last end', minor: true, optional: true, value: one => one.last_end || ''},
    ]}),
    ends: table({title: 'Ends', key: one => `${one.task} ${one.at}`, sort: '-Time', pageSize: 5, filtered: false, columns: [
      {title: 'Time', value: one => localTime(one.at)},
      {title: 'Task', value: one => one.task},
      {title: 'Run', number: true, minor: true, optional: true, value: one => one.run ? `${one.run}` : ''},
      {title: 'Index', number: true, minor: true, optional: true, value: one => one.run || hasData() ? `${one.index}` : ''},
      {title: 'Agent', minor: true, value: one => one.hostname},
      {title: 'Cause', value: one => one.cause},
    ]}),
    events: table({title: 'Events', key: one => one.number, sort: '-Time', pageSize: 5, filtered: false, columns: [
      {title: 'Time', value: one => localTime(one.at)},
      {title: 'Kind', minor: true, value: one => one.kind},
      {title: 'Event', value: one => one.text + (one.times > 1 ? ` (${one.times} times since ${localTime(one.first)})` : '')},
      {title: 'Author', minor: true, optional: true, value: one => one.author},
    ]}),
    volumes: table({title: 'Volumes', key: one => `${one.id} ${one.hostname}`, pageSize: 10, filtered: false, columns: [
      {title: 'Volume', minor: true, value: one => one.id},
      numberColumn('Index', 'index'),
      stateColumn('State', one => one.state),
      {title: 'Agent', value: one => one.hostname},
      {...numberColumn('Size', 'megabytes'), cell: one => megabytes(one.megabytes)},
      {title: 'Fill', number: true, cell: one => fillCell(one.fill)},
    ]}),
    runs: table({title: 'Runs', key: run => run.number, sort: '-Run', pageSize: 10, filtered: false, columns: [
      {title: 'Run', value: run => run.number},
      stateColumn('Outcome', run => !run.ended ? 'under way' : run.failure ? 'failed' : 'finished'),
      numberColumn('Version', 'version', true),
      {title: 'Began', number: true, minor: true, value: run => localTime(run.began)},
      {title: 'Took', number: true, minor: true,
        cell: run => run.ended && duration((Date.parse(run.ended) - Date.parse(run.began)) / 1000)},
      {title: 'Finished', number: true, cell: run => `${run.finished}/${run.instances}`},
      {title: 'Failure', value: run => run.failure},
    ]}),
    history: table({title: 'Versions', key: one => one.version, sort: '-Version', pageSize: 10, filtered: false, columns: [
      {title: 'Version', value: one => one.version},
      stateColumn('Outcome', one => one.outcome),
      {title: 'Changes', value: one => one.changes.join(', ')},
      {title: 'Image', minor: true, value: one => one.image},
      {title: 'Author', minor: true, value: one => one.author},
      {title: 'Time', number: true, minor: true, value: one => localTime(one.at)},
    ]}),
  };
}

const publishedOf = ({published = []}) => published.map(({port, to, udp, loopback}) =>
  `${loopback ? '127.0.0.1:' : ''}${port}:${to}${udp ? '/udp' : ''}`).join(', ');

function factsOf(space, found) {
  const run = found.runs.find(one => !one.ended);
  return {
    Image: (space.images.find(one => one.service === found.name) || {}).name,
    'Published ports': publishedOf(found),
    State: serviceBadge(found),
    Detail: found.detail,
    Version: `${found.version}`,
    Healthy: !found.job && healthText(found),
    Waiting: found.waiting,
    [found.job ? 'Failures' : 'Restarts']: found.restarts,
    'Kills for memory': found.memory_kills,
    'Last success': localTime(found.succeeded),
    Progress: run ? progress(run.finished, run.instances, 'finished') :
      isUpdating(found) && progress(found.updated, found.wanted, 'updated'),
    'Next run': localTime(found.next_run),
    Namespace: space.framework_id ? link(space.namespace, 'frameworks', space.framework_id) : space.namespace,
    Owner: space.principal,
    Role: found.role,
    Resources: found.resources,
  };
}

function ofNamespace(app, namespace, name) {
  const {namespaces} = app;
  let space = null;
  let use = {};
  let error = '';
  const signIn = signInButton(app);
  const actions = serviceActions(app, namespace, name);
  const problem = notice('warn');
  const facts = element('dl', {class: 'card'});
  const conditions = conditionTable({title: 'Conditions', named: false});
  const tables = tablesOf(() => space.framework_id, () => space.services[0].volumes.length > 0);
  const charts = useCharts(app.signal);
  const choice = state => () => space && space.framework_id && {framework_id: space.framework_id, service: name, state};
  const wanted = task => task.id.startsWith(`${name}.`);
  const log = serviceLog(app.signal);
  const ended = followedTable(app, choice('ended'),
    {title: 'Ended tasks', pageSize: 10, wanted, without: ['Name', 'Framework', 'CPUs', 'Memory']});
  const followed = [followTasks(app, choice('present')), ended.tasks];
  const details = stack(conditions.node, facts, ['instances', 'runs', 'ends', 'events'].map(key => tables[key].node), charts.node,
    tables.volumes.node, log.node, tables.history.node, ended.node);

  function update() {
    const exists = namespaces.find(namespace, name);
    const found = exists && space && space.services[0];
    fill(problem, exists ? error : namespaces.problem || namespaces.known && 'No namespace that you may see has this service.');
    actions.update(found && space.may_change && found);
    signIn.update();
    signIn.node.hidden = Boolean(exists && (!space || space.may_change));
    details.hidden = !found;
    if (!found) return;
    showFacts(facts, factsOf(space, found));
    conditions.show(allConditions([found]));
    conditions.node.hidden = conditions.rows.length === 0;
    log.update(followed.flatMap(one => one.all || []).filter(wanted));
    ended.update();
    // If two rows have the same second, the later one is first.
    const rows = {...withUse(found, use), ends: found.ends.filter(one => one.failed).reverse(),
      events: found.events.map((one, number) => ({...one, number})).reverse()};
    for (const [key, one] of Object.entries(tables)) one.show(rows[key]);
    charts.show(use);
    for (const one of Object.values(tables)) one.node.hidden = one.rows.length === 0;
    // The table stays visible if the filter matches nothing, so that the user can change the filter.
    ended.node.hidden = ended.rows.length === 0 && !ended.state.filter && !ended.node.contains(document.activeElement);
  }

  repeat(app.signal, () => Math.max(POLL_MIN_MS, tables.instances.rows.length), async () => {
    if (!namespaces.find(namespace, name)) await namespaces.poll();
    if (!namespaces.find(namespace, name)) return;
    try {
      const first = !space;
      space = await namespaces.detailsOf(namespace, name);
      if (first) followed.forEach(one => one.refresh());
      error = '';
    } catch ({message}) {
      error = message;
    }
    if (!app.signal.aborted) update();
  });
  repeat(app.signal, () => space ? Math.max(USE_POLL_MIN_MS, tables.instances.rows.length) : 100, async () => {
    if (!space || !namespaces.find(namespace, name)) return;
    use = await namespaces.useOf(namespace, name).catch(() => ({}));
    if (!app.signal.aborted) update();
  });
  return {title: `${namespace}/${name}`, update,
    node: stack(heading(`${namespace}/${name}`, actions.nodes, signIn.node), problem, actions.answer, details)};
}

function ofFramework(app, framework, name) {
  const wanted = task => serviceName(task) === name;
  const tasks = taskTables(app, {framework_id: framework, service: name}, {wanted, without: ['Name'], more: [
    {title: 'Version', minor: true, value: task => task.discovery.version || ''},
    {title: 'Ports', minor: true, value: task => task.ports},
  ]});
  return {title: `Service ${name}`, node: stack(heading(`Service ${name}`), tasks.node), update: tasks.update};
}

// `owner`: the id of a framework, or the name of a namespace.
export const service = (app, owner, name) => (app.cluster.frameworks.has(owner) ? ofFramework : ofNamespace)(app, owner, name);
