// All agents, and one agent.
import {element, fill} from '../common/dom.js';
import {time} from '../common/format.js';
import {RESOURCES} from '../data/records.js';
import {repeat} from '../data/repeat.js';
import {agentActions} from '../parts/agent_actions.js';
import {taskTables} from '../parts/task_table.js';
import {badge, heading, link, muted, notice, RESOURCE_TITLES, showFacts, stack, table, usage} from '../parts/widgets.js';

const STATE_PAUSE_MS = 1000;

export function agentTable(cluster, options) {
  const used = agent => cluster.usageOfAgent(agent.id);
  const resource = (name, minor) => ({title: RESOURCE_TITLES[name], minor,
    value: agent => agent.total[name] > 0 ? used(agent)[name] / agent.total[name] : 0,
    cell: agent => agent.total[name] > 0 && usage(name, used(agent)[name], agent.total[name])});
  const hasGpus = cluster.totals().total.gpus > 0;
  return table({key: agent => agent.id, sort: 'Agent', ...options, columns: [
    {title: 'Agent', value: agent => agent.hostname, cell: agent => link(agent.hostname, 'agents', agent.id)},
    {title: 'State', value: agent => `${agent.state} ${agent.degraded || ''}`.trim(),
      cell: agent => [badge(agent.state), agent.degraded && muted(` ${agent.degraded}`)]},
    {title: 'Tasks', number: true, value: agent => used(agent).tasks},
    ...RESOURCES.filter(name => name !== 'gpus' || hasGpus).map(name => resource(name, name !== 'cpus')),
    {title: 'Attributes', minor: true, value: agent => `${agent.domain} ${agent.attributes}`.trim()},
  ]});
}

export function agents({cluster}) {
  const list = agentTable(cluster, {title: 'All agents', empty: `No agents. Start one with: meseta agent --master ${location.host}`});
  return {title: 'Agents', node: stack(heading('Agents'), list.node), update: () => list.show(cluster.allAgents())};
}

export function agent(app, id) {
  const {cluster, connection} = app;
  const find = () => cluster.agents.get(id) || cluster.absent.find(one => one.id === id);
  const actions = agentActions(app, id);
  const head = heading('', actions.nodes);
  const problem = notice('warn');
  const [facts, resources] = [element('dl', {class: 'card'}), element('dl', {class: 'card'})];
  const details = element('div', {class: 'pair'}, facts, resources);
  const tasks = taskTables(app, task => task.agent === id, {without: ['Agent']});
  // The state stays as it is until a later request succeeds.
  repeat(app.signal, STATE_PAUSE_MS, () => connection.live && connection.pollAgent(id).catch(() => {}));
  return {
    title: `Agent ${find() ? find().hostname : id}`,
    node: stack(head, problem, details, tasks.node),
    update() {
      const found = find();
      fill(head.firstChild, `Agent ${found ? found.hostname : id}`);
      fill(problem, found ? found.degraded && `This agent is degraded: ${found.degraded}.` : 'No agent with this id is registered.');
      details.hidden = !found;
      actions.update(cluster.agents.has(id) ? found.state : '');
      tasks.update();
      if (!found) return;
      showFacts(facts, {State: badge(found.state), Id: id, Address: found.address, Registered: time(found.registered),
        Domain: found.domain, Attributes: found.attributes});
      showFacts(resources, Object.fromEntries(RESOURCES.map(name =>
        [RESOURCE_TITLES[name], found.total[name] > 0 && usage(name, cluster.usageOfAgent(id)[name], found.total[name])])));
    },
  };
}
