// All tasks, and one task with its sandbox.
import {element, fill} from '../common/dom.js';
import {time} from '../common/format.js';
import {RESOURCES, statusText, waits} from '../data/records.js';
import {followTasks} from '../data/tasks.js';
import {sandboxBrowser} from '../parts/sandbox_browser.js';
import {taskState, taskTables} from '../parts/task_table.js';
import {agentLink, amount, badge, frameworkLink, heading, notice, RESOURCE_TITLES, sentence, showFacts, stack} from '../parts/widgets.js';

export function tasks(app) {
  const {node, update} = taskTables(app, {});
  return {title: 'Tasks', node: stack(heading('Tasks'), node), update};
}

// Formats the effective priority, which only the master knows and reports in its explanation.
function priorityText({priority, priority_asked: asked} = {}) {
  return asked === undefined ? priority !== undefined && `${priority}` : `${priority}, the maximum for its role (requested ${asked})`;
}

function factsOf({cluster, explanations}, found) {
  return {
    State: [badge(taskState(found)), found.state === 'running' && found.healthy === true && ', healthy'],
    Name: found.name !== found.id && found.name,
    Agent: agentLink(found),
    Framework: frameworkLink(cluster, found.framework),
    Role: found.role,
    Priority: priorityText(explanations.ofTask(found)),
    Executor: found.executor,
    Resources: RESOURCES.filter(name => found.resources[name] > 0)
      .map(name => `${RESOURCE_TITLES[name]} ${amount(name, found.resources[name])}`).join(', '),
    Ports: found.ports,
    Labels: found.labels.join(', '),
  };
}

export function task(app, framework, id) {
  const {explanations} = app;
  const latest = followTasks(app, {framework_id: framework, task_id: id}, 1);
  const why = notice('warn');
  const facts = element('dl', {class: 'card'});
  const history = element('dl', {class: 'card', 'aria-label': 'History'});
  const details = element('div', {class: 'pair'}, facts, history);
  const node = stack(heading(`Task ${id}`), why, details);
  let sandbox = null;
  return {
    title: `Task ${id}`,
    node,
    update() {
      const [found] = latest.all || [];
      details.hidden = !found;
      if (!found) return fill(why, latest.all ? 'The master knows no task with this id.' : '');
      fill(why, waits(found) && sentence(explanations.ofTask(found)));
      showFacts(facts, factsOf(app, found));
      history.hidden = found.statuses.length === 0;
      fill(history, found.statuses.map(status =>
        [element('dt', {}, time(status.time)), element('dd', {}, badge(status.state), ` ${statusText(status)}`)]));
      if (!sandbox) node.append(sandbox = sandboxBrowser(found, app.parameters, app.signal));
    },
  };
}
