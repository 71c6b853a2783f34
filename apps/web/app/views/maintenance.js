// Agents that are out of service, and the schedule of maintenance. The schedule has no events, so the view asks for it.
import {fill} from '../common/dom.js';
import {duration, time} from '../common/format.js';
import {page} from '../data/api.js';
import {seconds} from '../data/records.js';
import {repeat} from '../data/repeat.js';
import {badge, heading, notice, stack, table} from '../parts/widgets.js';
import {agentTable} from './agents.js';

const PAUSE_MS = 2000;

const machineName = ({hostname, ip}) => [hostname, ip].filter(Boolean).join(' ');

// Summarizes the frameworks' answers to their inverse offers, as in `2 accept, 1 decline`.
function answersText(statuses = []) {
  const counts = new Map();
  for (const {status} of statuses) counts.set(status, (counts.get(status) || 0) + 1);
  return [...counts].map(([status, count]) => `${count} ${status.toLowerCase()}`).join(', ');
}

async function scheduledMachines() {
  const {windows = []} = await page('maintenance/schedule');
  const status = await page('maintenance/status');
  const down = new Set((status.down_machines || []).map(machineName));
  const answers = new Map((status.draining_machines || []).map(machine => [machineName(machine.id), machine.statuses]));
  return windows.flatMap(({machine_ids: machines, unavailability}) => machines.map(machineName).map(name => ({
    name,
    state: down.has(name) ? 'down' : 'scheduled',
    start: seconds(unavailability.start),
    length: seconds(unavailability.duration),
    answers: answersText(answers.get(name)),
  })));
}

export function maintenance(app) {
  const problem = notice();
  const agents = agentTable(app, {title: 'Agents out of service', empty: 'All agents are active. To drain one, open it under Agents.'},
    agent => agent.state !== 'active');
  const schedule = table({title: 'Schedule', key: machine => machine.name, sort: 'Start',
    empty: 'Nothing is scheduled. Announce maintenance with: meseta maintenance schedule', columns: [
      {title: 'Machine', value: machine => machine.name},
      {title: 'State', value: machine => machine.state, cell: machine => badge(machine.state)},
      {title: 'Start', value: machine => machine.start, cell: machine => time(machine.start)},
      {title: 'Duration', minor: true, value: machine => machine.length, cell: machine => machine.length > 0 && duration(machine.length)},
      {title: 'Answers of frameworks', minor: true, value: machine => machine.answers},
    ]});
  schedule.show([]);
  repeat(app.signal, PAUSE_MS, () => scheduledMachines().then(machines => {
    schedule.show(machines);
    fill(problem);
  }).catch(error => fill(problem, `The schedule cannot be read: ${error.message}`)));
  return {
    title: 'Maintenance',
    node: stack(heading('Maintenance'), problem, agents.node, schedule.node),
    update: agents.update,
  };
}
