// All agents, and one agent.
import {element, fill} from '../common/dom.js';
import {time} from '../common/format.js';
import {followAgents} from '../data/cluster.js';
import {RESOURCES} from '../data/records.js';
import {agentActions} from '../parts/agent_actions.js';
import {taskTables} from '../parts/task_table.js';
import {badge, heading, link, muted, notice, RESOURCE_TITLES, showFacts, stack, table, usage} from '../parts/widgets.js';

// Returns a table that polls the agents, and shows those for which `wanted` returns true.
export function agentTable(app, options, wanted = () => true) {
  const followed = followAgents(app);
  const resource = (name, minor) => ({title: RESOURCE_TITLES[name], minor, optional: name === 'gpus',
    value: agent => agent.total[name] > 0 ? agent.used[name] / agent.total[name] : 0,
    cell: agent => agent.total[name] > 0 && usage(name, agent.used[name], agent.total[name])});
  const list = table({key: agent => agent.id, sort: 'Agent', ...options, columns: [
    {title: 'Agent', value: agent => agent.hostname, cell: agent => link(agent.hostname, 'agents', agent.id)},
    {title: 'State', value: agent => `${agent.state} ${agent.degraded || ''}`.trim(),
      cell: agent => [badge(agent.state), agent.degraded && muted(` ${agent.degraded}`)]},
    {title: 'Tasks', number: true, value: agent => agent.tasks},
    ...RESOURCES.map(name => resource(name, name !== 'cpus')),
    {title: 'Attributes', minor: true, value: agent => `${agent.domain} ${agent.attributes}`.trim()},
  ]});
  let shown = null;
  const update = () => shown !== followed.all && list.show((shown = followed.all).filter(wanted)); // Sorting is slow.
  return {node: list.node, update};
}

export function agents(app) {
  const list = agentTable(app, {title: 'All agents', empty: `No agents. Start one with: meseta agent --master ${location.host}`});
  return {title: 'Agents', node: stack(heading('Agents'), list.node), update: list.update};
}

export function agent(app, id) {
  const followed = followAgents(app, id);
  const find = () => (followed.all || [])[0];
  const actions = agentActions(id, find, followed.refresh);
  const head = heading('', actions.nodes);
  const problem = notice('warn');
  const [facts, resources] = [element('dl', {class: 'card'}), element('dl', {class: 'card'})];
  const details = element('div', {class: 'pair'}, facts, resources);
  const tasks = taskTables(app, {slave_id: id}, {without: ['Agent']});
  return {
    get title() {
      return `Agent ${find() ? find().hostname : id}`;
    },
    node: stack(head, problem, details, tasks.node),
    update() {
      const found = find();
      const missing = followed.all ? 'No agent with this id is registered.' : '';
      if (followed.all) fill(head.firstChild, this.title);
      fill(problem, found ? found.degraded && `This agent is degraded: ${found.degraded}.` : missing);
      details.hidden = !found;
      actions.update(found && !found.absent ? found.state : '');
      tasks.update();
      if (!found) return;
      showFacts(facts, {State: badge(found.state), Id: id, Address: found.address, Registered: time(found.registered),
        Domain: found.domain, Attributes: found.attributes});
      showFacts(resources, Object.fromEntries(RESOURCES.map(name =>
        [RESOURCE_TITLES[name], found.total[name] > 0 && usage(name, found.used[name], found.total[name])])));
    },
  };
}
