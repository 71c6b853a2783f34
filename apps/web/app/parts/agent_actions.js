// The buttons that take an agent out of service and back, each with a confirmation.
import {element} from '../common/dom.js';
import {number} from '../common/format.js';
import {call} from '../data/api.js';
import {confirmChange} from './dialog.js';

const GRACE_MAX_SECONDS = 7 * 86400;

// `find()` returns the agent, and `refresh()` reads it again.
export function agentActions(id, find, refresh) {
  const change = async (type, fields) => {
    await call(type, {agent_id: {value: id}, ...fields});
    refresh();
  };
  const hostname = () => find().hostname;
  const buttonFor = (action, type, text) => element('button',
    {onclick: () => confirmChange(`${action} ${hostname()}?`, element('p', {}, text), action, () => change(type))}, action);

  function askToDrain() {
    const {tasks} = find();
    const grace = element('input', {type: 'number', min: 0, max: GRACE_MAX_SECONDS, placeholder: 'That of each task'});
    confirmChange(`Drain ${hostname()}?`, [
      element('p', {}, `This kills ${number(tasks)} ${tasks === 1 ? 'task' : 'tasks'}. ` +
        "The agent's resources are not offered until it is reactivated."),
      element('label', {}, 'Longest grace period in seconds', grace),
    ], 'Drain', () => {
      if (!grace.validity.valid) throw new Error(`Grace period: expected whole seconds from 0 to ${GRACE_MAX_SECONDS}`);
      return change('DRAIN_AGENT', grace.value === '' ? {} : {max_grace_period: {seconds: Number(grace.value)}});
    });
  }

  const deactivate = buttonFor('Deactivate', 'DEACTIVATE_AGENT',
    'Its tasks keep running. Its resources are not offered until it is reactivated.');
  const reactivate = buttonFor('Reactivate', 'REACTIVATE_AGENT', 'The agent is offered again.');
  const drain = element('button', {class: 'danger', onclick: askToDrain}, 'Drain');
  return {
    nodes: [deactivate, reactivate, drain],
    // `state` is empty if the agent is not registered.
    update(state) {
      deactivate.hidden = !['active', 'degraded', 'disconnected'].includes(state);
      reactivate.hidden = !['deactivated', 'drained'].includes(state);
      drain.hidden = !['active', 'degraded', 'disconnected', 'deactivated'].includes(state);
    },
  };
}
